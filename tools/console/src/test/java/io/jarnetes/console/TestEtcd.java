package io.jarnetes.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.client.kv.Op;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.Eventually;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A member in this process. Keys and values have a char for each byte. */
final class TestEtcd implements AutoCloseable {
    final String url;
    final EtcdClient client;
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Server server;

    /**
     * @param ports a client's and a peer's port for each member of the cluster
     */
    TestEtcd(Path dir, List<Integer> ports, int member, String... flags) {
        Place place = Place.of(dir, ports, member);
        url = place.clientUrl();
        String[] more =
                Stream.concat(Stream.of("--max-txn-ops=5000"), Stream.of(flags))
                        .toArray(String[]::new);
        server = Server.launch(ServerProgram.OURS, place, more);
        client =
                new EtcdClient(
                        EtcdClientConfig.of(List.of(URI.create(url)), null)
                                .withRequestTimeout(Duration.ofSeconds(60)),
                        loop);
    }

    static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    TestEtcd ready() {
        Eventually.until("a quorum", () -> client.kv().get(bytes("any")).join().count() == 0);
        return this;
    }

    static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    long put(String key, String value) {
        return write(List.of(Op.put(bytes(key), bytes(value))));
    }

    long delete(String key) {
        return write(List.of(Op.delete(bytes(key))));
    }

    long write(List<Op> ops) {
        return client.kv().txn(new Op.Txn(List.of(), ops, List.of())).join().header().revision();
    }

    void save(Path file) {
        etcdctl("snapshot", "save", file.toString());
    }

    void etcdctl(String... words) {
        PrintStream quiet = new PrintStream(OutputStream.nullOutputStream());
        List<String> args =
                new ArrayList<>(
                        List.of(
                                "--endpoints=" + url,
                                "--dial-timeout=60s",
                                "--command-timeout=60s"));
        args.addAll(List.of(words));
        assertThat(
                        new EtcdctlProgram(InputStream.nullInputStream())
                                .run(
                                        new Invocation(
                                                args,
                                                Map.of(),
                                                quiet,
                                                quiet,
                                                new CompletableFuture<>())))
                .isZero();
    }

    @Override
    public void close() {
        if (!loop.isShuttingDown()) {
            client.close();
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            server.close();
        }
    }
}
