package io.jarnetes.controllermanager.rootca;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TrustBundlePublisherTest {

    private static final Resource BUNDLES = Resource.CLUSTER_TRUST_BUNDLES;
    private static final String NAME =
            "kubernetes.io:kube-apiserver-serving:56d66c4982cee7c9b80102da";

    @AutoClose
    private final World world =
            new World(1, new Settings("the CA", null, null, Duration.ZERO, null, Duration.ZERO, 0));

    @Test
    void theBundleReplacesOthersOfItsSignerAndIsRepaired() {
        world.server().serve(BUNDLES);
        world.put(
                BUNDLES,
                "{metadata: {name: old}, spec: {signerName: kubernetes.io/kube-apiserver-serving}}");
        world.put(BUNDLES, "{metadata: {name: other}, spec: {signerName: example.com/mine}}");
        world.start(TrustBundlePublisher::start);
        assertThat(world.names(BUNDLES)).containsExactly(NAME, "other");
        world.edit(BUNDLES, NAME, "{spec: {trustBundle: wrong}}");
        world.settle();
        assertThat(world.get(BUNDLES, NAME).text("spec", "trustBundle")).isEqualTo("the CA");
        world.delete(BUNDLES, NAME);
        world.settle();
        assertThat(world.names(BUNDLES)).contains(NAME);
    }

    @Test
    void nothingIsWrittenUntilTheServerHasTheResource() {
        world.server().serve(BUNDLES);
        world.start(TrustBundlePublisher::start);
        world.server().refuse(_ -> ApiException.of(404, Trees.object()));
        world.delete(BUNDLES, NAME);
        world.advance(Duration.ofMinutes(1));
        assertThat(world.server().writes()).hasSize(1);
        world.server().refuse(_ -> null);
        world.advance(Duration.ofMinutes(1));
        assertThat(world.names(BUNDLES)).containsExactly(NAME);
    }
}
