package io.jarnetes.cluster.components;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.base.Load;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.Security;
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

    /** The certificate and key in {@code pki} that etcdctl gets from {@code jarnetes env}. */
    public static final String CLIENT = "etcd/healthcheck-client";

    /** The control plane of a data directory is known to run, so we wait longer for it. */
    private static final Duration LOCAL_ANSWER_LIMIT = Duration.ofSeconds(30);

    /**
     * The etcd of a data directory.
     *
     * @param timeout for each answer; zero for the default
     */
    public static EtcdAccess of(Path dir, Duration timeout) {
        Remembered remembered = Remembered.read(dir);
        CommandLines lines = CommandLines.ofLastStart(dir);
        Path pki = lines.pki();
        Duration limit = timeout.isZero() ? Load.stretch(LOCAL_ANSWER_LIMIT) : timeout;
        Security security =
                remembered.insecureEtcd()
                        ? null
                        : security(pki, pki.resolve(CLIENT + ".crt"), pki.resolve(CLIENT + ".key"));
        return new EtcdAccess(
                config(lines.etcdEndpoints(), security, limit), remembered.encryptionConfig());
    }

    public static Security security(Path pki, Path certificate, Path key) {
        String authority = pki.resolve("etcd/ca.crt").toString();
        return new Security(certificate.toString(), key.toString(), authority, false, "");
    }

    /**
     * @param security null if etcd speaks plain HTTP
     */
    public static ClientConfig config(
            List<String> urls, @Nullable Security security, Duration limit) {
        return new ClientConfig(urls, limit, limit, limit, 0, 0, security, null);
    }

    public StoredValues values() {
        return decryptedBy(encryption);
    }

    public static StoredValues decryptedBy(@Nullable Path keys) {
        try {
            return keys == null ? StoredValues.inClear() : StoredValues.decryptedBy(keys);
        } catch (IOException e) {
            throw UserException.because("--" + Manifests.ENCRYPTION, e);
        }
    }
}
