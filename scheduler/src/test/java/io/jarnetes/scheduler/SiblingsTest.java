package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The pods from which a pod is spread by default. */
class SiblingsTest {

    private final SchedulerWorld world = new SchedulerWorld();
    private final ApiClient client = world.server().client();
    private final Informers informers = new Informers(client, Log.none(), world.supervisor());

    @AfterEach
    void close() {
        informers.close();
        client.close();
        world.close();
    }

    private void selecting(Resource resource, String name, String selector) {
        world.put(
                resource,
                "{metadata: {namespace: ns, name: %s}, spec: {selector: %s}}"
                        .formatted(name, selector));
        world.settle();
    }

    private String siblings(String apiVersion, String kind) {
        String pod =
                "{metadata: {namespace: ns, name: p, labels: {app: web, tier: front, v: one},"
                        + " ownerReferences: [{apiVersion: %s, kind: %s, name: owner, uid: other,"
                        + " controller: true}]}}";
        return new Siblings(informers)
                .of(new Pod(KubeObject.of(TestObjects.yaml(pod.formatted(apiVersion, kind)))))
                .toString();
    }

    @Test
    void allServicesOfThePodCount() {
        selecting(Resource.SERVICES, "partly", "{app: web, v: two}");
        selecting(Resource.SERVICES, "empty", "{}");
        world.put(
                Resource.SERVICES,
                "{metadata: {namespace: other, name: s}, spec: {selector: {v: one}}}");
        assertThat(siblings("batch/v1", "Job")).isEmpty();
        selecting(Resource.SERVICES, "web", "{app: web}");
        selecting(Resource.SERVICES, "alias", "{app: web, tier: front}, type: ExternalName");
        assertThat(siblings("batch/v1", "Job")).isEqualTo("app=web,tier=front");
        assertThat(informers.all()).map(Informer::resource).containsExactly(Resource.SERVICES);
    }

    @Test
    void theControllerAddsItsSelectorIfItExists() {
        selecting(Resource.SERVICES, "web", "{app: web}");
        assertThat(siblings("apps/v1", "ReplicaSet")).isEqualTo("app=web");
        selecting(Resource.REPLICA_SETS, "owner", "{matchLabels: {v: one}}");
        selecting(
                Resource.STATEFUL_SETS,
                "owner",
                "{matchExpressions: [{key: tier, operator: In, values: [back, front]}]}");
        assertThat(siblings("apps/v1", "ReplicaSet")).isEqualTo("app=web,v=one");
        assertThat(siblings("apps/v1", "StatefulSet")).isEqualTo("app=web,tier in (back,front)");
        assertThat(siblings("apps.kruise.io/v1", "StatefulSet")).isEqualTo("app=web");
    }

    @Test
    void aReplicationControllerOverridesTheValuesOfServices() {
        selecting(Resource.SERVICES, "web", "{app: web, v: one}");
        selecting(Resource.REPLICATION_CONTROLLERS, "owner", "{v: two}");
        assertThat(siblings("v1", "ReplicationController")).isEqualTo("app=web,v=two");
    }

    @Test
    void aPodWithoutAnOwnerAvoidsTheOtherPodsOfItsService() {
        for (String name : List.of("large", "small")) {
            world.node(name, name.equals("large") ? "8" : "7");
            world.edit(
                    Resource.NODES,
                    name,
                    "{metadata: {labels: {kubernetes.io/hostname: %s}}}".formatted(name));
        }
        String pod =
                "{metadata: {namespace: ns, name: %s, labels: {app: %s}}, spec: {schedulerName:"
                        + " default-scheduler, nodeName: '%s', containers: [{name: c, resources:"
                        + " {requests: {cpu: '1'}}}]}, status: {phase: Pending}}";
        world.put(Resource.PODS, pod.formatted("first", "web", "large"));
        world.put(Resource.PODS, pod.formatted("other", "db", "small"));
        selecting(Resource.SERVICES, "web", "{app: web}");
        world.put(Resource.PODS, pod.formatted("second", "web", ""));
        world.settle();
        assertThat(world.where("second")).isEqualTo("small");
    }
}
