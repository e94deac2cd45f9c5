package io.jarnetes.apiserver.server;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import io.jarnetes.apiserver.server.admission.webhooks.SimulatedWebhooks;
import io.jarnetes.apiserver.server.admission.webhooks.Webhooks;
import io.jarnetes.apiserver.server.aggregation.Aggregation;
import io.jarnetes.apiserver.server.aggregation.FrontProxy;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.bootstrap.Bootstrap;
import io.jarnetes.apiserver.server.bootstrap.Hooks;
import io.jarnetes.apiserver.server.bootstrap.Signal;
import io.jarnetes.apiserver.server.customresources.CustomResources;
import io.jarnetes.apiserver.server.discovery.OtherServers;
import io.jarnetes.apiserver.server.endpoints.Patcher;
import io.jarnetes.apiserver.server.endpoints.SchemaPatcher;
import io.jarnetes.apiserver.server.endpoints.WatchHandler;
import io.jarnetes.apiserver.server.endpoints.encoding.PrinterTables;
import io.jarnetes.apiserver.server.endpoints.encoding.TablePrinter;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.apiserver.server.http.HttpServer;
import io.jarnetes.apiserver.server.http.Loops;
import io.jarnetes.apiserver.server.http.RequestFilters;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.openapi.OpenApiDocuments;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.printers.Tables;
import io.jarnetes.apiserver.server.reviews.ServiceRoutes;
import io.jarnetes.apiserver.server.routes.NonResourcePaths;
import io.jarnetes.apiserver.server.routes.PublicAddress;
import io.jarnetes.base.KubernetesBuild;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.ProcessMetrics;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import io.jarnetes.os.Platform;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.InstantSource;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/** The listening socket, the handlers of requests, and the first objects of a new cluster. */
@Module
interface ServingModule {

    int LOOP_THREADS = 2;

    @Provides
    @Singleton
    static Loops loops(Supervisor supervisor, Closer closer) {
        Loops loops = Loops.create(LOOP_THREADS);
        loops.onCrash(
                supervisor.vital(() -> {
                    throw new IllegalStateException("a network thread has ended unexpectedly");
                }));
        return closer.add(
                loops,
                each ->
                        each.group()
                                .shutdownGracefully(0, 1, TimeUnit.SECONDS)
                                .awaitUninterruptibly(2, TimeUnit.SECONDS));
    }

    /** Runs each request on a virtual thread. */
    @Provides
    @Singleton
    static ExecutorService executor(Closer closer) {
        return closer.add(
                Executors.newVirtualThreadPerTaskExecutor(), ExecutorService::shutdownNow);
    }

    @Provides
    @Singleton
    static HttpServer httpServer(
            ApiServerConfig config,
            ServingCertificate certificate,
            Loops loops,
            ExecutorService executor) {
        return new HttpServer(
                new HttpServer.Options(
                        config.serving().protocols().maxStreams(),
                        config.serving().sharedPort(),
                        certificate.isNamed(),
                        config.serving().plainLoopback()),
                certificate::context,
                loops,
                executor);
    }

    /** Only known once the server listens, because the system chooses the port for port 0. */
    @Provides
    static PublicAddress address(AdvertiseAddress advertise, HttpServer server) {
        return new PublicAddress(advertise.host(), server.address().getPort());
    }

    @Provides
    static RequestFilters.Settings requests(ApiServerConfig config) {
        ApiServerConfig.Requests requests = config.requests();
        return new RequestFilters.Settings(
                requests.maxInFlight(),
                requests.maxMutatingInFlight(),
                requests.timeout(),
                requests.goawayChance(),
                requests.strictTransport(),
                requests.corsOrigins());
    }

    @Provides
    static FrontProxy proxy(ApiServerConfig config, AccessFiles files) {
        return new FrontProxy(
                files.proxy(),
                config.authentication().frontProxy(),
                config.authentication().redirects());
    }

    @Provides
    static Forwarding forwarding(FrontProxy proxy) {
        return proxy.forwarding();
    }

    /** Serves resources, and forwards requests for those of aggregated servers. */
    @Provides
    static ApiHandler resources(@Named("local") ApiHandler own, Aggregation others) {
        return others.before(own);
    }

    /** Serves all other paths in the same way. */
    @Provides
    static PathMux paths(
            NonResourcePaths own, Aggregation others, Webhooks webhooks, ServiceRoutes routes) {
        own.addReport(WebhookSkip.REPORT_PATH, new SimulatedWebhooks(webhooks, routes)::report);
        return own.mux().before(others::before);
    }

    @Provides
    static ToIntFunction<Attributes> objects(ObjectCounts counts) {
        return counts::of;
    }

    @Provides
    static WatchHandler watches(ApiServerConfig config, RandomGenerator random, Log log) {
        return new WatchHandler(random, config.requests().minWatchTimeout(), log);
    }

    @Provides
    static TablePrinter tables(CustomResources customs, Tables tables, InstantSource clock) {
        return customs.tables(new PrinterTables(tables, clock), tables);
    }

    @Binds
    OtherServers others(Aggregation aggregation);

    @Binds
    OpenApiDocuments openApi(CustomResources customs);

    @Binds
    Patcher patcher(SchemaPatcher patcher);

    @Binds
    InstantSource instants(Clock clock);

    @Provides
    @Singleton
    static Metrics metrics() {
        Metrics metrics = new Metrics();
        ProcessMetrics.register(metrics);
        KubernetesBuild.register(metrics);
        return metrics;
    }

    @Provides
    @Singleton
    static Hooks hooks(AccessFiles files) {
        return new Hooks(files.authorizes("RBAC"));
    }

    @Provides
    static Bootstrap.Settings bootstrap(
            ApiServerConfig config, AccessFiles files, PublicAddress address, Signal flowChanges) {
        ApiServerConfig.Network network = config.network();

        return new Bootstrap.Settings(
                files.authorizes("RBAC"),
                address.host(),
                address.port(),
                network.publishEndpoints(),
                network.serviceRanges(),
                network.kubernetesNodePort(),
                Platform.current().hostName(),
                () -> files.published(config.authentication().frontProxy()),
                flowChanges);
    }
}
