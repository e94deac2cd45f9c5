package io.jarnetes.tests.kubernetes.histories;

import static io.jarnetes.kubeclient.Resource.PERSISTENT_VOLUMES;
import static io.jarnetes.kubeclient.Resource.PERSISTENT_VOLUME_CLAIMS;
import static io.jarnetes.kubeclient.Resource.STORAGE_CLASSES;
import static io.jarnetes.tests.kubernetes.histories.Choices.join;

import io.jarnetes.tests.kubernetes.histories.Action.Request;
import java.util.List;

/**
 * PVs, PVCs and classes. The classes "now" and "late" have a provisioner, "local" has none, and
 * "manual" is only a name. "late" and "local" wait for a Pod.
 */
record VolumeActions(Choices choose) {

    private static final List<String> CLAIMS = List.of("data-web-0", "files", "cache");

    List<Request> classes() {
        return List.of(storageClass("now"), storageClass("late"), storageClass("local"));
    }

    private Request storageClass(String name) {
        return choose.create(
                STORAGE_CLASSES,
                name,
                "",
                "provisioner: %s, volumeBindingMode: %s, reclaimPolicy: %s, allowVolumeExpansion: true"
                        .formatted(
                                name.equals("local")
                                        ? "kubernetes.io/no-provisioner"
                                        : "jarnetes.io/simulated",
                                name.equals("now") ? "Immediate" : "WaitForFirstConsumer",
                                choose.of("Delete", "Delete", "Retain")));
    }

    Request next() {
        if (choose.racy() && choose.oneIn(10)) {
            String name = choose.of("now", "late", "local");
            return choose.step(
                    STORAGE_CLASSES,
                    name,
                    () -> storageClass(name),
                    () -> choose.delete(STORAGE_CLASSES, name));
        }
        return choose.oneIn(2) ? nextClaim() : nextVolume();
    }

    /** A PVC's name. The first is also a StatefulSet's, so it is only for racy histories. */
    String claim() {
        return choose.from(choose.racy() ? CLAIMS : CLAIMS.subList(1, CLAIMS.size()));
    }

    /** For the PVCs that controllers create. */
    String templateSpec() {
        return claimSpec(choose.racy() ? choose.of("now", "late", "local", "manual") : "now");
    }

    private String claimSpec(String storageClass) {
        return "storageClassName: %s, accessModes: [%s], resources: {requests: {storage: 1Gi}}"
                .formatted(storageClass, accessMode());
    }

    private String accessMode() {
        return choose.racy() && choose.oneIn(8) ? "ReadWriteOncePod" : "ReadWriteOnce";
    }

    /** Without races, each PVC has a class of its own, so that none competes for a PV. */
    private String staticClass(String claim) {
        return choose.racy() ? choose.of("manual", "manual", "local") : "for-" + claim;
    }

    private Request nextClaim() {
        String name = claim();
        String dynamic = choose.racy() ? choose.of("now", "late") : "now";
        String spec =
                join(
                        claimSpec(choose.oneIn(3) ? dynamic : staticClass(name)),
                        choose.maybeRacy(6, "volumeName: disk-" + choose.upTo(2)));
        return choose.step(
                PERSISTENT_VOLUME_CLAIMS,
                name,
                () ->
                        choose.create(
                                PERSISTENT_VOLUME_CLAIMS, name, "", "spec: {%s}".formatted(spec)),
                () ->
                        switch (choose.upTo(2)) {
                            case 0 -> choose.delete(PERSISTENT_VOLUME_CLAIMS, name);
                            case 1 -> choose.removeFinalizers(PERSISTENT_VOLUME_CLAIMS, name);
                            default ->
                                    choose.patchSpec(
                                            PERSISTENT_VOLUME_CLAIMS,
                                            name,
                                            "resources: {requests: {storage: 2Gi}}");
                        });
    }

    private Request nextVolume() {
        int index = choose.upTo(2);
        String name = "disk-" + index;
        String path = choose.path(PERSISTENT_VOLUMES, name);
        return choose.step(
                PERSISTENT_VOLUMES,
                name,
                () -> createVolume(name, index + 1),
                () ->
                        choose.oneIn(3)
                                ? choose.removeFinalizers(PERSISTENT_VOLUMES, name)
                                : Request.patch(path, "{spec: {claimRef: null}}"));
    }

    private Request createVolume(String name, int gibibytes) {
        String affinity =
                """
                nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions:
                  [{key: %s, operator: In, values: [%s]}]}]}}\
                """
                        .formatted(PodActions.HOST, choose.from(NodeActions.SIMULATED));
        String spec =
                join(
                        "storageClassName: " + staticClass(claim()),
                        "capacity: {storage: %dGi}".formatted(gibibytes),
                        "accessModes: [%s]".formatted(accessMode()),
                        "nfs: {server: nfs.example, path: /%s}".formatted(name),
                        choose.maybe(3, affinity),
                        choose.maybeRacy(
                                6,
                                "claimRef: {namespace: %s, name: %s}"
                                        .formatted(choose.namespace(), claim())));
        return choose.create(PERSISTENT_VOLUMES, name, "", "spec: {%s}".formatted(spec));
    }
}
