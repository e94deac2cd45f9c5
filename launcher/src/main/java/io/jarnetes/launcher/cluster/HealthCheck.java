package io.jarnetes.launcher.cluster;

import io.jarnetes.base.Load;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.workers.Worker;
import io.jarnetes.pki.PkiDirectory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the health of all components of a running control plane in parallel. */
public final class HealthCheck {

    static final String NODES = "simulated nodes";

    private static final String NONE = "-";
    private static final String OK = "ok";
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    private final Duration limit = Load.stretch(ANSWER_LIMIT);
    private final UpOptions options;
    private final CommandLines lines;
    private final String identity;
    private final PkiDirectory pki;
    private final boolean elsewhere;

    private HealthCheck(Path dir, Remembered remembered) {
        this.options = remembered.lastStart();
        this.lines = CommandLines.ofLastStart(dir, remembered);
        this.identity = remembered.identity();
        this.pki = new PkiDirectory(lines.pki(), Clock.systemUTC(), new SecureRandom());
        this.elsewhere = remembered.process().elsewhere();
    }

    public static HealthCheck of(Path dir, Remembered remembered) {
        return new HealthCheck(dir, remembered);
    }

    public List<ComponentHealth> all() {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                ApiProbe api = ApiProbe.administrator(lines.apiserverUrl(), pki, limit)) {
            List<Supplier<ComponentHealth>> checks = new ArrayList<>();
            List<String> members = lines.etcdEndpoints();
            for (int i = 0; i < members.size(); i++) {
                String name = "etcd-" + (i + 1);
                String url = members.get(i);
                checks.add(() -> etcd(name, url));
            }
            checks.add(() -> apiserver(api));
            if (!options.components().apiOnly()) {
                checks.add(() ->
                        elected(api, "kube-controller-manager", options.controllerManagerPort()));
                checks.add(() -> elected(api, "kube-scheduler", options.schedulerPort()));
            }
            if (options.nodes() > 0) {
                checks.add(() -> nodes(api));
            }
            if (options.workers().enabled()) {
                checks.add(() -> workerSupport(api));
            }
            options.workers().all().forEach(worker -> checks.add(() -> worker(api, worker)));
            return checks.stream()
                    .map(check -> CompletableFuture.supplyAsync(check, threads))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
        }
    }

    /**
     * Why the members aren't one cluster; empty if they are.
     *
     * @param rows the result of {@link #all}, so that nobody waits for a silent member again
     */
    public Optional<String> conflict(List<ComponentHealth> rows) {
        return askMembers(
                name ->
                        rows.stream()
                                .anyMatch(row ->
                                        row.name().equals(name) && !row.version().equals(NONE)),
                members -> members.conflict(options.dataDir()));
    }

    /** The highest revision that a member reports; 0 if none answers. */
    public long revision() {
        return askMembers(_ -> true, MemberAgreement::highestRevision);
    }

    private <T> T askMembers(Predicate<String> which, Function<MemberAgreement, T> question) {
        Map<String, ApiProbe> probes = new TreeMap<>();
        try {
            for (int i = 0; i < options.members(); i++) {
                String name = "etcd-" + (i + 1);
                if (which.test(name)) {
                    probes.put(name, member(lines.etcdEndpoints().get(i)));
                }
            }
            return question.apply(new MemberAgreement(probes));
        } finally {
            probes.values().forEach(ApiProbe::close);
        }
    }

    private ApiProbe member(String url) {
        return ApiProbe.member(url, options.insecureEtcd() ? null : pki, limit);
    }

    private ComponentHealth etcd(String name, String url) {
        try (ApiProbe member = member(url)) {
            Optional<String> version = member.get("/version");
            if (version.isEmpty()) {
                return new ComponentHealth(name, false, member.noAnswer(), NONE, NONE, url);
            }
            boolean healthy = member.get("/health").isPresent();
            boolean leads =
                    member.get("/metrics")
                            .filter(text -> text.contains("\netcd_server_is_leader 1"))
                            .isPresent();
            return new ComponentHealth(
                    name,
                    healthy,
                    healthy ? OK : "no leader",
                    leads ? "yes" : "no",
                    json(version.get()).path("etcdserver").asString(NONE),
                    url);
        }
    }

    private ComponentHealth apiserver(ApiProbe api) {
        String version = version(api);
        boolean ready = api.isReady();
        String health = ready ? OK : version.equals(NONE) ? api.noAnswer() : "not ready";
        return new ComponentHealth(
                "kube-apiserver", ready, health, NONE, version, lines.apiserverUrl());
    }

    /** The health of a component that works only while it holds its lease. */
    private ComponentHealth elected(ApiProbe api, String name, int port) {
        if (elsewhere) {
            // Its port is on the loopback of another container, so only its lease can tell.
            return Readiness.leads(api, name, identity)
                    ? new ComponentHealth(name, true, "holds its lease", "yes", version(api), NONE)
                    : unknown(name, NONE);
        }
        String url = "https://127.0.0.1:" + port;
        try (ApiProbe component = ApiProbe.selfSigned(url, limit)) {
            boolean answers = component.get("/healthz").isPresent();
            Optional<String> lease = Readiness.lease(api, name);
            if (answers && lease.isEmpty() && !api.isReady()) {
                return unknown(name, url);
            }
            boolean leads =
                    Readiness.holds(lease, identity) || !options.components().holdsLease(name);
            String health = !answers ? component.noAnswer() : leads ? OK : "waits for its lease";
            // It comes from the same jar as the API server.
            String version = answers ? version(api) : NONE;
            return new ComponentHealth(
                    name, answers && leads, health, leads ? "yes" : "no", version, url);
        }
    }

    private ComponentHealth nodes(ApiProbe api) {
        Optional<String> list = api.get("/api/v1/nodes");
        if (list.isEmpty()) {
            return unknown(NODES, NONE);
        }
        int ready = 0;
        for (JsonNode node : json(list.get()).path("items")) {
            ready += NodeStatus.ready(node) ? 1 : 0;
        }
        return new ComponentHealth(
                NODES,
                ready >= options.nodes(),
                "%d of %d ready".formatted(ready, options.nodes()),
                NONE,
                ready > 0 ? version(api) : NONE,
                NONE);
    }

    private static ComponentHealth workerSupport(ApiProbe api) {
        boolean done = api.get(WorkerLines.LAST_OBJECT).isPresent();
        return new ComponentHealth(
                WorkerLines.SUPPORT, done, done ? OK : "not ready", NONE, version(api), NONE);
    }

    private static ComponentHealth worker(ApiProbe api, Worker worker) {
        JsonNode node = json(api.get("/api/v1/nodes/" + worker.name()).orElse("{}"));
        boolean ready = NodeStatus.ready(node) && NodeStatus.kubeletAnswers(api, worker.name());
        String health = ready ? OK : node.isEmpty() && api.answers() ? "not joined" : "not ready";
        String version = node.at("/status/nodeInfo/kubeletVersion").asString(NONE);
        return new ComponentHealth(worker.name(), ready, health, NONE, version, worker.host());
    }

    /** For a component of which only the API server could tell, as when etcd has no quorum. */
    private static ComponentHealth unknown(String name, String address) {
        return new ComponentHealth(name, false, "unknown", NONE, NONE, address);
    }

    private static String version(ApiProbe api) {
        return json(api.get("/version").orElse("{}")).path("gitVersion").asString(NONE);
    }

    private static JsonNode json(@Nullable String text) {
        try {
            return new JsonMapper().readTree(text);
        } catch (JacksonException e) {
            return new JsonMapper().createObjectNode();
        }
    }
}
