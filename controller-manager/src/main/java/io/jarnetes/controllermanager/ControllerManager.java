package io.jarnetes.controllermanager;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Watchdog;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.controllermanager.nodeipam.NodeIpam;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.ServiceAccountClients;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.component.ComponentFlags;
import io.jarnetes.kubeclient.component.LeaderElector;
import io.jarnetes.kubeclient.component.RunningComponent;
import io.jarnetes.kubeclient.component.ServingConfig;
import io.jarnetes.kubeclient.component.ServingEndpoint;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.pki.SelfSigned;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A running controller manager: it competes for the Lease, then runs the controllers until it is
 * closed or loses the Lease.
 */
public final class ControllerManager extends RunningComponent {

    private static final String NAME = "kube-controller-manager";
    private static final String USER_AGENT = NAME + "/" + ComponentFlags.VERSION + " (jarnetes)";

    private static final Duration FIRST_LIMIT = Duration.ofSeconds(2);

    private final ControllerManagerConfig config;
    private final Log log;
    private final Clock clock;
    private final Metrics metrics = new Metrics();
    private final ApiClient client;
    private final Informers informers;
    private final @Nullable ServiceAccountClients accounts;
    private final ControllerContext context;
    private final List<Controller> controllers = new ArrayList<>();

    private final @Nullable ServingEndpoint serving;
    private final EventRecorder elections;
    private final Tasks starts;
    private final Thread thread;
    private final Thread starter;

    private ControllerManager(
            ControllerManagerConfig config, ServerTime time, Clock monotonic, Log log)
            throws IOException {
        super(log, "Shutting down after a fatal error in a controller");
        this.config = config;
        this.clock = time.clock();
        this.log = log;
        this.client = ApiClient.connect(config.kubeconfig(), USER_AGENT, metrics);
        this.informers = new Informers(client, log, supervisor);
        this.accounts = config.useServiceAccountCredentials() ? accounts(time) : null;
        Function<String, ApiClient> clients =
                accounts == null
                        ? account -> client.withUserAgent(USER_AGENT + "/" + account)
                        : accounts::of;
        this.context =
                new ControllerContext(
                        clients,
                        client,
                        informers,
                        config.settings(),
                        time,
                        monotonic,
                        metrics,
                        log,
                        supervisor);
        ServingConfig server = config.serving();
        try {
            this.serving =
                    server == null
                            ? null
                            : ServingEndpoint.start(
                                    server, SelfSigned::entry, client, this::healthy, metrics, log);
        } catch (IOException | RuntimeException e) {
            closeClients();
            throw e;
        }
        this.starts = Tasks.of(NAME, supervisor);
        this.elections = elections(config.leaderElection());
        this.thread = supervisor.thread(NAME + "-election", this::run);
        this.starter = starts.thread(this::lead);
    }

    private ServiceAccountClients accounts(ServerTime time) throws IOException {
        ApiClient connection =
                ApiClient.connect(config.kubeconfig().anonymous(), USER_AGENT, metrics);
        return new ServiceAccountClients(client, connection, USER_AGENT, time, log);
    }

    /**
     * Starts a manager and returns at once.
     *
     * @throws IOException if credentials, address ranges or the serving address can't be used
     */
    public static ControllerManager start(ControllerManagerConfig config, ServerTime time, Log log)
            throws IOException {
        return start(config, time, Watchdog.clock(), log);
    }

    /**
     * @param monotonic measures how long a node has been silent or gone
     */
    public static ControllerManager start(
            ControllerManagerConfig config, ServerTime time, Clock monotonic, Log log)
            throws IOException {
        checkRanges(config);
        ControllerManager manager = new ControllerManager(config, time, monotonic, log);
        manager.thread.start();
        return manager;
    }

