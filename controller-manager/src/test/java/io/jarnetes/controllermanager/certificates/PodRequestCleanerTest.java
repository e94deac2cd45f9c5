package io.jarnetes.controllermanager.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PodRequestCleanerTest {

    private static final Resource REQUESTS = Resource.POD_CERTIFICATE_REQUESTS;

    @AutoClose private final World world = new World();

    @Test
    void aRequestIsDeletedAfterFifteenMinutes() {
        world.server().serve(REQUESTS);
        world.start(PodRequestCleaner::start);
        world.store().create(REQUESTS, "ns", Json.of("metadata", Json.of("name", "r")));
        world.advance(Duration.ofMinutes(15).minusSeconds(1));
        assertThat(world.names(REQUESTS)).containsExactly("r");
        world.advance(Duration.ofSeconds(1));
        assertThat(world.names(REQUESTS)).isEmpty();
    }
}
