package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.text.flags.FlagSyntax;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** {@code etcd gateway start}. */
final class GatewayCommand implements ProxyProgram.Command {
    private final Flags flags = new Flags(FlagSyntax.PFLAG);
    private final Flag<String> listen =
            flags.string("listen-addr", "127.0.0.1:23790", "Address that clients connect to.");
    private final Flag<Duration> retryDelay =
            flags.duration(
                    "retry-delay",
                    Duration.ofMinutes(1),
                    "Time until a member that refused a connection is tried again.");
    private final Flag<String> authority =
            flags.string(
                    "trusted-ca-file",
                    "",
                    "Certificate authority of the members that --discovery-srv finds (PEM).");
    private final Discovery discovery = new Discovery(flags, authority);

    @Override
    public Flags flags() {
        return flags;
    }

    @Override
    public int run(Invocation invocation, Log log) throws IOException {
        List<Backend> backends = discovery.backends(log);
        Backend own;
        try {
            own = Backend.of(listen.get());
        } catch (IllegalArgumentException e) {
            throw new BootException("failed to validate listen address: " + listen.get(), e);
        }
        refuseLoop(own, backends);
        if (backends.isEmpty()) {
            throw new BootException("no endpoints found");
        }
        try (ServerSocket listener = new ServerSocket()) {
            listener.setReuseAddress(true);
            listener.bind(
                    own.host().isEmpty()
                            ? new InetSocketAddress(own.port())
                            : new InetSocketAddress(own.host(), own.port()));
            Duration delay =
                    retryDelay.get().isPositive() ? retryDelay.get() : Duration.ofMinutes(5);
            try (TcpGateway gateway =
                    new TcpGateway(listener, backends, delay, TcpGateway.MAX_CONNECTIONS, log)) {
                gateway.start();
                ProxyProgram.ready(invocation, log);
                invocation.stop().join();
            }
        }
        return 0;
    }

    /**
     * Refuses the gateway's own address as a backend, because it would forward each connection to
     * itself for ever.
     */
    private void refuseLoop(Backend own, List<Backend> backends) {
        List<InetAddress> here = addresses(own, "failed to resolve listen host: ");
        for (Backend backend : backends) {
            List<InetAddress> there = addresses(backend, "failed to resolve endpoint host: ");
            if (backend.port() == own.port() && !Collections.disjoint(here, there)) {
                throw new BootException(
                        "SRV or endpoint ("
                                + backend.address()
                                + ") should not resolve to the gateway listen addr ("
                                + listen.get()
                                + ")");
            }
        }
    }

    private static List<InetAddress> addresses(Backend of, String otherwise) {
        try {
            return Arrays.asList(InetAddress.getAllByName(of.host()));
        } catch (UnknownHostException e) {
            throw new BootException(otherwise + of.host(), e);
        }
    }
}
