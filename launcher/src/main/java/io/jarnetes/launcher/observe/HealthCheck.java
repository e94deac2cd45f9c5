package io.jarnetes.launcher.observe;

import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.WorkerLines;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.workers.Worker;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Checks the health of all components of a running control plane in parallel. */
public final class HealthCheck {

    public static final String NODES = "simulated nodes";
    public static final String UNKNOWN = "unknown";

    static final String OK = "ok";

    private static final String NONE = "-";
    private static final String VERSION = "/version";

    /** These polls take a little longer than the two seconds between renewals of a Lease. */
    private static final int LEASE_POLLS = 10;

    private static final long LEASE_PAUSE_NANOS = 250_000_000;

    private final Path dir;
    private final Remembered remembered;

    private HealthCheck(Path dir, Remembered remembered) {
        this.dir = dir;
        this.remembered = remembered;
    }

    public static HealthCheck of(Path dir, Remembered remembered) {
        return new HealthCheck(dir, remembered);
    }

    public List<ComponentHealth> all() {
        try (Survey survey = new Survey(dir, remembered)) {
            return rows(survey);
        }
    }

    /** The highest revision that a member reports; 0 if none answers. */
    public long revision() {
        try (Survey survey = new Survey(dir, remembered)) {
            return survey.members().stream().mapToLong(MemberAnswers::revision).max().orElse(0);
        }
    }

    public static List<ComponentHealth> rows(Survey survey) {
        UpOptions options = survey.options();
        survey.prefetch(List.of(VERSION, ApiProbe.READY, Survey.NODES));
        List<CompletableFuture<ComponentHealth>> elected = new ArrayList<>();
        if (!options.components().apiOnly()) {
            for (String name : LeaderLease.COMPONENTS) {
                elected.add(Survey.aside(() -> elected(survey, name)));
            }
        }
        List<CompletableFuture<ComponentHealth>> workers = new ArrayList<>();
        if (options.workers().enabled()) {
            workers.add(Survey.aside(() -> workerSupport(survey)));
            for (Worker worker : options.workers().all()) {
                workers.add(Survey.aside(() -> worker(survey, worker)));
            }
        }
        List<ComponentHealth> rows = new ArrayList<>();
        for (MemberAnswers member : survey.members()) {
            rows.add(member.row());
        }
        rows.add(apiserver(survey));
        rows.addAll(Survey.results(elected));
        if (options.nodes() > 0) {
            rows.add(nodes(survey));
        }
        rows.addAll(Survey.results(workers));
        return rows;
    }

    private static ComponentHealth apiserver(Survey survey) {
        boolean ready = survey.get(ApiProbe.READY).ok();
        String health =
                ready
                        ? OK
                        : switch (survey.get(VERSION).code()) {
                            case 0 -> survey.api().map(ApiProbe::noAnswer).orElse(UNKNOWN);
                            case 401, 403 -> "refuses admin";
                            default -> "not ready";
                        };
        return new ComponentHealth(
                "kube-apiserver",
                ready,
                health,
                NONE,
                version(survey),
                survey.lines().apiserverUrl());
    }

    /** The health of a component that works only while it renews its lease. */
    private static ComponentHealth elected(Survey survey, String name) {
        UpOptions options = survey.options();
        String path = LeaderLease.path(name);
        survey.prefetch(List.of(path));
        int port =
                name.equals("kube-scheduler")
                        ? options.schedulerPort()
                        : options.controllerManagerPort();
        // The component's port can't be reached from another container, so rely on its Lease.
        boolean elsewhere = survey.elsewhere();
        String url = elsewhere ? NONE : "https://127.0.0.1:" + port;
        if (!elsewhere) {
            try (ApiProbe component = ApiProbe.selfSigned(url, survey.limit())) {
                if (!component.ask("/healthz").ok()) {
                    return new ComponentHealth(name, false, component.noAnswer(), "no", NONE, url);
                }
            }
        }
        if (!survey.get(path).ok() && !survey.get(ApiProbe.READY).ok()) {
            return unknown(name, url);
        }
        boolean needed = options.components().holdsLease(name);
        boolean ours = LeaderLease.of(survey.get(path)).holder().equals(survey.identity());
        boolean leads = !needed || (ours && renews(survey, path));
        String good = elsewhere && needed ? "holds its lease" : OK;
        String health = leads ? good : ours ? "lease not renewed" : "waits for its lease";
        // It comes from the same jar as the API server.
        return new ComponentHealth(name, leads, health, leads ? "yes" : "no", version(survey), url);
    }

    /** A Lease that looks old is watched for a moment, because the clocks may differ. */
    private static boolean renews(Survey survey, String path) {
        LeaderLease watched = new LeaderLease(survey.identity());
        Answer answer = survey.get(path);
        // A holder gives up after two thirds of the duration.
        long seconds = LeaderLease.of(answer).durationSeconds() * 2L / 3;
        Instant now = Instant.now();
        // Java tests move the time of their control plane forward.
        Instant to = survey.options().temporary() ? Instant.MAX : now.plusSeconds(seconds);
        for (int i = 0;
                !watched.renewed(LeaderLease.of(answer), now.minusSeconds(seconds), to);
                i++) {
            if (i == LEASE_POLLS || !answer.ok()) {
                return false;
            }
            LockSupport.parkNanos(LEASE_PAUSE_NANOS);
            answer = survey.getAgain(path);
        }
        return true;
    }

    private static ComponentHealth nodes(Survey survey) {
        if (!survey.get(Survey.NODES).ok()) {
            return unknown(NODES, NONE);
        }
        int all = survey.options().nodes();
        int ready = all - unreadyNodes(survey).size();
        return new ComponentHealth(
                NODES,
                ready == all,
                "%d of %d ready".formatted(ready, all),
                NONE,
                ready > 0 ? version(survey) : NONE,
                NONE);
    }

    /** The simulated nodes whose Node is missing or isn't Ready. */
    public static List<String> unreadyNodes(Survey survey) {
        List<String> names = new ArrayList<>(survey.lines().nodeNames());
        for (Node node : survey.nodes().values()) {
            if (node.ready()) {
                names.remove(node.name());
            }
        }
        return names;
    }

    private static ComponentHealth workerSupport(Survey survey) {
        boolean done = survey.get(WorkerLines.LAST_OBJECT).ok();
        return new ComponentHealth(
                WorkerLines.SUPPORT, done, done ? OK : "not ready", NONE, version(survey), NONE);
    }

    private static ComponentHealth worker(Survey survey, Worker worker) {
        Answer node = survey.get(Survey.NODES + "/" + worker.name());
        boolean ready =
                NodeStatus.ready(node.json())
                        && NodeStatus.kubeletAnswers(survey.api().orElseThrow(), worker.name());
        String health = ready ? OK : node.code() == 404 ? "not joined" : "not ready";
        String version = node.json().at("/status/nodeInfo/kubeletVersion").asString(NONE);
        return new ComponentHealth(worker.name(), ready, health, NONE, version, worker.host());
    }

    /** For a component of which only the API server could tell, as when etcd has no quorum. */
    private static ComponentHealth unknown(String name, String address) {
        return new ComponentHealth(name, false, UNKNOWN, NONE, NONE, address);
    }

    private static String version(Survey survey) {
        return survey.get(VERSION).json().path("gitVersion").asString(NONE);
    }
}
