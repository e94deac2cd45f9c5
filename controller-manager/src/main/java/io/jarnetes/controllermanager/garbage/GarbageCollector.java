package io.jarnetes.controllermanager.garbage;

import io.jarnetes.base.log.Log;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.Discovery;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Follows all deletable resources into the {@link Graph} and lets {@link Collector} process the
 * objects that the graph names. Repeats discovery every 30 seconds, since CustomResourceDefinitions
 * come and go.
 */
public final class GarbageCollector implements Controller {

    private static final String ACCOUNT = "generic-garbage-collector";
    private static final Duration SYNC_PERIOD = Duration.ofSeconds(30);

    /**
     * The time from the other controllers' first round until this one begins. A new cluster has
     * nothing to collect, and following every resource would make its start a tenth longer.
     */
    private static final Duration FIRST_SYNC = Duration.ofSeconds(1);

    /**
     * How many new resources are followed in one round. The built-in ones come first: where there
     * are a thousand custom ones, a restart would otherwise spend half of its time on them.
     */
    private static final int AT_ONCE = 100;

    private static final Duration NEXT_SYNC = Duration.ofSeconds(2);

    /** When to check an owner again whose state or dependents aren't known yet. */
    private static final Duration CHECK_AGAIN = Duration.ofSeconds(1);

    private static final int SYNC_SECONDS = 30;
    private static final String SYNC = "resources";
    private static final Set<Resource> IGNORED = Set.of(Resource.EVENTS, Resource.EVENTS_V1);

    private final Log log;
    private final EventRecorder events;
    private final Discovery discovery;
    private final Informers informers;
    private final Graph graph = new Graph();
    private final Collector collector;
    private final ReconcileLoop<String> checks;
    private final ReconcileLoop<String> orphans;
    private final ReconcileLoop<String> resources;

    /** Used only by the single worker of {@link #resources}. */
    private final Set<Resource> followed = new HashSet<>();

    /** Whether the graph has the objects of all known resources. */
    private volatile boolean complete;

    private GarbageCollector(ControllerContext context) {
        this.log = context.log();
        this.events = context.events("garbage-collector-controller", ACCOUNT);
        this.discovery = new Discovery(context.client(ACCOUNT));
        this.informers = context.informers();
        this.collector = new Collector(context.client(ACCOUNT), graph, this::enqueue, log);
        this.checks =
                context.loop(
                        "garbage_collector_attempt_to_delete", Tunable.GARBAGE_SYNCS, this::check);
        this.orphans =
                context.loop(
                        "garbage_collector_attempt_to_orphan", Tunable.GARBAGE_SYNCS, this::orphan);
        this.resources = context.loop("garbage_collector_discovery", 1, key -> sync());
    }

    public static Controller start(ControllerContext context) {
        GarbageCollector garbage = new GarbageCollector(context);
        garbage.checks.start();
        garbage.orphans.start();
        garbage.resources.readOnly().start();
        context.afterFirstRound(() -> garbage.resources.addAfter(SYNC, FIRST_SYNC));
        return garbage;
    }

    /**
     * A foreground deletion would end without waiting for dependents that aren't in the graph yet.
     */
    private void check(String uid) {
        if (!complete && graph.get(uid).filter(Graph.Node::waiting).isPresent()) {
            checks.addAfter(uid, CHECK_AGAIN);
        } else {
            collector.check(uid);
        }
    }

    /** A dependent that isn't in the graph yet would keep its reference, and be deleted for it. */
    private void orphan(String uid) {
        if (complete) {
            collector.orphan(uid);
        } else {
            orphans.addAfter(uid, CHECK_AGAIN);
        }
    }

    private void enqueue(Graph.Work work) {
        work.check().forEach(checks::add);
        work.checkLater().forEach(uid -> checks.addAfter(uid, CHECK_AGAIN));
        work.orphan().forEach(orphans::add);
        work.misplaced().forEach(this::report);
    }

    private void report(Graph.Misplaced misplaced) {
        Graph.Node dependent = misplaced.dependent();
        OwnerReference owner = misplaced.reference();
        events.record(
                Json.of(
                        "kind", dependent.kind(),
                        "apiVersion", dependent.apiVersion(),
                        "namespace", dependent.namespace(),
                        "name", dependent.name(),
                        "uid", dependent.uid()),
                "Warning",
                "OwnerRefInvalidNamespace",
                "",
                "ownerRef [%s/%s, namespace: %s, name: %s, uid: %s] does not exist in namespace \"%s\""
                        .formatted(
                                owner.apiVersion(),
                                owner.kind(),
                                dependent.namespace(),
                                owner.name(),
                                owner.uid(),
                                dependent.namespace()));
    }

    private void sync() {
        resources.addAfter(SYNC, SYNC_PERIOD);
        Discovery.Answer answer = discovery.all();
        Map<String, Resource> kinds = new HashMap<>();
        Set<Resource> current = new LinkedHashSet<>();
        for (Discovery.Served served : answer.resources()) {
            Resource resource = served.resource();
            kinds.put(resource.apiVersion() + "/" + resource.kind(), resource);
            if (served.preferred()
                    && served.can("delete", "list", "watch")
                    && !IGNORED.contains(resource)) {
                current.add(resource);
            }
        }
        collector.kinds(kinds);
        if (answer.failures().isEmpty()) {
            // If discovery of a group failed, its resources may still exist, so only a complete
            // answer removes any.
            for (Resource gone : Set.copyOf(followed)) {
                if (!current.contains(gone)) {
                    followed.remove(gone);
                    informers.forget(gone);
                }
            }
        }
        List<Resource> missing =
                current.stream().filter(resource -> !followed.contains(resource)).toList();
        complete = missing.isEmpty();
        for (Resource resource : missing.subList(0, Math.min(missing.size(), AT_ONCE))) {
            followed.add(resource);
            follow(resource);
        }
        complete = missing.size() <= AT_ONCE;
        if (!complete) {
            resources.addAfter(SYNC, NEXT_SYNC);
        }
    }

    private void follow(Resource resource) {
        Informer informer = informers.ofMetadata(resource);
        informer.handle(
                new Informer.Handler() {
                    @Override
                    public void added(KubeObject object) {
                        enqueue(graph.observe(object));
                    }

                    @Override
                    public void updated(KubeObject before, KubeObject after) {
                        enqueue(graph.observe(after));
                    }

                    @Override
                    public void deleted(KubeObject object) {
                        enqueue(graph.forget(object.uid()));
                    }
                });
        // Waits for each list before the next, so that they don't all load the server at once.
        if (!informer.awaitSynced(SYNC_SECONDS, TimeUnit.SECONDS)) {
            log.warn(
                    "Garbage collector timed out waiting for the list of a resource",
                    "resource",
                    resource.groupResource());
        }
    }

    @Override
    public void close() {
        resources.close();
        checks.close();
        orphans.close();
    }
}
