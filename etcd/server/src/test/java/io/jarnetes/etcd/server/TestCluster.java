package io.jarnetes.etcd.server;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.http.V2Routes;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import io.netty.handler.ssl.SslContext;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** Members in this JVM, on free ports of loopback. */
public final class TestCluster implements AutoCloseable {
    public static final long READY_MILLIS = 90_000;

    private final Path dir;
    private final ServerTime time = new ServerTime();
    private final EtcdRuntime runtime = EtcdRuntime.create(2);
    private final List<EtcdConfig> configs = new ArrayList<>();
    private final List<@Nullable EtcdServer> servers = new ArrayList<>();
    private final List<EtcdClient> clients = new ArrayList<>();
    private final List<OutputStream> logFiles = new CopyOnWriteArrayList<>();
    private V2Routes.Factory v2Routes = V2Routes.Factory.NONE;

    public TestCluster(Path dir, int members, String scheme, UnaryOperator<EtcdConfig> change)
            throws IOException {
        this.dir = dir;
        List<Integer> ports = TestPorts.take(2 * members);
        Map<String, List<String>> initial = new LinkedHashMap<>();
        for (int i = 0; i < members; i++) {
            initial.put("m" + i, List.of(url(scheme, ports.get(2 * i + 1)).toString()));
        }
        for (int i = 0; i < members; i++) {
            configs.add(
                    change.apply(
                            TestConfigs.member(
                                            "m" + i,
                                            dir.resolve("m" + i),
                                            url(scheme, ports.get(2 * i)),
                                            url(scheme, ports.get(2 * i + 1)))
                                    .withInitialCluster(initial, "test")));
            servers.add(null);
        }
    }

    public static TestCluster plain(Path dir, int members) throws IOException {
        return new TestCluster(dir, members, "http", config -> config);
    }

    /** For tests that need the leader to stay until they stop or move it. */
    public static TestCluster steady(Path dir, int members) throws IOException {
        return new TestCluster(dir, members, "http", TestConfigs::steady);
    }

    public static TestCluster at35(Path dir, int members) throws IOException {
        return at(Compatibility.V3_5, dir, members);
    }

    static TestCluster at(Compatibility version, Path dir, int members) throws IOException {
        return new TestCluster(dir, members, "http", config -> config.withCompatibility(version));
    }

    public static URI url(String scheme, int port) {
        return URI.create(scheme + "://127.0.0.1:" + port);
    }

    /** Gives API v2 to the members that start from now on. */
    public TestCluster with(V2Routes.Factory routes) {
        v2Routes = routes;
        return this;
    }

    public TestCluster startAll() throws IOException, TimeoutException {
        for (int i = 0; i < configs.size(); i++) {
            begin(i);
        }
        for (int i = 0; i < configs.size(); i++) {
            server(i).awaitReady(READY_MILLIS);
        }
        // The version is proposed in the background, and a test's first request could overtake it.
        Eventually.until(
                "the cluster's version",
                () ->
                        IntStream.range(0, configs.size())
                                .allMatch(i ->
                                        server(i).member().stores().cluster().version() != null));
        return this;
    }

    /** Starts a member without waiting for it. */
    public void begin(int i) throws IOException {
        OutputStream file =
                Files.newOutputStream(
                        dir.resolve("m" + i + ".log"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
        logFiles.add(file);
        Log log = new ZapLog(new BufferedOutputStream(file), Log.Level.INFO, "test");
        servers.set(i, EtcdServer.start(configs.get(i), runtime, time, v2Routes, log));
    }

    public void start(int i) throws IOException, TimeoutException {
        begin(i);
        server(i).awaitReady(READY_MILLIS);
    }

    public void stop(int i) {
        server(i).close();
        servers.set(i, null);
    }

    /** Adds one more member without starting it; returns its number. */
    public int add(EtcdConfig config) {
        configs.add(config);
        servers.add(null);
        return configs.size() - 1;
    }

    /** Changes the configuration of member {@code i}, from its next start on. */
    public void configure(int i, UnaryOperator<EtcdConfig> change) {
        configs.set(i, change.apply(configs.get(i)));
    }

    /** Everything that member {@code i} has logged so far. */
    public String log(int i) {
        try {
            return Files.readString(dir.resolve("m" + i + ".log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Names and peer URLs of these members. */
    Map<String, List<String>> initial(int... members) {
        Map<String, List<String>> initial = new LinkedHashMap<>();
        for (int i : members) {
            EtcdConfig config = configs.get(i);
            List<URI> urls = config.urls().advertisePeer();
            initial.put(config.name(), urls.stream().map(URI::toString).toList());
        }
        return initial;
    }

    /** A client with only these members as endpoints. */
    EtcdClient clientOf(int... members) {
        return client(IntStream.of(members).mapToObj(i -> endpoints().get(i)).toList(), null);
    }

    public EtcdServer server(int i) {
        EtcdServer server = servers.get(i);
        if (server == null) {
            throw new IllegalStateException("member " + i + " does not run");
        }
        return server;
    }

    public EtcdConfig config(int i) {
        return configs.get(i);
    }

    /** The clock by which leases expire. */
    ServerTime time() {
        return time;
    }

    EtcdRuntime runtime() {
        return runtime;
    }

    public List<URI> endpoints() {
        return configs.stream().map(c -> c.urls().listenClient().getFirst()).toList();
    }

    /** Waits until there is a leader. Only a {@link #steady} cluster keeps it on a busy machine. */
    public int leader() {
        AtomicInteger leader = new AtomicInteger();
        Eventually.until(
                "a leader",
                () -> {
                    leader.set(findLeader());
                    return leader.get() >= 0;
                });
        return leader.get();
    }

    boolean hasLeader() {
        return findLeader() >= 0;
    }

    private int findLeader() {
        for (int i = 0; i < servers.size(); i++) {
            EtcdServer server = servers.get(i);
            if (server != null && server.member().isLeader()) {
                return i;
            }
        }
        return -1;
    }

    EtcdClient client() {
        return client(null);
    }

    EtcdClient client(@Nullable SslContext tls) {
        return client(endpoints(), tls);
    }

    EtcdClient client(List<URI> endpoints, @Nullable SslContext tls) {
        EtcdClient client =
                new EtcdClient(
                        EtcdClientConfig.of(endpoints, tls)
                                .withRequestTimeout(Duration.ofSeconds(20)),
                        runtime.loops());
        clients.add(client);
        return client;
    }

    @Override
    public void close() {
        clients.forEach(EtcdClient::close);
        for (EtcdServer server : servers) {
            if (server != null) {
                server.close();
            }
        }
        runtime.close();
        // Windows can't delete a folder with an open file.
        for (OutputStream file : logFiles) {
            try {
                file.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Skips the test under Wine, which unlike Windows has no Unix domain sockets. */
    static void assumeUnixSockets() throws IOException {
        try {
            SocketChannel.open(StandardProtocolFamily.UNIX).close();
        } catch (UnsupportedOperationException e) {
            Assumptions.abort("this system has no Unix domain sockets");
        }
    }

    static HttpResponse<String> get(URI base, String path) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                    HttpRequest.newBuilder(base.resolve(path)).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