    private void run() {
        try {
            LeaderElector.Settings election = config.leaderElection();
            if (election == null) {
                starter.start();
                return;
            }
            LeaderElector elector = new LeaderElector(client, election, clock, log);
            elector.acquire();
            // On a slow machine, starting the controllers takes longer than the lease lasts.
            starter.start();
            elector.announce(elections);
            elector.renew();
            leaseLost("leaderelection lost");
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void lead() {
        start(Catalog.Entry::early);
        if (accounts != null && !closed) {
            Informer known = informers.of(Resource.SERVICE_ACCOUNTS);
            context.afterFirstRound(() -> makeAccounts(accounts, known));
        }
        // No task waits for the head start, so the manager can come to rest during it.
        var _ =
                config.headStart()
                        .thenRun(() -> starts.start(() -> start(entry -> !entry.early())));
    }

    private EventRecorder elections(LeaderElector.@Nullable Settings election) {
        String identity = election == null ? "" : election.identity();
        return new EventRecorder(
                client, EventRecorder.Style.CORE, NAME, identity, clock, log, supervisor);
    }

    private static boolean enabled(Catalog.Entry entry, ControllerManagerConfig config) {
        boolean switchedOn =
                switch (entry.alias()) {
                    case "garbagecollector" -> config.settings().get(Tunable.GARBAGE_COLLECTOR);
                    case "nodeipam" -> config.settings().get(Tunable.ALLOCATE_NODE_CIDRS);
                    default -> true;
                };
        return switchedOn && Catalog.enabled(entry, config.controllers());
    }

    /** Controllers start only after the election, which would be late for an error in flags. */
    private static void checkRanges(ControllerManagerConfig config) throws IOException {
        try {
            if (Catalog.entries().stream()
                    .anyMatch(
                            entry -> entry.alias().equals("nodeipam") && enabled(entry, config))) {
                NodeIpam.check(config.settings());
            }
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private void start(Predicate<Catalog.Entry> which) {
        try {
            startEach(which);
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void startEach(Predicate<Catalog.Entry> which) throws InterruptedException {
        for (Catalog.Entry entry : Catalog.entries()) {
            if (which.test(entry) && enabled(entry, config)) {
                synchronized (controllers) {
                    if (closed) {
                        return;
                    }
                    controllers.add(context.start(entry.starter()));
                }
                log.info("Started controller", "controller", entry.name());
                if (entry.first()) {
                    awaitDefaultAccount();
                }
                Thread.sleep(config.settings().get(Tunable.START_INTERVAL));
            }
        }
    }

    /**
     * Waits, for a limited time, for the first ServiceAccount. Pods can't be created in a namespace
     * without one, so the other controllers have nothing to do yet and would only take CPU time
     * from the start.
     */
    private void awaitDefaultAccount() throws InterruptedException {
        CountDownLatch there = new CountDownLatch(1);
        informers
                .of(Resource.SERVICE_ACCOUNTS)
                .handle(
                        Informer.Handler.of(account -> {
                            if (account.key().equals("default/default")) {
                                there.countDown();
                            }
                        }));
        there.await(FIRST_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** As upstream, creates all accounts, even those whose controllers have nothing to do yet. */
    private void makeAccounts(ServiceAccountClients all, Informer known) {
        for (String account : Catalog.accounts()) {
            if (known.get(ServiceAccountClients.NAMESPACE, account).isEmpty()) {
                starts.start(() -> makeAccount(all, account));
            }
        }
    }

    private void makeAccount(ServiceAccountClients all, String account) {
        try {
            all.create(account);
        } catch (ApiException e) {
            log.warn(
                    "Can't create a controller's service account",
                    "account",
                    account,
                    "err",
                    e.getMessage());
        } catch (StoppedException e) {
            // The next start creates it.
        }
    }

    /**
     * Ends everything at once. The Lease isn't released, so a restart with the same identity
     * continues it.
     */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        starter.interrupt();
        synchronized (controllers) {
            controllers.forEach(Controller::close);
        }
        elections.close();
        context.close();
        informers.close();
        if (serving != null) {
            serving.close();
        }
        closeClients();
    }

    private void closeClients() {
        if (accounts != null) {
            accounts.close();
        }
        client.close();
    }
}
