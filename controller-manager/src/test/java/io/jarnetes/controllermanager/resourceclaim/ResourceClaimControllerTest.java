package io.jarnetes.controllermanager.resourceclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ResourceClaimControllerTest {

    @AutoClose private final World world = new World();

    private void pod() {
        world.put(
                Resource.PODS,
                "{metadata: {namespace: ns, name: p}, spec: {resourceClaims: [{name: gpu, resourceClaimTemplateName: t}, {name: shared, resourceClaimName: s}]}}");
        world.start(ResourceClaimController::start);
        world.settle();
    }

    private void template() {
        world.put(
                Resource.RESOURCE_CLAIM_TEMPLATES,
                "{metadata: {namespace: ns, name: t}, spec: {metadata: {labels: {a: b}}, spec: {devices: {requests: [{name: r}]}}}}");
        world.settle();
    }

    /** The claim that the pod's status names, which must be the only one. */
    private KubeObject claim() {
        String name =
                new Pod(world.get(Resource.PODS, "p")).resourceClaims().getFirst().claimName();
        assertThat(world.names(Resource.RESOURCE_CLAIMS)).containsExactly(name);
        return world.get(Resource.RESOURCE_CLAIMS, name);
    }

    @Test
    void aPodWaitsForItsTemplate() {
        pod();
        assertThat(world.events())
                .contains(
                        "FailedResourceClaimCreation: PodResourceClaim gpu: resource claim template \"t\": resourceclaimtemplate.resource.k8s.io \"t\" not found");
        template();
        assertThat(claim().name()).startsWith("p-gpu-");
        assertThat(claim().labels()).containsEntry("a", "b");
        assertThat(claim().present("spec", "devices", "requests")).isTrue();
        assertThat(claim().controlledBy(world.get(Resource.PODS, "p").uid())).isTrue();
    }

    @Test
    void aClaimIsReplacedUntilItsPodHasEnded() {
        pod();
        template();
        KubeObject first = claim();
        world.delete(Resource.RESOURCE_CLAIMS, first.name());
        world.settle();
        assertThat(claim().uid()).isNotEqualTo(first.uid());
        world.store()
                .put(
                        Resource.PODS,
                        TestObjects.with(
                                world.get(Resource.PODS, "p"),
                                "{'status': {'phase': 'Succeeded'}}"));
        world.settle();
        assertThat(world.names(Resource.RESOURCE_CLAIMS)).isEmpty();
    }

    @Test
    void aLateInformerCausesNeitherASecondClaimNorAList() {
        pod();
        world.server().hold(Resource.RESOURCE_CLAIMS);
        world.server()
                .refuse(ask ->
                        ask.toString().equals("GET resourceclaims ns/")
                                ? ApiException.of(403, Json.of("reason", "Forbidden"))
                                : null);
        template();
        assertThat(claim().name()).startsWith("p-gpu-");
    }
}
