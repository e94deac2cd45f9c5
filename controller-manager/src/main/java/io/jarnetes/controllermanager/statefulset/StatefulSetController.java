package io.jarnetes.controllermanager.statefulset;

import io.jarnetes.controllermanager.framework.Adoption;
import io.jarnetes.controllermanager.framework.Attempts;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.controllermanager.framework.OwnedObjects;
import io.jarnetes.controllermanager.framework.Pods;
import io.jarnetes.controllermanager.framework.Revisions;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.ControllerRevision;
import io.jarnetes.kubemodel.objects.workloads.StatefulSet;
import java.time.Clock;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Watches StatefulSets, pods and claims, and carries out what {@link StatefulPlan} decides. */
public final class StatefulSetController {

    private static final String ACCOUNT = "statefulset-controller";

    private final Clock clock;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer sets;
    private final Informer pods;
    private final Informer volumeClaims;

    private final OwnedObjects owned;
    private final OwnWrites writes;
    private final Adoption adoption;
    private final Revisions revisions;
    private final Keyed keyed;

    private StatefulSetController(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.sets = context.informer(Resource.STATEFUL_SETS);
        this.pods = context.informer(Resource.PODS);
        this.volumeClaims = context.informer(Resource.PERSISTENT_VOLUME_CLAIMS);
        this.writes = new OwnWrites(pods, context.monotonic());
        this.adoption = new Adoption(client, Resource.STATEFUL_SETS, Resource.PODS);
        this.keyed =
                new Keyed(context, "statefulset", Tunable.STATEFUL_SET_SYNCS, this::reconcile)
                        .watch(sets)
                        .watch(volumeClaims, this::setsOf);
        this.revisions =
                new Revisions(
                        client, context.informer(Resource.CONTROLLER_REVISIONS), sets, keyed::add);
        this.owned = OwnedObjects.follow(sets, pods, keyed::addPaced);
    }

    public static Controller start(ControllerContext context) {
        return new StatefulSetController(context).keyed.start();
    }

    private List<String> setsOf(KubeObject claim) {
        return sets.list(claim.namespace()).stream()
                .filter(set -> StatefulPod.isClaimOf(new StatefulSet(set), claim.name()))
                .map(KubeObject::key)
                .toList();
    }

    private void reconcile(String key) {
        // Ask this before reading the pods: then they include at least our own writes.
        boolean settled = writes.settled(key);
        StatefulSet set = sets.get(key).map(StatefulSet::new).orElse(null);
        if (set == null) {
            writes.forget(key);
            keyed.read(key, 0);
            return;
        }
        if (!settled) {
            return;
        }
        List<Pod> candidates = Pod.all(owned.candidates(set));
        keyed.read(key, candidates.size());
        LabelSelector selector = set.selector();
        List<Pod> mine =
                adoption.claim(
                        set,
                        candidates,
                        pod -> selector.matches(pod) && StatefulPlan.ordinal(set, pod.name()) >= 0);
        Instant now = clock.instant();
        Pods.nextAvailable(mine, set.minReadySeconds(), now)
                .ifPresent(delay -> keyed.addAfter(key, delay));
        if (set.deleting()) {
            // Its revisions may be gone already, and must not come back.
            StatefulPlan plan =
                    new StatefulPlan(
                            set,
                            mine,
                            set.currentRevision(),
                            set.updateRevision(),
                            set.collisionCount(),
                            now);
            client.updateStatus(Resource.STATEFUL_SETS, set, plan.decide().status());
        } else {
            step(set, mine, now);
        }
    }

    private void step(StatefulSet set, List<Pod> mine, Instant now) {
        List<ControllerRevision> history = revisions.of(set);
        Revisions.Current found = revisions.current(set, history);
        ControllerRevision update = found.revision();
        ControllerRevision current = current(set, history, update);
        StatefulPlan.Decision decision =
                new StatefulPlan(set, mine, current.name(), update.name(), found.collisions(), now)
                        .decide();
        // The status comes first: a conflict shows that the decision was based on an old set.
        client.updateStatus(Resource.STATEFUL_SETS, set, decision.status());
        Attempts attempts = new Attempts();
        attempts.run(() ->
                new StatefulPods(client, events, volumeClaims, writes, set)
                        .perform(decision, current, update));
        attempts.run(() -> truncate(set, history, mine, current, update));
        attempts.finish();
    }

    private static ControllerRevision current(
            StatefulSet set, List<ControllerRevision> history, ControllerRevision update) {
        String name = set.currentRevision();
        return history.stream()
                .filter(revision -> revision.name().equals(name))
                .findFirst()
                .orElse(update);
    }

    private void truncate(
            StatefulSet set,
            List<ControllerRevision> history,
            List<Pod> mine,
            ControllerRevision current,
            ControllerRevision update) {
        Set<String> live = new HashSet<>();
        live.add(current.name());
        live.add(update.name());
        mine.forEach(pod -> live.add(pod.label(Revisions.HASH_LABEL)));
        revisions.truncate(set, history, live);
    }
}
