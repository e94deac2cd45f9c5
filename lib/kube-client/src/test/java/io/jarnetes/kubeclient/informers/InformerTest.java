package io.jarnetes.kubeclient.informers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Phaser;
import org.junit.jupiter.api.Test;

class InformerTest {

    @Test
    void handlersOfTwoInformersCanReadEachOtherAtTheSameTime() {
        try (FakeCluster cluster = new FakeCluster(1, List.of(Resource.PODS, Resource.JOBS));
                ApiClient client = cluster.server().client();
                Informers informers = new Informers(client, Log.none(), cluster.supervisor())) {
            Informer pods = informers.of(Resource.PODS);
            Informer jobs = informers.of(Resource.JOBS);
            Phaser both = new Phaser(2);
            List<KubeObject> read = new CopyOnWriteArrayList<>();
            for (Informer informer : List.of(pods, jobs)) {
                informer.handle(
                        Informer.Handler.of(_ -> {
                            both.arriveAndAwaitAdvance();
                            read.addAll((informer == pods ? jobs : pods).list());
                        }));
            }
            cluster.settle();

            cluster.store().put(Resource.PODS, TestObjects.pod("pod"));
            cluster.store()
                    .put(
                            Resource.JOBS,
                            TestObjects.object("{'metadata': {'namespace': 'ns', 'name': 'job'}}"));
            cluster.settle();

            assertThat(read).extracting(KubeObject::name).containsExactlyInAnyOrder("pod", "job");
        }
    }
}
