package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.flags.IgnoredFlags;
import io.jarnetes.base.flags.MissingFlags;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.client.grpc.DialOptions;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.grpc.GrpcLimits;
import io.jarnetes.etcd.server.grpc.PortTls;
import io.jarnetes.etcd.server.http.HttpListener;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.text.flags.FlagSyntax;
import io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code etcd grpc-proxy start}. */
final class GrpcProxyCommand implements ProxyProgram.Command {
    private static final int LOOP_THREADS = 2;

    /** The largest request that Go's gRPC reads by default. */
    private static final int GO_MAX_RECEIVE_BYTES = 4 << 20;

    private static final String OWN = "127.0.0.1:23790";

    private final Flags flags = new Flags(FlagSyntax.PFLAG);
    private final Flag<String> listen =
            flags.string("listen-addr", OWN, "Address that clients connect to.");
    private final Flag<String> metricsListen =
            flags.string("metrics-addr", "", "Additional URL for /metrics and /health.");
    private final ProxyTls tls = new ProxyTls(flags);
    private final Discovery discovery = new Discovery(flags, tls.membersCa());
    private final Flag<Duration> ping =
            flags.duration(
                    "dial-keepalive-time",
                    Duration.ZERO,
                    "Time between keep-alive pings to members; 0 for none.");
    private final Flag<Duration> pingTimeout =
            flags.duration(
                    "dial-keepalive-timeout",
                    Duration.ofSeconds(20),
                    "Switch to another member if a ping isn't answered within this time.");
    private final Flag<Boolean> pingIdle =
            flags.bool("permit-without-stream", false, "Ping members even if there are no calls.");
    private final Flag<String> advertised =
            flags.string(
                    "advertise-client-url",
                    OWN,
                    "URL that clients get when they ask for the members; empty for the members'"
                            + " own.");
    private final Flag<String> prefix =
            flags.string(
                    "resolver-prefix",
                    "",
                    "Prefix of the keys under which proxies register themselves.");
    private final Flag<Integer> ttl =
            flags.integer("resolver-ttl", 0, "Seconds until the key of a stopped proxy expires.");
    private final Flag<String> namespace =
            flags.string("namespace", "", "Prefix that is added to all keys of clients.");
    private final Flag<Integer> maxSend =
            flags.integer("max-send-bytes", 1536 * 1024, "Largest request to members, in bytes.");
    private final Flag<Integer> maxReceive =
            flags.integer(
                    "max-recv-bytes",
                    Integer.MAX_VALUE,
                    "Largest response from members, in bytes.");
    private final Flag<Duration> minPing =
            flags.duration(
                    "grpc-keepalive-min-time",
                    Duration.ofSeconds(5),
                    "Clients that ping more often are disconnected.");
    private final Flag<Duration> keepAlive =
            flags.duration(
                    "grpc-keepalive-interval",
                    Duration.ofHours(2),
                    "Ping a client that has been silent for this long.");
    private final Flag<Duration> keepAliveTimeout =
            flags.duration(
                    "grpc-keepalive-timeout",
                    Duration.ofSeconds(20),
                    "Disconnect a client that doesn't answer a ping within this time.");
    private final Flag<Long> maxStreams =
            flags.unsigned(
                    "max-concurrent-streams",
                    0xffff_ffffL,
                    "Maximum number of concurrent calls on a connection.");
    private final Flag<Boolean> debug = flags.bool("debug", false, "Log at level debug.");
    private final Flag<Boolean> ordering =
            flags.bool(
                    "experimental-serializable-ordering",
                    false,
                    "Never answer a serializable read with an older revision than before.");
    private final Flag<String> leasing =
            flags.string("experimental-leasing-prefix", "", "Not supported yet.");

    private final MissingFlags missing = new MissingFlags(flags);

    GrpcProxyCommand() {
        missing.declare("endpoints-auto-sync-interval=0s", "only the given endpoints are called");
        missing.declare("experimental-enable-grpc-logging=false", "calls aren't logged");
        flags.bool("enable-pprof", false, "Accepted, without effect: use the JVM's tools.");
    }

    @Override
    public Flags flags() {
        return flags;
    }

    private void check() {
        if (!missing.errors().isEmpty()) {
            throw new BootException(String.join(", ", missing.errors()));
        }
        if (!prefix.get().isEmpty() && ttl.get() < 1) {
            throw new BootException("invalid resolver-ttl " + ttl.get());
        }
        if (prefix.get().isEmpty() && ttl.get() > 0) {
            throw new BootException("invalid resolver-prefix \"\"");
        }
        if (!prefix.get().isEmpty() && advertised.get().isEmpty()) {
            throw new BootException("invalid advertise-client-url \"\"");
        }
        if (!leasing.get().isEmpty()) {
            throw new BootException(
                    "--" + leasing.name() + " is not supported yet by Jarnetes: leave it out");
        }
    }

