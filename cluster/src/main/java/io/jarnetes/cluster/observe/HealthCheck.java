package io.jarnetes.cluster.observe;

import io.jarnetes.cluster.components.WorkerLines;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Node;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Checks the health of all components of a running control plane in parallel. */
public record HealthCheck(Observer observer) {
    public static final String NODES = "simulated nodes";

    private static final String NONE = ComponentHealth.NONE;
    private static final String VERSION = "/version";

    /** These polls take a little longer than the two seconds between renewals of a Lease. */
    private static final int LEASE_POLLS = 10;

    private static final long LEASE_PAUSE_NANOS = 250_000_000;

    public List<ComponentHealth> rows() {
        ClusterSpec options = observer.options();
        observer.prefetch(List.of(VERSION, ApiProbe.READY));
        var _ = observer.nodeList();
        List<Supplier<ComponentHealth>> rows = new ArrayList<>();
        for (ObservedMember member : observer.members()) {
            rows.add(() -> member(member));
        }
        rows.add(this::apiserver);
        if (!options.components().apiOnly()) {
            for (String name : LeaderLease.COMPONENTS) {
                rows.add(() -> elected(name));
            }
        }
        if (options.nodes() > 0) {
            rows.add(this::nodes);
        }
        if (options.workers().enabled()) {
            rows.add(this::workerSupport);
            options.workers().all().forEach(worker -> rows.add(() -> worker(worker)));
        }
        return observer.each(rows, Supplier::get);
    }

    private ComponentHealth member(ObservedMember member) {
        String url = member.member().clientUrl();
        if (!member.answers()) {
            String late = member.contact().late() ? ApiProbe.noAnswerIn(observer.limit()) : "";
            String detail = member.isPaused() ? "paused" : late;
            return ComponentHealth.of(member.name(), member.health(), detail, url);
        }

        return new ComponentHealth(
                member.name(), member.health(), "", member.leads(), member.version(), url);
    }

    private ComponentHealth apiserver() {
        String name = "kube-apiserver";
        String url = observer.lines().apiserverUrl();
        Health state =
                observer.get(ApiProbe.READY).ok()
                        ? Health.OK
                        : switch (observer.get(VERSION).code()) {
                            case 0 -> Health.SILENT;
                            case 401, 403 -> Health.REFUSES_ADMIN;
                            default -> Health.NOT_READY;
                        };
        try {
            String detail = state == Health.SILENT ? observer.api().noAnswer() : "";
            return new ComponentHealth(name, state, detail, null, version(), url);
        } catch (UserException badCertificates) {
            return ComponentHealth.of(name, Health.UNKNOWN, "", url);
        }
    }

    /** The health of a component that works only while it renews its lease. */
    private ComponentHealth elected(String name) {
        String path = LeaderLease.path(name);
        observer.prefetch(List.of(path));
        // The component's port can't be reached from another container, so rely on its Lease.
        boolean elsewhere = observer.elsewhere();
        String url = elsewhere ? NONE : observer.url(name);
        if (!elsewhere) {
            Answer own = observer.healthz(name);
            if (!own.ok()) {
                return new ComponentHealth(name, Health.SILENT, own.text(), false, NONE, url);
            }
        }
        if (!observer.get(path).ok() && !observer.get(ApiProbe.READY).ok()) {
            return ComponentHealth.of(name, Health.UNKNOWN, "", url);
        }
        boolean needed = observer.options().components().holdsLease(name);
        boolean ours = LeaderLease.of(observer.get(path)).holder().equals(observer.identity());
        boolean leads = !needed || (ours && renews(name));
        Health state = leads ? Health.OK : ours ? Health.LEASE_STALE : Health.LEASE_AWAITED;
        String detail = leads && elsewhere && needed ? "holds its lease" : "";
        // It comes from the same jar as the API server.
        return new ComponentHealth(name, state, detail, leads, version(), url);
    }

    /** A Lease that looks old is watched for a moment, because the clocks may differ. */
    private boolean renews(String name) {
        Answer lease = observer.get(LeaderLease.path(name));
        for (int i = 0; !observer.isRenewed(name, Instant.EPOCH, lease); i++) {
            if (i == LEASE_POLLS || !lease.ok()) {
                return false;
            }
            LockSupport.parkNanos(LEASE_PAUSE_NANOS);
            lease = observer.getAgain(LeaderLease.path(name));
        }
        return true;
    }

    private ComponentHealth nodes() {
        if (!Observer.result(observer.nodeList()).ok()) {
            return ComponentHealth.of(NODES, Health.UNKNOWN, "", NONE);
        }
        int all = observer.options().nodes();
        int ready = all - unreadyNodes().size();
        Health state = ready == all ? Health.OK : Health.NOT_READY;
        String detail = "%d of %d ready".formatted(ready, all);
        return new ComponentHealth(NODES, state, detail, null, ready > 0 ? version() : NONE, NONE);
    }

    /** The simulated nodes whose Node is missing or isn't Ready. */
    public List<String> unreadyNodes() {
        List<String> names = new ArrayList<>(observer.lines().nodeNames());
        for (Node node : observer.nodes()) {
            if (node.ready()) {
                names.remove(node.name());
            }
        }
        return names;
    }

    private ComponentHealth workerSupport() {
        Health state = observer.get(WorkerLines.LAST_OBJECT).ok() ? Health.OK : Health.NOT_READY;
        return new ComponentHealth(WorkerLines.SUPPORT, state, "", null, version(), NONE);
    }

    private ComponentHealth worker(Worker worker) {
        Answer node = observer.get(Observer.NODES + "/" + worker.name());
        boolean ready = isReady(node) && observer.kubeletAnswers(worker.name());
        Health state =
                ready ? Health.OK : node.code() == 404 ? Health.NOT_JOINED : Health.NOT_READY;
        String version = node.json().at("/status/nodeInfo/kubeletVersion").asString(NONE);
        return new ComponentHealth(worker.name(), state, "", null, version, worker.host());
    }

    static boolean isReady(Answer node) {
        return node.ok() && new Node(KubeObject.of(node.json())).ready();
    }

    private String version() {
        return observer.get(VERSION).json().path("gitVersion").asString(NONE);
    }
}
