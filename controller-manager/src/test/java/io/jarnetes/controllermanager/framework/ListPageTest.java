package io.jarnetes.controllermanager.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import org.junit.jupiter.api.Test;

class ListPageTest {
    @Test
    void pagesOfLargeObjectsStaySmall() {
        try (World world = new World();
                ApiClient client = world.server().client()) {
            for (int i = 0; i < 20; i++) {
                world.store()
                        .create(
                                Resource.CONFIG_MAPS,
                                "ns",
                                Json.of(
                                        "metadata",
                                        Json.of("name", "m" + i),
                                        "data",
                                        Json.of("a", "x".repeat(250_000))));
            }

            assertThat(ListPage.all(client, Resource.CONFIG_MAPS.path("ns"), "application/json"))
                    .extracting(page -> page.items().size())
                    .containsExactly(10, 8, 2);
        }
    }
}
