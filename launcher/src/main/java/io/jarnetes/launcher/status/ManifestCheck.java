package io.jarnetes.launcher.status;

import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.challenge.files.ChallengePolicy;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.directory.MemberList;
import io.jarnetes.launcher.directory.MemberSlot;
import io.jarnetes.launcher.manifests.Manifest;
import io.jarnetes.launcher.manifests.ManifestReview;
import io.jarnetes.launcher.manifests.ManifestWriter;
import io.jarnetes.launcher.manifests.Manifests;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.observe.LeaderLease;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds manifests that are missing or invalid, and edits that have broken a component. */
record ManifestCheck(Evidence seen, Findings found, Manifests manifests) {

    private static final String NO_PODS = "no Pods are created or scheduled";

    /**
     * @param blameEdits false if something else explains unhealthy components
     */
    void run(boolean blameEdits) {
        List<Manifest> files = manifests.files();
        warn(files);
        for (CommandLines.Line line : lines()) {
            String name = line.component();
            Manifest manifest = Manifests.chosen(files).get(name);
            if (manifest == null || !manifest.isValid()) {
                if (Files.exists(manifests.lastHealthy(name))) {
                    add(
                            name,
                            manifests.whyUnusable(name),
                            manifest == null ? manifests.file(name) : manifest.file(),
                            true);
                }
            } else {
                checkValid(name, manifest, blameEdits);
            }
        }
    }

    /** Remarks on files and fields that have no effect. */
    void warn(List<Manifest> files) {
        List<String> names = lines().stream().map(CommandLines.Line::component).toList();
        ChallengePolicy.orUsual(manifests.dir())
                .shown(new ManifestReview(manifests).warnings(files, names))
                .forEach(seen.table()::remark);
    }

    private List<CommandLines.Line> lines() {
        return seen.survey().lines().all().stream().filter(CommandLines.Line::hasManifest).toList();
    }

    private void checkValid(String name, Manifest manifest, boolean blameEdits) {
        String edits = String.join(", ", new ManifestReview(manifests).recentEdits(manifest));
        if (!edits.isEmpty() && blameEdits) {
            if (!healthy(name)) {
                checkEdits(name, manifest, edits);
            } else {
                checkClients(manifest, edits);
            }
        }
        if (found.explains(name)) {
            return;
        }
        if (!seen.table().healthy()) {
            // A component can be healthy with a flag that breaks the others.
            new ManifestWriter(manifests)
                    .describeOverrides(manifest)
                    .ifPresent(seen.table()::remark);
        } else if (!edits.isEmpty()) {
            // The component may not have restarted with the edit yet.
            found.add(
                    new Finding(
                            "starting",
                            manifest.fileName()
                                    + " has changed, and `up` hasn't seen the cluster work with it yet",
                            List.of(),
                            List.of(seen.cures().jarnetes("status"))));
        }
    }

    /** Finds edits with which the API server is healthy, but fails its clients. */
    private void checkClients(Manifest manifest, String edits) {
        if (new ManifestReview(manifests).changesAccess(manifest) && refusesScheduler()) {
            report(
                    manifest.key(),
                    "the API server refuses the other components" + afterEdit(manifest, edits),
                    NO_PODS,
                    manifest.file(),
                    true);
        } else if (manifest.lacksEncryption() && !seen.survey().get(ApiProbe.READS_SECRETS).ok()) {
            // Unreadable Secrets must not fail a start. Once the cluster has been ready, this
            // finding blocks, so that its effects aren't reported as further causes.
            report(
                    manifest.key(),
                    manifest.fileName() + " has no --encryption-provider-config",
                    "the API server can't read the encrypted Secrets",
                    manifest.file(),
                    seen.wasReady());
        }
    }

    /** Health checks miss this, because the administrator bypasses authorization. */
    private boolean refusesScheduler() {
        Path kubeconfig = seen.survey().lines().pki().resolve("kube-scheduler.kubeconfig");
        try (ApiProbe scheduler = ApiProbe.of(kubeconfig, seen.survey().limit())) {
            int code = scheduler.ask(LeaderLease.path("kube-scheduler")).code();
            return code == 401 || code == 403;
        } catch (IOException | TlsException | IllegalStateException e) {
            // CertificateCheck reports an unusable kubeconfig.
            return false;
        }
    }

