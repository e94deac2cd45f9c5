package io.jarnetes.launcher.status;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.launcher.advice.Cures;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.keys.ClusterPki;
import io.jarnetes.launcher.keys.EncryptionFiles;
import io.jarnetes.launcher.keys.UnreadableValues;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.observe.MemberAnswers;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds an encryption configuration that is invalid, or that can't read what etcd holds. */
final class EncryptionCheck {

    private static final String KIND = "encryption";
    private static final String REQUESTS_FAIL =
            "reading or listing these objects fails, now or after the next restart";
    private static final String DELETION =
            "without the key, the repair deletes these objects; if kubectl can still read them, save them first";

    private final Path dir;
    private final EncryptionFiles files;
    private final Cures cures;

    private EncryptionCheck(Path dir, EncryptionFiles files) {
        this.dir = dir;
        this.files = files;
        this.cures = new Cures(dir);
    }

    /**
     * @param errors the API server's errors for values that it can't read. With AES-CBC, a wrong
     *     key sometimes shows only as a value that can't be decoded
     */
    static List<Finding> findings(Evidence seen, List<String> errors) {
        Path dir = seen.cures().dir();
        Remembered remembered = Remembered.read(dir);
        EncryptionFiles files = new EncryptionFiles(dir, remembered);
        boolean suspected = String.join("\n", errors).contains("unable to transform key");
        boolean askEtcd =
                (!errors.isEmpty() || !files.isCheckedByApiServer())
                        && seen.survey().members().stream().anyMatch(MemberAnswers::answers);
        boolean inOtherContainer =
                !files.inUse().startsWith(dir) && remembered.process().elsewhere();
        if ((seen.table().healthy() && !askEtcd) || inOtherContainer) {
            return List.of();
        }
        EncryptionCheck check = new EncryptionCheck(dir, files);
        return EncryptionFiles.fault(files.inUse())
                .map(check::invalidFile)
                .or(() -> askEtcd ? check.storedValues(suspected) : Optional.empty())
                .stream()
                .toList();
    }

    /** Whether a finding prevents readiness. Unreadable Secrets alone don't. */
    static boolean blocks(Evidence seen) {
        EncryptionFiles files = EncryptionFiles.of(seen.cures().dir());
        return !files.onlySecrets()
                || (!seen.survey().get(ApiProbe.READY).ok()
                        && EncryptionFiles.fault(files.inUse()).isPresent());
    }

    static List<Finding> inEtcd(Path dir) {
        return new EncryptionCheck(dir, EncryptionFiles.of(dir))
                .storedValues(false).stream().toList();
    }

    private Finding invalidFile(String fault) {
        String effect = "the API server can't start with this file";
        if (!files.inUse().equals(files.usual())) {
            return new Finding(
                    KIND, fault, List.of(effect + "; correct your file first"), List.of(restart()));
        }
        return withLostKeys(
                dir,
                new Finding(
                        KIND,
                        fault,
                        List.of(effect),
                        List.of(cures.jarnetes("pki", "repair"), restart())));
    }

    /**
     * Adds the deletion of unreadable Secrets to a finding if no encryption key is left, as after
     * deleting {@code pki}.
     */
    static Finding withLostKeys(Path dir, Finding finding) {
        EncryptionFiles files = EncryptionFiles.of(dir);
        if (!files.inUse().equals(files.usual())
                || !files.keys().isEmpty()
                || EncryptionFiles.fault(files.usual()).isEmpty()) {
            return finding;
        }
        EncryptionCheck check = new EncryptionCheck(dir, files);
        Stream<String> loss = Stream.of(check.unrecoverable("Encrypted Secrets"), DELETION);
        return new Finding(
                finding.kind(),
                finding.cause(),
                Stream.concat(finding.effects().stream(), loss).toList(),
                Stream.concat(finding.commands().stream(), check.deletion().stream()).toList());
    }

    /**
     * Stops the API server during the repair, because it could still write with its old
     * configuration.
     */
    private List<String> rewriting() {
        return List.of(
                cures.jarnetes("member", "stop", "kube-apiserver"),
                cures.jarnetes("pki", "repair"),
                cures.jarnetes("member", "start", "kube-apiserver"));
    }

    private List<String> deletion() {
        return List.of(cures.jarnetes("pki", "repair", "--delete-unreadable"), restart());
    }

    private Optional<Finding> storedValues(boolean suspected) {
        List<UnreadableValues.Item> all;
        try (UnreadableValues values = new UnreadableValues(ClusterPki.ofLastStart(dir), files)) {
            all = values.find();
        } catch (IOException e) {
            // Other checks say why etcd can't be read.
            return Optional.empty();
        }
        if (all.isEmpty()) {
            return suspected
                    ? Optional.of(
                            new Finding(
                                    KIND,
                                    "the API server runs without the encryption keys of "
                                            + files.inUse(),
                                    List.of("some Secrets can't be read"),
                                    List.of(restart())))
                    : Optional.empty();
        }
        List<UnreadableValues.Item> lost =
                all.stream().filter(UnreadableValues.Item::isLost).toList();
        return Optional.of(
                lost.isEmpty()
                        ? new Finding(
                                KIND,
                                cause(all),
                                List.of(
                                        REQUESTS_FAIL,
                                        "nothing is lost: the repair rewrites them with the current configuration"),
                                rewriting())
                        : new Finding(
                                KIND,
                                cause(lost),
                                List.of(
                                        REQUESTS_FAIL,
                                        unrecoverable("These Secrets or other objects"),
                                        DELETION),
                                deletion()));
    }

    private String cause(List<UnreadableValues.Item> items) {
        StoredValues.Encoding encoding = StoredValues.encoding(items.getFirst().stored());
        String needed =
                encoding.encrypted()
                        ? "the %s key %s that encrypted"
                                .formatted(encoding.provider(), GoQuote.of(encoding.keyName()))
                        : "the provider identity for the unencrypted";
        return "the encryption configuration %s lacks %s %s"
                .formatted(files.inUse(), needed, UnreadableValues.describe(items));
    }

    private String unrecoverable(String what) {
        return "if a flag or manifest used to name another --encryption-provider-config, go back to that file instead of repairing. %s can't be recovered without the lost key; if you have its file, first copy it to %s.old"
                .formatted(what, files.usual());
    }

    private String restart() {
        return cures.jarnetes("member", "restart", "kube-apiserver");
    }
}
