package io.jarnetes.controllermanager.protection;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtectionTest {

    private static final String CLAIM = "kubernetes.io/pvc-protection";

    @AutoClose private final World world = new World();

    @Test
    void aMountedClaimIsNotDeleted() {
        world.put(Resource.PERSISTENT_VOLUME_CLAIMS, "{metadata: {namespace: ns, name: data}}");
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: p}, spec: {nodeName: n, volumes: [{name: v,"
                        + " persistentVolumeClaim: {claimName: data}}]}, status: {phase: Running}}");
        world.start(Protection::claims);
        world.until(
                "the finalizer",
                () ->
                        world.get(Resource.PERSISTENT_VOLUME_CLAIMS, "data")
                                .finalizers()
                                .contains(CLAIM));
        world.delete(Resource.PERSISTENT_VOLUME_CLAIMS, "data");
        world.settle();
        world.edit(Resource.PODS, "p", "{metadata: {labels: {look: again}}}");
        world.settle();
        assertThat(world.gone(Resource.PERSISTENT_VOLUME_CLAIMS, "data")).isFalse();
        world.end(world.get(Resource.PODS, "p"), "Succeeded");
        world.settle();
        assertThat(world.gone(Resource.PERSISTENT_VOLUME_CLAIMS, "data")).isFalse();

        world.delete(Resource.PODS, "p");
        world.until("gone", () -> world.gone(Resource.PERSISTENT_VOLUME_CLAIMS, "data"));
    }

    @Test
    void anUnusedClaimLosesOnlyTheProtectionFinalizer() {
        world.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: data, finalizers: [example.com/mine]}}");
        world.start(Protection::claims);
        world.until(
                "the finalizer",
                () ->
                        world.get(Resource.PERSISTENT_VOLUME_CLAIMS, "data").finalizers().size()
                                == 2);
        world.delete(Resource.PERSISTENT_VOLUME_CLAIMS, "data");
        world.until(
                "the finalizer to be removed",
                () ->
                        world.get(Resource.PERSISTENT_VOLUME_CLAIMS, "data")
                                .finalizers()
                                .equals(java.util.List.of("example.com/mine")));
    }

    @Test
    void aBoundVolumeIsNotDeleted() {
        world.put(Resource.PERSISTENT_VOLUMES, "{metadata: {name: pv}, status: {phase: Bound}}");
        world.start(Protection::volumes);
        world.until(
                "the finalizer",
                () -> !world.get(Resource.PERSISTENT_VOLUMES, "pv").finalizers().isEmpty());
        world.store().delete(Resource.PERSISTENT_VOLUMES, "", "pv", Trees.object());
        world.settle();
        assertThat(world.gone(Resource.PERSISTENT_VOLUMES, "pv")).isFalse();
        world.status(Resource.PERSISTENT_VOLUMES, "pv", "{status: {phase: Released}}");
        world.until("gone", () -> world.gone(Resource.PERSISTENT_VOLUMES, "pv"));
    }

    private void claim(String name, String metadata) {
        world.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: %s, %s}}".formatted(name, metadata));
    }

    private void podWithData(String spec) {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: p}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}], %s}}"
                        .formatted(spec));
    }

    private boolean deletes(String claim) {
        world.delete(Resource.PERSISTENT_VOLUME_CLAIMS, claim);
        world.settle();
        return world.gone(Resource.PERSISTENT_VOLUME_CLAIMS, claim);
    }

    @Test
    void aPodWithoutANodeKeepsNoClaim() {
        claim("data", "");
        podWithData("");
        world.start(Protection::claims);

        assertThat(deletes("data")).isTrue();
    }

    @Test
    void aPodThatTheInformerHasNotSeenKeepsItsClaim() {
        claim("data", "");
        world.start(Protection::claims);
        world.server().hold(Resource.PODS);
        podWithData("nodeName: a");

        assertThat(deletes("data")).isFalse();
    }

    @Test
    void aPodKeepsItsOwnEphemeralClaimUntilItIsShutDown() {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: p, uid: pod, finalizers: [a/b]}, spec: {nodeName: a, volumes: [{name: own, ephemeral: {}}, {name: foreign, ephemeral: {}}]}}");
        claim("p-own", "ownerReferences: [{kind: Pod, name: p, uid: pod, controller: true}]");
        claim("p-foreign", "");
        world.start(Protection::claims);
        assertThat(deletes("p-foreign")).isTrue();

        world.delete(Resource.PODS, "p");
        assertThat(deletes("p-own")).isFalse();

        world.work();
        world.until(
                "the claim to go", () -> world.gone(Resource.PERSISTENT_VOLUME_CLAIMS, "p-own"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | spec: {volumeAttributesClassName: %s}
                    true  | spec: {volumeAttributesClassName: %s}
                    true  | status: {currentVolumeAttributesClassName: %s}
                    true  | status: {modifyVolumeStatus: {targetVolumeAttributesClassName: %s}}
                    """)
    void anAttributesClassStaysUntilNothingNamesIt(boolean claim, String field) {
        Resource user = claim ? Resource.PERSISTENT_VOLUME_CLAIMS : Resource.PERSISTENT_VOLUMES;
        String metadata =
                claim
                        ? "{metadata: {namespace: ns, name: x, uid: x}, "
                        : "{metadata: {name: x, uid: x}, ";
        world.put(user, metadata + field.formatted("gold") + "}");
        world.put(Resource.VOLUME_ATTRIBUTES_CLASSES, "{metadata: {name: gold}}");
        world.start(Protection::volumeClasses);
        world.delete(Resource.VOLUME_ATTRIBUTES_CLASSES, "gold");
        world.settle();
        assertThat(world.gone(Resource.VOLUME_ATTRIBUTES_CLASSES, "gold")).isFalse();

        world.put(user, metadata + field.formatted("silver") + "}");
        world.until(
                "the class to go", () -> world.gone(Resource.VOLUME_ATTRIBUTES_CLASSES, "gold"));
    }

    private String unused() {
        world.settle();
        return world.get(Resource.PERSISTENT_VOLUME_CLAIMS, "data").condition("Unused").reason();
    }

    @Test
    void aBoundClaimTellsSinceWhenItIsUnused() {
        world.put(Resource.PERSISTENT_VOLUME_CLAIMS, "{metadata: {namespace: ns, name: data}}");
        world.start(Protection::claims);
        assertThat(unused()).isEmpty();
        world.status(Resource.PERSISTENT_VOLUME_CLAIMS, "data", "{status: {phase: Bound}}");
        assertThat(unused()).isEqualTo("NoPodsUsingPVC");
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: p}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}");
        assertThat(unused()).isEqualTo("PodUsingPVC");

        world.advance(Duration.ofHours(1));
        world.status(Resource.PODS, "p", "{status: {phase: Succeeded}}");
        world.advance(Duration.ofHours(1));
        world.delete(Resource.PODS, "p");
        assertThat(unused()).isEqualTo("NoPodsUsingPVC");
        assertThat(
                        world.get(Resource.PERSISTENT_VOLUME_CLAIMS, "data")
                                .condition("Unused")
                                .lastTransitionTime())
                .isEqualTo("2026-01-01T01:00:00Z");
    }

    @Test
    void aForbiddenConditionIsNotTriedAgain() {
        world.put(
                Resource.PERSISTENT_VOLUME_CLAIMS,
                "{metadata: {namespace: ns, name: data, finalizers: ["
                        + CLAIM
                        + "]}, status: {phase: Bound}}");
        world.server()
                .refuse(ask ->
                        ask.subresource().equals("status")
                                ? ApiException.of(403, Trees.object())
                                : null);
        world.start(Protection::claims);
        assertThat(world.server().writes()).hasSize(1);
    }
}
