package io.jarnetes.status;

import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.status.ApiFacts.Unreadable;
import io.jarnetes.status.ClusterFacts.KeyContent;
import io.jarnetes.status.ClusterFacts.KeyFiles;
import io.jarnetes.status.EtcdFacts.Undecrypted;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds an encryption configuration that is invalid, or that can't read what etcd holds. */
record EncryptionCheck(ClusterFacts cluster, EtcdFacts etcd) {

    private static final String REQUESTS_FAIL =
            "reading or listing these objects fails, now or after the next restart";
    private static final String DELETION =
            "without the key, the repair deletes these objects; if kubectl can still read them, save them first";

    /**
     * @param unreadable the values that the API server can't read. With AES-CBC, a wrong key
     *     sometimes shows only as a value that can't be decoded
     */
    void run(Evidence seen, Findings found, List<Unreadable> unreadable) {
        boolean askEtcd =
                (!unreadable.isEmpty() || !files().checkedByApiServer())
                        && seen.members().stream().anyMatch(seen::answers);
        if ((seen.table().healthy() && !askEtcd) || files().elsewhere()) {
            return;
        }
        KeyContent content = cluster.keyContent();
        boolean invalid = !content.fault().isEmpty();
        boolean suspected = !unreadable.stream().allMatch(Unreadable::undecodable);
        Optional<Finding> finding =
                invalid
                        ? Optional.of(invalidFile(content.fault()))
                        : askEtcd ? storedValues(suspected) : Optional.empty();
        if (finding.isPresent()) {
            // Unreadable Secrets alone don't prevent readiness.
            found.add(finding.get(), !content.onlySecrets() || (invalid && !seen.apiIsReady()));
            found.explain("kube-apiserver");
        }
    }

    private KeyFiles files() {
        return cluster.keyFiles();
    }

    private Finding invalidFile(String fault) {
        String effect = "the API server can't start with this file";
        if (!files().inUse().equals(files().usual())) {
            return Kind.ENCRYPTION.of(
                    fault,
                    List.of(effect + "; correct your file first"),
                    List.of(Cures.restartApiServer()));
        }
        return withLostKeys(
                Kind.ENCRYPTION.of(
                        fault,
                        List.of(effect),
                        List.of(Command.jarnetes("pki", "repair"), Cures.restartApiServer())));
    }

    /**
     * Adds the deletion of unreadable Secrets to a finding if no encryption key is left, as after
     * deleting {@code pki}.
     */
    Finding withLostKeys(Finding finding) {
        if (!files().inUse().equals(files().usual())
                || cluster.keyContent().anyKey()
                || cluster.keyContent().fault().isEmpty()) {
            return finding;
        }

        Stream<String> loss = Stream.of(unrecoverable("Encrypted Secrets"), DELETION);
        return new Finding(
                finding.kind(),
                finding.cause(),
                Stream.concat(finding.effects().stream(), loss).toList(),
                Stream.concat(finding.commands().stream(), deletion().stream()).toList());
    }

    /**
     * Stops the API server during the repair, because it could still write with its old
     * configuration.
     */
    private List<Command> rewriting() {
        return List.of(
                Command.jarnetes("member", "stop", "kube-apiserver"),
                Command.jarnetes("pki", "repair"),
                Cures.startMember("kube-apiserver"));
    }

    private List<Command> deletion() {
        return List.of(
                Command.jarnetes("pki", "repair", "--delete-unreadable"), Cures.restartApiServer());
    }

    Optional<Finding> storedValues(boolean suspected) {
        List<Undecrypted> all = etcd.undecrypted().orElse(null);
        if (all == null) {
            // Other checks say why etcd can't be read.
            return Optional.empty();
        }
        if (all.isEmpty()) {
            return suspected
                    ? Optional.of(
                            Kind.ENCRYPTION.of(
                                    "the API server runs without the encryption keys of "
                                            + files().inUse(),
                                    List.of("some Secrets can't be read"),
                                    List.of(Cures.restartApiServer())))
                    : Optional.empty();
        }
        List<Undecrypted> lost = all.stream().filter(Undecrypted::lost).toList();
        return Optional.of(
                lost.isEmpty()
                        ? Kind.ENCRYPTION.of(
                                cause(all),
                                List.of(
                                        REQUESTS_FAIL,
                                        "nothing is lost: the repair rewrites them with the current configuration"),
                                rewriting())
                        : Kind.ENCRYPTION.of(
                                cause(lost),
                                List.of(
                                        REQUESTS_FAIL,
                                        unrecoverable("These Secrets or other objects"),
                                        DELETION),
                                deletion()));
    }

    private String cause(List<Undecrypted> items) {
        Undecrypted first = items.getFirst();
        String more = items.size() > 1 ? " and " + (items.size() - 1) + " more" : "";
        String needed =
                !first.provider().isEmpty()
                        ? "the %s key %s that encrypted"
                                .formatted(first.provider(), GoQuote.of(first.keyName()))
                        : "the provider identity for the unencrypted";
        return "the encryption configuration %s lacks %s %s"
                .formatted(files().inUse(), needed, first.key() + more);
    }

    private String unrecoverable(String what) {
        return "if a flag or manifest used to name another --encryption-provider-config, go back to that file instead of repairing. %s can't be recovered without the lost key; if you have its file, first copy it to %s.old"
                .formatted(what, files().usual());
    }
}
