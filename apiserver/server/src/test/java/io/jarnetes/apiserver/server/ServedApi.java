package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.options.ApiServerFlags;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A whole API server with sockets, certificates and every filter, on an etcd in memory. {@link
 * #FLAGS} are the flags with which upstream's server is comparable.
 */
public final class ServedApi implements AutoCloseable {

    static final List<String> FLAGS =
            List.of(
                    "--bind-address=127.0.0.1",
                    "--advertise-address=192.0.2.10",
                    "--service-cluster-ip-range=10.0.0.0/24",
                    "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
                    "--authorization-mode=Node,RBAC",
                    "--enable-admission-plugins=NodeRestriction");

    /** The users; each token is also the user's name. */
    static final String TOKENS =
            """
            admin,root,1,"system:masters"
            bob,bob,2,"devs,ops"
            eve,eve,3
            node-1,system:node:node-1,4,"system:nodes"
            node-2,system:node:node-2,5,"system:nodes"
            """;

    /** The members of another etcd, for resources that flags store there. */
    static final List<String> OTHER = List.of("http://127.0.0.1:2");

    private final FakeEtcdKv etcd;
    private final FakeEtcdKv other = new FakeEtcdKv();
    private final ApiServer server;

    ServedApi(Path dir, String... more) throws IOException, FlagException {
        this(dir, new FakeEtcdKv(), more);
    }

    /** Starts on an etcd that already has data. */
    ServedApi(Path dir, FakeEtcdKv etcd, String... more) throws IOException, FlagException {
        this(dir, etcd, new ServerTime(), more);
    }

    public ServedApi(Path dir, FakeEtcdKv etcd, ServerTime time, String... more)
            throws IOException, FlagException {
        this.etcd = etcd;
        server =
                ApiServer.start(
                        config(dir, more),
                        (config, loops) ->
                                EtcdConnection.to(config.endpoints().equals(OTHER) ? other : etcd),
                        time,
                        new LabSettings(),
                        Log.none(),
                        /* patient= */ true,
                        new CompletableFuture<>());
    }

    /** The server's configuration. The files that it names are written to {@code dir}. */
    static ApiServerConfig config(Path dir, String... more) throws IOException, FlagException {
        ApiServerFlags flags = new ApiServerFlags();
        flags.parse(arguments(dir, "http://127.0.0.1:1", more));
        return flags.config();
    }

    /** A command line for our server or upstream's. Its files are written to {@code dir}. */
    public static List<String> arguments(Path dir, String etcdUrl, String... more)
            throws IOException {
        KeyPair pair = signer();
        Path key = pem(dir.resolve("sa.key"), "PRIVATE KEY", pair.getPrivate().getEncoded());
        Path open = pem(dir.resolve("sa.pub"), "PUBLIC KEY", pair.getPublic().getEncoded());
        Path tokens = Files.writeString(dir.resolve("tokens"), TOKENS);
        List<String> words = new ArrayList<>(FLAGS);
        words.addAll(
                List.of(
                        "--secure-port=0",
                        "--etcd-servers=" + etcdUrl,
                        "--cert-dir=" + dir.resolve("certs"),
                        "--service-account-key-file=" + open,
                        "--service-account-signing-key-file=" + key,
                        "--token-auth-file=" + tokens));
        if (List.of(more).toString().contains("--authorization-config=")) {
            // The authorizers can come either from the file or from the flag.
            words.removeIf(word -> word.startsWith("--authorization-mode="));
        }
        words.addAll(List.of(more));
        return words;
    }

    private static KeyPair signer() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path pem(Path file, String label, byte[] der) throws IOException {
        return Files.writeString(file, Pem.text(label, der));
    }

    public URI url() {
        return URI.create("https://127.0.0.1:" + server.address().getPort());
    }

    FakeEtcdKv other() {
        return other;
    }

    FakeEtcdKv etcd() {
        return etcd;
    }

    @Override
    public void close() {
        server.close();
    }
}
