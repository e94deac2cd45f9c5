package io.jarnetes.status;

import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.status.ApiFacts.Unreadable;
import io.jarnetes.status.ClusterFacts.KeyContent;
import io.jarnetes.status.ClusterFacts.KeyFiles;
import io.jarnetes.status.EtcdFacts.Undecrypted;
import io.jarnetes.text.GoQuote;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds an encryption configuration that is invalid, or that can't read what etcd holds. */
record EncryptionCheck(ClusterFacts cluster, EtcdFacts etcd, Prompt prompt) {

    private static final String REQUESTS_FAIL =
            "reading or listing these objects fails, now or after the next restart";
    private static final String FLAG = "encryption-provider-config";
    private static final Command REPAIR = Command.jarnetes("pki", "repair");
    private static final List<Command> DELETION =
            List.of(REPAIR.with("--delete-unreadable"), Cures.restartApiServer());

    /**
     * @param unreadable the values that the API server can't read. With AES-CBC, a wrong key
     *     sometimes shows only as a value that can't be decoded
     */
    void run(Evidence seen, Findings found, List<Unreadable> unreadable) {
        boolean askEtcd =
                (!unreadable.isEmpty() || !files().checkedByApiServer())
                        && seen.members().stream().anyMatch(seen::answers);
        if (seen.table().healthy() && !askEtcd) {
            return;
        }
        if (files().elsewhere()) {
            unchecked(unreadable).ifPresent(found::add);
            return;
        }
        KeyContent content = cluster.keyContent();
        boolean invalid = !content.fault().isEmpty();
        Optional<Finding> finding =
                invalid
                        ? Optional.of(invalidFile(content.fault(), seen))
                        : askEtcd ? storedValues(unreadable) : Optional.empty();
        if (finding.isPresent()) {
            // Unreadable Secrets alone don't prevent readiness.
            found.add(finding.get(), !content.onlySecrets() || (invalid && !seen.apiIsReady()));
            found.explain("kube-apiserver");
        }
    }

    private KeyFiles files() {
        return cluster.keyFiles();
    }

    private Finding invalidFile(String fault, Evidence seen) {
        String effect = "the API server can't start with this file";
        if (!files().inUse().equals(files().usual())) {
            return Kind.ENCRYPTION.of(
                    fault,
                    List.of(effect + "; correct your file first"),
                    List.of(Cures.restartApiServer()));
        }
        return withLostKeys(
                Kind.ENCRYPTION.of(
                        fault, List.of(effect), List.of(REPAIR, Cures.restartApiServer())),
                seen);
    }

    /** Adds what is lost if no encryption key is left, as after deleting {@code pki}. */
    Finding withLostKeys(Finding finding, Evidence seen) {
        if (!files().inUse().equals(files().usual())
                || cluster.keyContent().anyKey()
                || cluster.keyContent().fault().isEmpty()
                || isKeyOnlyInMemory(seen)) {
            return finding;
        }
        return finding.withEffects(loss("Encrypted Secrets"));
    }

    /** Turns any repair into a sentence if its restart would drop the last copy of a key. */
    Finding keepingKeys(Finding finding, Evidence seen) {
        if (finding.commands().stream().noneMatch(this::endsApiServer)
                || !isKeyOnlyInMemory(seen)) {
            return finding;
        }
        return new Finding(finding.kind(), finding.cause(), rescue(finding, seen), List.of())
                .withEffects(finding.effects());
    }

    /** These steps can't be pasted, because the restart must wait until the save has worked. */
    private List<String> rescue(Finding finding, Evidence seen) {
        List<Command> rest = new ArrayList<>(finding.commands());
        // kubectl needs the repaired certificates, and a running API server loads them by itself.
        boolean repairFirst = finding.kind().equals(Kind.CERTIFICATE.id()) && rest.remove(REPAIR);
        Path copy = Remedy.newFile(seen, "secrets", "yaml");
        String get = prompt.line(seen.kubectl("get", "secrets", "-A", "-o", "yaml"));
        String save =
                "`%s`, then `%s`"
                        .formatted(
                                prompt.connect(), prompt.syntax().get().savePrivately(get, copy));
        return List.of(
                "only the running API server still has the encryption key, so a restart loses the Secrets. If you have the key's file, put it back as %s, and ask `status` again"
                        .formatted(files().inUse()),
                repairFirst
                        ? "otherwise save them: run `%s`, then %s. Repeat the last command until it works; the API server may take a minute to load the new certificates"
                                .formatted(prompt.line(REPAIR), save)
                        : "otherwise save them: run " + save,
                "if the key also encrypted other resources, save those too. Only when the file has the Secrets, run %s. If they can't be read after that, run %s, and when the API server is ready, `%s`. Then delete the file, which isn't encrypted"
                        .formatted(
                                prompt.inTurn(rest),
                                prompt.inTurn(DELETION),
                                prompt.line(seen.kubectl("create", "-f", copy.toString()))));
    }

    private boolean endsApiServer(Command command) {
        if (command.program() == Command.Program.COPY) {
            // A static Pod restarts when its manifest changes.
            return cluster.staticPods().contains("kube-apiserver")
                    && Path.of(command.words().getLast())
                            .equals(cluster.staticPod("kube-apiserver").file());
        }
        return command.isJarnetes("snapshot", "restore")
                || List.of(
                                Cures.restartApiServer(),
                                Cures.stopApiServer(),
                                Command.jarnetes("member", "restart"),
                                Command.jarnetes("stop"))
                        .contains(command);
    }

