package io.jarnetes.apiserver.server.readonly;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.BearerAuthenticator;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.PrivilegedGroups;
import io.jarnetes.apiserver.server.authorization.ReviewStores;
import io.jarnetes.apiserver.server.authorization.UnionAuthorizer;
import io.jarnetes.apiserver.server.endpoints.ResourceHandler;
import io.jarnetes.apiserver.server.endpoints.SchemaPatcher;
import io.jarnetes.apiserver.server.endpoints.WatchHandler;
import io.jarnetes.apiserver.server.endpoints.encoding.PrinterTables;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.health.HealthCheck;
import io.jarnetes.apiserver.server.health.HealthHandler;
import io.jarnetes.apiserver.server.http.Deadlines;
import io.jarnetes.apiserver.server.http.HttpServer;
import io.jarnetes.apiserver.server.http.Loops;
import io.jarnetes.apiserver.server.http.RequestFilters;
import io.jarnetes.apiserver.server.http.RequestMetrics;
import io.jarnetes.apiserver.server.http.answers.Documents;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.http.answers.StatusEncoder;
import io.jarnetes.apiserver.server.printers.Tables;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.apiserver.server.routes.NonResourcePaths;
import io.jarnetes.apiserver.server.routes.PublicAddress;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.trace.RequestListener;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.tls.Tls;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A listening server. It can start while its data is still being opened; requests then wait. */
public final class ReadOnlyServer implements AutoCloseable {
    /** The one user. It may impersonate the cluster's own users. */
    public static final String USER = "admin";

    /** Without a cache, a list of a gigabyte takes longer than upstream's minute. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(30);

    private final Clock clock = Clock.systemUTC();
    private final Loops loops = Loops.create(1);
    private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
    private final byte[] token;
    private final Log log;
    private final Deadlines deadlines;
    private final HttpServer http;

    /**
     * @param token the bearer token of {@link #USER}
     * @throws IOException if the port is taken
     */
    public ReadOnlyServer(InetSocketAddress address, Tls.Identity identity, String token, Log log)
            throws IOException {
        this.token = token.getBytes(UTF_8);
        this.log = log;
        SslContext tls = Tls.server(identity, List.of(), ClientAuth.NONE, "h2", "http/1.1");
        deadlines = new Deadlines(new Supervisor(log, _ -> {}));
        http = new HttpServer(HttpServer.Options.DEFAULT, _ -> tls, loops, requests);
        try {
            http.listen(address);
        } catch (IOException e) {
            stopThreads();
            throw e;
        }
        deadlines.start();
    }

    public InetSocketAddress address() {
        return http.address();
    }

    /**
     * Begins to answer.
     *
     * @param warnings receives a sentence for each sort of object that can't be shown in full: now,
     *     and again whenever a request finds more of them
     */
    public void serve(FrozenKeys keys, StoredValues values, Consumer<String> warnings) {
        Problems problems = new Problems();
        FrozenResources resources =
                new FrozenResources(
                        keys,
                        values,
                        (found, last) -> {
                            found.addTo(problems);
                            if (last) {
                                problems.takeNew().forEach(warnings);
                            }
                        });
        new Survey(keys, resources, values, problems).run();
        problems.takeNew().forEach(warnings);
        Authorizer authorizer =
                new UnionAuthorizer(
                        List.of(new PrivilegedGroups(), new StoredAuthorizer(resources.registry)));
        Metrics metrics = new Metrics();
        http.serve(
                new RequestFilters(
                        new BearerAuthenticator(List.of(this::authenticate)),
                        authorizer,
                        handler(resources, authorizer, keys.revision()),
                        paths(resources),
                        null,
                        _ -> 0,
                        new StatusEncoder(resources.codec),
                        new RequestFilters.Settings(0, 0, REQUEST_TIMEOUT, 0, "", List.of()),
                        deadlines,
                        null,
                        metrics,
                        new RequestMetrics(metrics, resources),
                        clock,
                        _ -> RequestListener.NONE,
                        log));
    }

    private Optional<Authentication> authenticate(String given, List<String> audiences) {
        UserInfo user = new UserInfo(USER, List.of(UserInfo.GROUP_MASTERS)).authenticated();
        return MessageDigest.isEqual(token, given.getBytes(UTF_8))
                ? Optional.of(new Authentication(user))
                : Optional.empty();
    }

    private ApiHandler handler(FrozenResources resources, Authorizer authorizer, long revision) {
        ReviewStores.register(resources.registry, authorizer, store -> store);
        TokenAuthenticator nobody = (_, _) -> Optional.empty();
        io.jarnetes.apiserver.server.authentication.tokens.ReviewStores.register(
                resources.registry, nobody, List.of(), clock, store -> store);
        Tables tables = new Tables(resources.schema);
        ResourceHandler handler =
                new ResourceHandler(
                        resources,
                        resources.registry,
                        resources.codec,
                        resources.converter,
                        resources.customs.tables(new PrinterTables(tables, clock), tables, clock),
                        new SchemaPatcher(resources.schema),
                        new ServerSideApply(
                                new BuiltInKinds(resources.schema, resources.codec),
                                resources.codec),
                        AdmissionChain.empty(),
                        authorizer,
                        new WatchHandler(new Random(), Duration.ZERO, log),
                        null,
                        clock);
        return (request, response) -> {
            if (isWrite(request)) {
                String why =
                        "this API is read-only: it shows what etcd had stored at revision %d, and can't %s anything"
                                .formatted(revision, request.info().verb());
                throw new ApiException(new ApiStatus(405, "MethodNotAllowed", why, null));
            }
            handler.handle(request, response);
        };
    }

    /** Reviews store nothing, and requests for a node or a Pod get an error of their own. */
    private static boolean isWrite(ApiRequest request) {
        RequestInfo info = request.info();
        return !request.method().equals("GET")
                && !info.longRunning()
                && !info.apiGroup().equals("authorization.k8s.io")
                && !info.resource().equals("selfsubjectreviews");
    }

    private PathMux paths(FrozenResources resources) {
        PathMux mux =
                NonResourcePaths.documents(
                        resources.builtIn,
                        resources,
                        resources.customs,
                        new PublicAddress(address().getAddress(), address().getPort()),
                        new Documents(resources.codec));
        for (String name : List.of("healthz", "livez", "readyz")) {
            mux.handle(
                    "/" + name, new HealthHandler(name, List.of(HealthCheck.passing("ping")), log));
        }
        return mux;
    }

    @Override
    public void close() {
        http.close();
        stopThreads();
    }

    private void stopThreads() {
        deadlines.close();
        requests.shutdownNow();
        loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
