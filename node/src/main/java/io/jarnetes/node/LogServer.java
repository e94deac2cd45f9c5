package io.jarnetes.node;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.net.dial.DialRules;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoUrl;
import io.jarnetes.text.pem.TlsException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A kubelet's {@code /containerLogs}, on one port for all nodes of this process. TLS is set up only
 * when the first client comes, so it costs the start nothing.
 */
final class LogServer implements AutoCloseable {

    private static final Pattern PATH = Pattern.compile("/containerLogs/([^/]+)/([^/]+)/([^/]+)");

    private static final Duration START = Duration.ofSeconds(5);

    private final Queue<NodeLogs> nodes = new ConcurrentLinkedQueue<>();
    private final KubeConfig kubeconfig;
    private final Clock clock;
    private final WebServer server;
    private final InetSocketAddress address;

    /** Used only on the server's event loop. */
    private @Nullable Supplier<SslContext> contexts;

    /**
     * @param kubeconfig its client certificate is served, and its authority verifies the clients
     */
    LogServer(InetSocketAddress bind, KubeConfig kubeconfig, Clock clock, Log log)
            throws IOException {
        this.kubeconfig = kubeconfig;
        this.clock = clock;
        try {
            server = new WebServer(bind, this::tls, Thread::startVirtualThread, this::handle, log);
        } catch (IOException e) {
            throw new IOException("listen tcp " + DialRules.text(bind) + ": " + e.getMessage(), e);
        }
        address = new InetSocketAddress(bind.getAddress(), server.port());
    }

    InetSocketAddress address() {
        return address;
    }

    void add(NodeLogs node) {
        nodes.add(node);
    }

    private SslContext tls() {
        try {
            if (contexts == null) {
                contexts = kubeconfig.credentials().tls(LogServer::context);
            }
            return contexts.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SslContext context(
            Tls.@Nullable Identity identity, @Nullable List<X509Certificate> authorities) {
        if (identity == null || authorities == null || authorities.isEmpty()) {
            throw new TlsException(
                    "to serve logs, the first kubeconfig needs a client certificate and a certificate authority");
        }
        return Tls.server(identity, authorities, ClientAuth.OPTIONAL, "http/1.1");
    }

    private void handle(WebRequest request, ResponseWriter response) {
        X509Certificate user = request.certificates().stream().findFirst().orElse(null);
        Matcher path = PATH.matcher(request.path());
        if (!request.method().equals("GET") || !path.matches()) {
            refuse(response, 501, "simulated nodes run no containers, and serve only logs");
        } else if (user == null) {
            refuse(response, 401, "Unauthorized");
        } else {
            try {
                LogOptions options =
                        LogOptions.of(
                                GoUrl.parseRequestUri(request.target()).query(), clock.instant());
                serve(user, path, options, response);
            } catch (IllegalArgumentException e) {
                refuse(response, 400, String.valueOf(e.getMessage()));
            } catch (ApiException e) {
                refuse(response, 500, "Authorization error: " + e.getMessage());
            }
        }
    }

    private void serve(
            X509Certificate user, Matcher path, LogOptions options, ResponseWriter response) {
        String namespace = path.group(1);
        String name = path.group(2);
        // Even for an unknown Pod a node is asked, so that strangers don't learn which Pods exist.
        NodeLogs node =
                owner(namespace, name)
                        .or(() -> ownerAfterStart(namespace, name))
                        .orElseGet(nodes::element);
        if (!node.allows(user)) {
            refuse(
                    response,
                    403,
                    "Forbidden (user=%s, verb=get, resource=nodes, subresource(s)=[proxy])"
                            .formatted(Subjects.commonName(user)));
            return;
        }
        node.pod(namespace, name)
                .ifPresentOrElse(
                        pod -> node.send(pod, path.group(3), options, response),
                        () -> refuse(response, 404, "pod " + GoQuote.of(name) + " does not exist"));
    }

    private Optional<NodeLogs> owner(String namespace, String name) {
        return nodes.stream().filter(each -> each.pod(namespace, name).isPresent()).findFirst();
    }

    /** A node announces its port before it has listed its Pods. */
    private Optional<NodeLogs> ownerAfterStart(String namespace, String name) {
        long endNanos = System.nanoTime() + START.toNanos();
        nodes.forEach(each -> each.awaitPods(endNanos));
        return owner(namespace, name);
    }

    private static void refuse(ResponseWriter response, int status, String why) {
        response.sendText(status, ResponseWriter.PLAIN_TEXT, why);
    }

    @Override
    public void close() {
        server.close();
    }
}