    private boolean isKeyOnlyInMemory(Evidence seen) {
        if (files().checkedByApiServer() || files().elsewhere() || !seen.runs("kube-apiserver")) {
            return false;
        }
        ApiFacts api = seen.api();
        KeyContent content = cluster.keyContent();
        if (content.fault().isEmpty()) {
            return api.answers()
                    && etcd.undecrypted().orElse(List.of()).stream().anyMatch(Undecrypted::lost)
                    && api.readsSecrets()
                    && api.unreadable().stream().allMatch(Unreadable::undecodable);
        }
        // Unlike the usual file, the user's own has no copies.
        boolean lost = !content.anyKey() || !files().inUse().equals(files().usual());
        // If our certificates are gone, a copy of a kubeconfig may still work.
        return lost
                && (api.answers() || cluster.health("kube-apiserver").state() == Health.UNKNOWN);
    }

    /**
     * Stops the API server during the repair, because it could still write with its old
     * configuration.
     */
    private List<Command> rewriting() {
        return List.of(Cures.stopApiServer(), REPAIR, Cures.startMember("kube-apiserver"));
    }

    /**
     * @param reported the values that the API server can't read
     */
    Optional<Finding> storedValues(List<Unreadable> reported) {
        Optional<List<Undecrypted>> scanned = etcd.undecrypted();
        if (scanned.isEmpty()) {
            return unchecked(reported);
        }
        // Another check puts their last good values back.
        List<String> overwritten =
                reported.stream()
                        .map(Unreadable::key)
                        .filter(key -> etcd.overwritten(key).isPresent())
                        .toList();
        List<Undecrypted> all =
                scanned.get().stream().filter(each -> !overwritten.contains(each.key())).toList();
        if (!all.isEmpty()) {
            return Optional.of(forgottenFile(all).orElseGet(() -> missingKey(all)));
        }
        return reported.stream()
                        .anyMatch(each -> !each.undecodable() && !overwritten.contains(each.key()))
                ? Optional.of(unusedFile())
                : Optional.empty();
    }

    /** Without a scan of etcd, only the API server's own report is known. */
    private Optional<Finding> unchecked(List<Unreadable> reported) {
        return reported.stream()
                .filter(each -> !each.undecodable())
                .findFirst()
                .map(first ->
                        Kind.ENCRYPTION.of(
                                "the API server can't decrypt %s: %s"
                                        .formatted(first.key(), first.detail()),
                                List.of(
                                        REQUESTS_FAIL,
                                        "etcd's values couldn't be compared with %s; check that it has all earlier keys, and run `%s` again"
                                                .formatted(
                                                        files().inUse(),
                                                        prompt.jarnetes("status"))),
                                List.of()));
    }

    private Finding unusedFile() {
        String cause = "the API server runs without the encryption keys of " + files().inUse();
        return cluster.restartFlags().contains("--kube-apiserver-arg=" + FLAG + "=")
                ? startWith(files().inUse(), cause)
                : Kind.ENCRYPTION.of(
                        cause,
                        List.of("some Secrets can't be read"),
                        List.of(Cures.restartApiServer()));
    }

    /** A file that the user has named stays in use, or the advice would alternate between two. */
    private Optional<Finding> forgottenFile(List<Undecrypted> all) {
        if (!files().inUse().equals(files().usual())) {
            return Optional.empty();
        }
        return cluster.formerKeyFiles().stream()
                .filter(etcd::decryptsMore)
                .findFirst()
                .map(file ->
                        startWith(
                                file,
                                "an earlier start had the %s %s, and %s"
                                        .formatted(FLAG, file, cause(all))));
    }

    private Finding startWith(Path file, String cause) {
        FlagChange change = new FlagChange(cluster, "kube-apiserver", FLAG, file.toString());
        return Kind.ENCRYPTION.of(
                cause,
                List.of(REQUESTS_FAIL, "nothing is lost: " + change.sentence()),
                change.commands());
    }

    /** What can be saved comes first, because the rest waits for the user's decision. */
    private Finding missingKey(List<Undecrypted> all) {
        List<Undecrypted> readable = all.stream().filter(each -> !each.lost()).toList();
        return readable.isEmpty()
                ? Kind.ENCRYPTION
                        .of(cause(all), List.of(REQUESTS_FAIL), List.of())
                        .withEffects(loss("These Secrets or other objects"))
                : Kind.ENCRYPTION.of(
                        cause(readable),
                        List.of(
                                REQUESTS_FAIL,
                                "nothing is lost: the repair rewrites them with the current configuration"),
                        rewriting());
    }

    private String cause(List<Undecrypted> items) {
        Undecrypted first = items.getFirst();
        String more = items.size() > 1 ? " and " + (items.size() - 1) + " more" : "";
        String key = "the %s key %s".formatted(first.provider(), GoQuote.of(first.keyName()));
        String fault =
                first.provider().isEmpty()
                        ? "lacks the provider identity for the unencrypted"
                        : first.sameName()
                                ? "has "
                                        + key
                                        + ", but its value differs from the one that encrypted"
                                : "lacks " + key + " that encrypted";
        return "the encryption configuration %s %s %s"
                .formatted(files().inUse(), fault, first.key() + more);
    }

    private List<String> loss(String what) {
        String former =
                cluster.formerKeyFiles().stream()
                        .map(file -> "; an earlier start had " + file)
                        .collect(Collectors.joining());
        return List.of(
                "%s can't be recovered without the lost key. If you have its file, copy it to %s.old, and ask `status` again%s"
                        .formatted(what, files().usual(), former),
                "if kubectl can still read them, save them before any restart. To give them up, run %s; that deletes them, and keeps only their encrypted values in %s"
                        .formatted(prompt.inTurn(DELETION), files().usual().resolveSibling("")));
    }
}