    @Override
    public int run(Invocation invocation, Log quiet) throws Exception {
        check();
        Log log =
                debug.get()
                        ? new ZapLog(invocation.err(), Log.Level.DEBUG, "etcdmain/grpc-proxy.go:1")
                        : quiet;
        List<Backend> backends = discovery.backends(log);
        if (backends.isEmpty()) {
            throw new BootException("etcdclient: no available endpoints");
        }
        tls.warnIfInsecure(log);
        invocation.warn(log, IgnoredFlags.warnings(flags, List.of("enable-pprof")));
        Backend own = Backend.of(listen.get());
        Supplier<SslContext> served = tls.served(own);
        boolean secure = tls.isForMembers() || backends.stream().anyMatch(Backend::secure);
        SslContext dialled = secure ? tls.dialled("h2") : null;
        try (EtcdRuntime runtime = EtcdRuntime.create(LOOP_THREADS);
                Members members = members(backends, dialled, runtime, log)) {
            ProxyMetrics metrics = new ProxyMetrics();
            Namespace keys = new Namespace(namespace.get());
            ProxySite site =
                    new ProxySite(
                            members,
                            new PeerHttpClient(
                                    runtime.peerLoops(), () -> secure ? tls.dialled() : null),
                            URI.create(
                                    (secure ? "https://" : "http://")
                                            + backends.getFirst().address()),
                            metrics);
            try (Registration registration = registration(members, runtime, keys, log);
                    GrpcProxy proxy =
                            new GrpcProxy(
                                    members,
                                    runtime,
                                    keys,
                                    ordering(members, backends.size(), invocation, log),
                                    metrics,
                                    advertised.get(),
                                    registration,
                                    new GrpcProxy.Port(address(own), served, limits()),
                                    site,
                                    log);
                    HttpListener more = metrics(runtime, served, site, log)) {
                log.info(
                        "started gRPC proxy",
                        "address",
                        own.host() + ":" + proxy.port(),
                        "metrics",
                        more == null ? "" : metricsListen.get());
                log.info("listening for gRPC proxy client requests", "address", listen.get());
                ProxyProgram.ready(invocation, log);
                invocation.stop().join();
            }
        }
        return 0;
    }

    private Members members(
            List<Backend> backends, @Nullable SslContext dialled, EtcdRuntime runtime, Log log) {
        int maxReceiveBytes = maxReceive.get() > 0 ? maxReceive.get() : Integer.MAX_VALUE;
        DialOptions options =
                new DialOptions(
                        dialled,
                        maxReceiveBytes,
                        Members.ping(ping.get()),
                        pingTimeout.get(),
                        pingIdle.get());
        return new Members(backends, options, runtime.loops(), new Forwarding(maxSend.get(), log));
    }

    private Ordering ordering(Members members, int count, Invocation invocation, Log log) {
        Ordering kept = new Ordering(ordering.get() ? count : 0);
        if (ordering.get()) {
            kept.recover(members, invocation.stop(), log);
        }
        return kept;
    }

    private GrpcLimits limits() {
        int maxCalls = (int) Math.min(Integer.MAX_VALUE, maxStreams.get());
        return new GrpcLimits(
                        Math.max(maxSend.get(), GO_MAX_RECEIVE_BYTES), maxCalls, minPing.get())
                .withKeepAlive(keepAlive.get(), keepAliveTimeout.get());
    }

    private static InetSocketAddress address(Backend own) {
        return own.host().isEmpty()
                ? new InetSocketAddress(own.port())
                : new InetSocketAddress(own.host(), own.port());
    }

    private @Nullable Registration registration(
            Members members, EtcdRuntime runtime, Namespace keys, Log log) {
        if (prefix.get().isEmpty()) {
            return null;
        }
        Registration registration =
                new Registration(
                        members,
                        runtime.loops(),
                        keys,
                        prefix.get(),
                        advertised.get(),
                        ttl.get(),
                        log);
        registration.start();
        return registration;
    }

    private @Nullable HttpListener metrics(
            EtcdRuntime runtime, @Nullable Supplier<SslContext> served, ProxySite site, Log log)
            throws java.io.IOException {
        String url = metricsListen.get();
        if (url.isEmpty()) {
            return null;
        }
        if (url.startsWith("https:") && served == null) {
            throw new BootException("--metrics-addr " + url + " needs --cert-file and --key-file");
        }
        return new HttpListener(
                runtime,
                address(Backend.of(url)),
                url.startsWith("https:") ? PortTls.required(served) : null,
                site,
                false,
                log);
    }
}
