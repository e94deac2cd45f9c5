package io.jarnetes.launcher.cluster;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.base.Load;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.client.Security;
import io.jarnetes.inspect.values.Value;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to read a running etcd.
 *
 * @param encryption the file with the encryption keys; null if none is known
 */
public record EtcdAccess(ClientConfig etcd, @Nullable Path encryption) {

    /** The control plane of a data directory is known to run, so we wait longer for it. */
    private static final Duration LOCAL_ANSWER_LIMIT = Duration.ofSeconds(30);

    /**
     * The etcd of a data directory.
     *
     * @param timeout for each answer; zero for the default
     */
    public static EtcdAccess of(Path dir, Duration timeout) {
        Remembered remembered = Remembered.read(dir);
        CommandLines lines = CommandLines.ofLastStart(dir, remembered);
        Path pki = remembered.insecureEtcd() ? null : lines.pki();
        Duration limit = timeout.isZero() ? Load.stretch(LOCAL_ANSWER_LIMIT) : timeout;
        return new EtcdAccess(
                config(lines.etcdEndpoints(), pki, "etcd/healthcheck-client", limit),
                remembered.encryptionConfig());
    }

    /**
     * @param pki null if etcd speaks plain HTTP
     * @param client the name of the certificate and key in {@code pki}
     */
    static ClientConfig config(
            List<String> urls, @Nullable Path pki, String client, Duration limit) {
        Security security =
                pki == null
                        ? null
                        : new Security(
                                pki.resolve(client + ".crt").toString(),
                                pki.resolve(client + ".key").toString(),
                                pki.resolve("etcd/ca.crt").toString(),
                                false,
                                "");
        return new ClientConfig(urls, limit, limit, limit, 0, 0, security, null);
    }

    public StoredValues values() {
        return decryptedBy(encryption);
    }

    public static StoredValues decryptedBy(@Nullable Path keys) {
        try {
            return keys == null ? StoredValues.inClear() : StoredValues.decryptedBy(keys);
        } catch (IOException e) {
            throw new UserException("--" + Value.ENCRYPTION_FLAG + ": " + Sentence.of(e), e);
        }
    }
}
