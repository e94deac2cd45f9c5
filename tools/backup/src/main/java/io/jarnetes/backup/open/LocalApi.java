package io.jarnetes.backup.open;

import io.jarnetes.apiserver.server.readonly.FrozenKeys;
import io.jarnetes.apiserver.server.readonly.ReadOnlyServer;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.pki.SelfSigned;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The read-only API on a free port of loopback, with a new certificate. It starts in the
 * background, while the backup is being opened.
 */
public final class LocalApi implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private record Started(ReadOnlyServer server, String kubeconfig) {}

    private final CompletableFuture<Started> started;

    public LocalApi(String token, Log log) {
        started =
                CompletableFuture.supplyAsync(
                        () -> start(token, log), task -> Thread.ofPlatform().daemon().start(task));
    }

    private static Started start(String token, Log log) {
        SelfSigned made = SelfSigned.make(List.of(LOOPBACK), Clock.systemUTC(), new SecureRandom());
        try {
            ReadOnlyServer server =
                    new ReadOnlyServer(
                            new InetSocketAddress(LOOPBACK, 0),
                            new Tls.Identity(made.chain(), made.keys().getPrivate()),
                            token,
                            log);
            String url = "https://" + LOOPBACK + ":" + server.address().getPort();
            return new Started(server, made.kubeconfig("backup", url, ReadOnlyServer.USER, token));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Begins to answer.
     *
     * @return the kubeconfig, in that folder
     */
    public Path serve(
            FrozenKeys keys,
            StoredValues values,
            Consumer<String> warnings,
            TemporaryFolder folder) {
        Started api = started.join();
        api.server().serve(keys, values, warnings);
        try {
            return Files.writeString(folder.newFile("kubeconfig"), api.kubeconfig());
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    /** Doesn't wait for a start that is no longer needed, so that bad input is refused at once. */
    @Override
    public void close() {
        var _ = started.thenAccept(api -> api.server().close());
    }
}
