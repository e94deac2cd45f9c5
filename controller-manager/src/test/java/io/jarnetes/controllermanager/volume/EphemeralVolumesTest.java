package io.jarnetes.controllermanager.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EphemeralVolumesTest {

    @AutoClose private final World world = new World();

    private void pod(String name) {
        world.put(
                Resource.PODS,
                ("{metadata: {namespace: ns, name: %s}, spec: {volumes: [{name: other, emptyDir:"
                                + " {}}, {name: data, ephemeral: {volumeClaimTemplate: {metadata:"
                                + " {labels: {a: b}}, spec: {storageClassName: fast, resources:"
                                + " {requests: {storage: 1Gi}}}}}}]}}")
                        .formatted(name));
    }

    private KubeObject claim(String name) {
        return world.get(Resource.PERSISTENT_VOLUME_CLAIMS, name);
    }

    @Test
    void createsAndRecreatesThePodsClaim() {
        pod("p");
        world.start(EphemeralVolumes::start);
        world.until("the claim", () -> !world.gone(Resource.PERSISTENT_VOLUME_CLAIMS, "p-data"));
        KubeObject first = claim("p-data");
        assertThat(first.controlledBy(world.get(Resource.PODS, "p").uid())).isTrue();
        assertThat(first.labels()).containsEntry("a", "b");
        assertThat(first.text("spec", "storageClassName")).isEqualTo("fast");
        assertThat(world.names(Resource.PERSISTENT_VOLUME_CLAIMS)).containsExactly("p-data");
        world.settle();
        world.delete(Resource.PERSISTENT_VOLUME_CLAIMS, "p-data");
        world.until(
                "the recreated claim",
                () ->
                        !world.gone(Resource.PERSISTENT_VOLUME_CLAIMS, "p-data")
                                && !claim("p-data").uid().equals(first.uid()));
    }

    @Test
    void aClaimOfAnotherOwnerIsNotUsed() {
        world.put(Resource.PERSISTENT_VOLUME_CLAIMS, "{metadata: {namespace: ns, name: p-data}}");
        world.start(EphemeralVolumes::start);
        pod("p");
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "FailedBinding: ephemeral volume data: PVC ns/p-data was"
                                                + " not created for pod ns/p (pod is not owner)"));
        assertThat(claim("p-data").controller()).isNull();

        world.delete(Resource.PERSISTENT_VOLUME_CLAIMS, "p-data");
        world.settle();
        assertThat(claim("p-data").controlledBy(world.get(Resource.PODS, "p").uid())).isTrue();
    }
}