    /** Blames an edit of the API server if no other check explains why its clients fail. */
    void explainClients() {
        String name = "kube-apiserver";
        Manifest manifest = manifests.find(name).filter(Manifest::isValid).orElse(null);
        if (manifest == null || LeaderLease.COMPONENTS.stream().anyMatch(seen::healthy)) {
            return;
        }
        String edits = String.join(", ", new ManifestReview(manifests).recentEdits(manifest));
        if (!edits.isEmpty() && healthy(name)) {
            report(
                    name,
                    "the controller manager and the scheduler fail" + afterEdit(manifest, edits),
                    NO_PODS,
                    manifest.file(),
                    false);
            LeaderLease.COMPONENTS.forEach(found::explain);
        }
    }

    private static String afterEdit(Manifest manifest, String edits) {
        return " after an edit of %s (%s)".formatted(manifest.fileName(), edits);
    }

    private void checkEdits(String name, Manifest manifest, String edits) {
        ComponentStatus status = seen.status(name);
        if (status.state() == State.STOPPED || !seen.fault(name).isEmpty()) {
            return;
        }
        String afterEdit = afterEdit(manifest, edits);
        // A component in a crash loop is briefly RUNNING, so also check its last error.
        boolean blamed =
                Stream.of(edits.split("[ ,=]"))
                        .anyMatch(word ->
                                word.startsWith("--") && status.lastReason().contains(word));
        if ((status.state() != State.RUNNING || blamed) && !ComponentCheck.isVictim(status)) {
            add(
                    name,
                    name + " fails" + afterEdit + ": " + status.lastReason(),
                    manifest.file(),
                    true);
        } else if (!hasOtherCause(name, manifest)) {
            // After any other kind of edit, the component may just be slow to start.
            add(
                    name,
                    name + " isn't healthy" + afterEdit,
                    manifest.file(),
                    new ManifestReview(manifests).mayDisconnect(manifest));
        }
    }

    /** Whether a running component would be unhealthy even without the edit. */
    private boolean hasOtherCause(String name, Manifest manifest) {
        if (!MemberSlot.isName(name)) {
            return !healthy(name.equals("kube-apiserver") ? "etcd-.*" : "kube-apiserver");
        }
        String unrelated =
                new ManifestReview(manifests).mayDisconnect(manifest)
                        ? "alarm .*"
                        : "alarm .*|no leader";
        return seen.table().rows().stream()
                .anyMatch(row -> row.name().equals(name) && row.health().matches(unrelated));
    }

    private boolean healthy(String names) {
        return seen.table().rows().stream()
                .anyMatch(row ->
                        row.name().matches(names)
                                && row.healthy()
                                && seen.status(row.name()).state() == State.RUNNING);
    }

    private void add(String name, String cause, Path file, boolean certain) {
        boolean member = MemberSlot.isName(name);
        List<String> voters = seen.survey().lines().voters();
        long running =
                voters.stream().filter(each -> !each.equals(name) && !found.explains(each)).count();
        boolean needed = !member || !MemberList.isQuorum(running, voters.size());
        String effect =
                !member
                        ? ComponentCheck.effect(name)
                        : needed ? "etcd can't serve the API server" : "etcd lacks a member";
        if (certain) {
            found.markMisconfigured(name);
        }
        report(name, cause, effect, file, certain && needed);
    }

    private void report(String name, String cause, String effect, Path file, boolean blocks) {
        ShellSyntax shell = ShellSyntax.current();
        List<String> commands = new ArrayList<>();
        if (Files.notExists(manifests.folder())
                && found.all().stream().noneMatch(each -> each.kind().equals("manifest"))) {
            commands.add("mkdir " + shell.quoted(manifests.folder()));
        }
        commands.add(shell.copy(manifests.lastHealthy(name), file));
        found.explain(name);
        found.add(new Finding("manifest", cause, List.of(effect), commands), blocks);
    }
}
