package io.jarnetes.tests.kubernetes.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.histories.Action.Request;
import io.jarnetes.tests.kubernetes.histories.Journal.Change;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** What must hold for PVs and PVCs, so that no data is lost or given away. */
public final class VolumeInvariants {
    private static final String CLAIM = "PersistentVolumeClaim";
    private static final String VOLUME = "PersistentVolume";

    private VolumeInvariants() {}

    /** At rest, each bound PVC has a PV that names it, so no PV has two. */
    public static void checkBindings(Collection<KubeObject> objects) {
        for (KubeObject claim : all(objects, CLAIM).filter(VolumeInvariants::bound).toList()) {
            String name = claim.text("spec", "volumeName");
            assertThat(
                            all(objects, VOLUME)
                                    .filter(volume -> volume.name().equals(name))
                                    .map(volume -> volume.text("spec", "claimRef", "uid")))
                    .as("the claimRef of PV %s, to which PVC %s is bound", name, claim.name())
                    .containsExactly(claim.uid());
        }
    }

    /**
     * A PVC or PV isn't removed while a Pod uses it that has done so since before its deletion
     * began. One that comes later races with the deletion, upstream too.
     *
     * @param changes all since the cluster was empty
     * @param unprotected the UIDs from {@link #exposedBy}
     */
    static void checkProtection(List<Change> changes, Set<String> unprotected) {
        Map<String, KubeObject> objects = new HashMap<>();
        Map<String, List<String>> usersAtDeletion = new HashMap<>();
        for (Change change : changes) {
            KubeObject before = change.before();
            KubeObject after = change.after();
            if (before != null
                    && (after == null || after.deleting())
                    && (before.kind().equals(CLAIM) || before.kind().equals(VOLUME))
                    && !unprotected.contains(before.uid())) {
                List<String> users = users(before, objects.values());
                List<String> early = usersAtDeletion.computeIfAbsent(before.uid(), _ -> users);
                assertThat(users.stream().filter(user -> after == null && early.contains(user)))
                        .as("the Pods that used %s when it was removed", change.key())
                        .isEmpty();
            }
            objects.compute(change.key(), (_, _) -> after);
        }
    }

    /** The UIDs of the objects whose finalizers or claimRef this request removes. */
    static List<String> exposedBy(Request request, Journal journal) {
        if (!request.body().matches(".*(finalizers|claimRef): null.*")) {
            return List.of();
        }
        return journal.objects().values().stream()
                .filter(object -> request.path().endsWith("/" + object.name()))
                .map(KubeObject::uid)
                .toList();
    }

    /** The names and UIDs of the Pods on nodes that use a PVC or PV. */
    private static List<String> users(KubeObject used, Collection<KubeObject> objects) {
        List<String> claims =
                used.kind().equals(CLAIM)
                        ? List.of(used.name())
                        : all(objects, CLAIM)
                                .filter(claim ->
                                        bound(claim)
                                                && claim.text("spec", "volumeName")
                                                        .equals(used.name()))
                                .filter(claim ->
                                        claim.uid().equals(used.text("spec", "claimRef", "uid")))
                                .map(KubeObject::name)
                                .toList();
        return all(objects, "Pod")
                .filter(pod -> pod.present("spec", "nodeName"))
                .filter(pod -> claims(pod).anyMatch(claims::contains))
                .map(pod -> pod.name() + " " + pod.uid())
                .toList();
    }

    private static Stream<String> claims(KubeObject pod) {
        return Trees.items(pod.spec(), "volumes").stream()
                .map(volume -> Trees.text(volume, "persistentVolumeClaim", "claimName"));
    }

    private static boolean bound(KubeObject claim) {
        return claim.text("status", "phase").equals("Bound");
    }

    private static Stream<KubeObject> all(Collection<KubeObject> objects, String kind) {
        return objects.stream().filter(object -> object.kind().equals(kind));
    }
}
