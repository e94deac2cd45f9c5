package io.jarnetes.status;

import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.Command.Program;
import io.jarnetes.status.ClusterFacts.StaticPod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds manifests that are missing or invalid, and edits that have broken a component. */
record ManifestCheck(Evidence seen, Findings found) {

    private static final String API_SERVER = "kube-apiserver";

    private static final String NO_PODS = "no Pods are created or scheduled";

    /**
     * @param blameEdits false if something else explains unhealthy components
     */
    void run(boolean blameEdits) {
        seen.cluster().manifestWarnings().forEach(seen.table()::remark);
        for (String name : seen.cluster().staticPods()) {
            StaticPod manifest = seen.cluster().staticPod(name);
            if (!manifest.copies().isEmpty()) {
                String cause =
                        "%s doesn't start, because %s has another version of its Pod"
                                .formatted(name, manifest.copies().getFirst().getFileName());
                add(name, cause, true);
            } else if (manifest.unusable().isEmpty()) {
                checkValid(name, manifest, blameEdits);
            } else if (seen.cluster().exists(manifest.lastHealthy())) {
                add(name, manifest.unusable(), true);
            }
        }
    }

    private void checkValid(String name, StaticPod manifest, boolean blameEdits) {

        if (!manifest.edits().isEmpty() && blameEdits) {
            if (!healthy(name)) {
                checkEdits(name, manifest);
            } else {
                checkClients(manifest);
            }
        }
        if (found.explains(name)) {
            return;
        }
        if (!seen.table().healthy()) {
            // A component can be healthy with a flag that breaks the others.
            seen.cluster().overrides(name).ifPresent(seen.table()::remark);
        } else if (!manifest.edits().isEmpty()) {
            // The component may not have restarted with the edit yet.
            found.add(
                    Kind.STARTING.of(
                            manifest.file().getFileName()
                                    + " has changed, and `up` hasn't seen the cluster work with it yet",
                            List.of(),
                            List.of(Command.jarnetes("status"))));
        }
    }

    /** Finds edits with which the API server is healthy, but fails its clients. */
    private void checkClients(StaticPod manifest) {
        // Health checks miss this, because the administrator bypasses authorization.
        if (manifest.changesAccess() && seen.api().rejection("kube-scheduler").isPresent()) {
            report(
                    API_SERVER,
                    "the API server refuses the other components" + afterEdit(manifest),
                    NO_PODS,
                    true);
        } else if (manifest.lacksEncryption() && !seen.api().readsSecrets()) {
            // Unreadable Secrets must not fail a start. Once the cluster has been ready, this
            // finding blocks, so that its effects aren't reported as further causes.
            report(
                    API_SERVER,
                    manifest.file().getFileName() + " has no --encryption-provider-config",
                    "the API server can't read the encrypted Secrets",
                    seen.cluster().wasReady());
        }
    }

    /** Blames an edit of the API server if no other check explains why its clients fail. */
    void explainClients() {
        if (!seen.cluster().staticPods().contains(API_SERVER)
                || LeaderLease.COMPONENTS.stream().anyMatch(seen::healthy)) {
            return;
        }
        StaticPod manifest = seen.cluster().staticPod(API_SERVER);
        if (!manifest.edits().isEmpty() && healthy(API_SERVER)) {
            report(
                    API_SERVER,
                    "the controller manager and the scheduler fail" + afterEdit(manifest),
                    NO_PODS,
                    false);
            LeaderLease.COMPONENTS.forEach(found::explain);
        }
    }

    private static String afterEdit(StaticPod manifest) {
        return " after an edit of %s (%s)"
                .formatted(manifest.file().getFileName(), String.join(", ", manifest.edits()));
    }

    private void checkEdits(String name, StaticPod manifest) {
        ComponentStatus status = seen.status(name);
        if (status.state() == State.STOPPED || !seen.fault(name).isEmpty()) {
            return;
        }
        String afterEdit = afterEdit(manifest);
        // A component in a crash loop is briefly RUNNING, so also check its last error.
        boolean refused =
                switch (seen.failureKind(name)) {
                    case FLAG, FLAG_VALUE -> true;
                    // A restart may have overcome these.
                    case PORT_IN_USE, OTHER ->
                            seen.failure(name).isPresent() && !hasOtherCause(name, manifest);
                    default -> false;
                };
        if ((!seen.runs(name) || refused) && !seen.isVictim(name)) {
            add(name, name + " fails" + afterEdit + ": " + seen.lastError(name), true);

        } else if (!hasOtherCause(name, manifest)) {
            // After any other kind of edit, the component may just be slow to start.
            add(name, name + " isn't healthy" + afterEdit, manifest.mayDisconnect());
        }
    }

    /** Whether a running component would be unhealthy even without the edit. */
    private boolean hasOtherCause(String name, StaticPod manifest) {
        if (!MemberSlot.isName(name)) {
            return name.equals(API_SERVER)
                    ? seen.members().stream().noneMatch(this::healthy)
                    : !healthy(API_SERVER);
        }
        Health state = seen.cluster().health(name).state();
        return state.isAlarm() || (state == Health.NO_LEADER && !manifest.mayDisconnect());
    }

    private boolean healthy(String name) {
        return seen.healthy(name) && seen.runs(name);
    }

    private void add(String name, String cause, boolean certain) {
        boolean member = MemberSlot.isName(name);
        List<String> voters = seen.voters();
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
        report(name, cause, effect, certain && needed);
    }

    private void report(String name, String cause, String effect, boolean blocks) {
        StaticPod manifest = seen.cluster().staticPod(name);
        found.explain(name);
        if (!manifest.copies().isEmpty()) {
            Path outside = manifest.file().resolveSibling("").resolveSibling("static-pods");
            List<Command> moves =
                    manifest.copies().stream()
                            .map(copy ->
                                    Command.moveAside(
                                            copy,
                                            outside.resolve(String.valueOf(copy.getFileName())),
                                            seen.cluster()::exists))
                            .toList();
            found.add(Kind.MANIFEST.of(cause, List.of(effect), moves), blocks);
            return;
        }
        if (manifest.lastHealthy().equals(manifest.file())) {
            String cure = "there is no valid copy of this manifest, so correct it in an editor";
            found.add(Kind.MANIFEST.of(cause, List.of(effect, cure), List.of()), blocks);
            return;
        }
        Path folder = manifest.file().resolveSibling("");
        List<Command> commands = new ArrayList<>();
        if (!seen.cluster().exists(folder) && found.first(Kind.MANIFEST).isEmpty()) {
            commands.add(Command.onFiles(Program.MKDIR, folder));
        }
        List<String> effects = new ArrayList<>(List.of(effect));
        if (seen.cluster().exists(folder) && seen.cluster().exists(manifest.file())) {
            // A real kubelet would also run a copy in the folder of the manifests.
            Path copy =
                    Path.of(
                            manifest.lastHealthy()
                                    + ".edited-"
                                    + seen.cluster().modifiedMillis(manifest.file()));
            commands.add(Command.onFiles(Program.COPY, manifest.file(), copy));
            effects.add("your edits are saved first; correct the saved file, and copy it back");
        }
        commands.add(Command.onFiles(Program.COPY, manifest.lastHealthy(), manifest.file()));
        found.add(Kind.MANIFEST.of(cause, effects, commands), blocks);
    }
}
