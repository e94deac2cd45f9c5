package io.jarnetes.apiserver.server.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class WriteGuardsTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private Consumer<AdmissionAttributes> mutation = _ -> {};

    @AutoClose
    private final TestApi api =
            new TestApi(
                    new FakeEtcdKv(),
                    Clock.systemUTC(),
                    new AdmissionChain(List.of(new Mutating())));

    private final class Mutating implements AdmissionPlugin {
        @Override
        public String name() {
            return "Test";
        }

        @Override
        public boolean handles(Operation operation) {
            return true;
        }

        @Override
        public void mutate(AdmissionAttributes attributes) {
            mutation.accept(attributes);
        }
    }

    private TestApi.Result create(String name) {
        return api.call(
                "POST", MAPS, "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{\"a\":\"b\"}}");
    }

    private static ObjectNode metadata(AdmissionAttributes attributes) {
        return Meta.of(Objects.requireNonNull(attributes.object()));
    }

    @Test
    void ownersThatAdmissionRepeatsAreDropped() {
        ObjectNode owner =
                Trees.object()
                        .put("apiVersion", "v1")
                        .put("kind", "Pod")
                        .put("name", "p")
                        .put("uid", "1");
        mutation = each -> metadata(each).putArray("ownerReferences").add(owner).add(owner);
        assertThat(create("a").body().at("/metadata/ownerReferences")).containsExactly(owner);
    }

    @Test
    void deletingACollectionStopsWhenItsClientLeaves() {
        create("a");
        create("b");
        RecordedResponse response = new RecordedResponse();
        mutation = _ -> response.close();
        assertThat(api.call(response, "DELETE", MAPS, "").status()).isEqualTo(504);
        assertThat(api.call("GET", MAPS, "").body().path("items")).hasSize(2);
    }

    @Test
    void aJsonPatchHasLimits() {
        create("a");
        String test = "{\"op\":\"test\",\"path\":\"/data/a\",\"value\":\"b\"}";
        assertThat(patch(Stream.generate(() -> test).limit(10_000))).isEqualTo(200);
        assertThat(patch(Stream.generate(() -> test).limit(10_001))).isEqualTo(413);
        // Each copy doubles the size.
        String copy = "{\"op\":\"copy\",\"from\":\"/x\",\"path\":\"/x/-\"}";
        String add = "{\"op\":\"add\",\"path\":\"/x\",\"value\":[\"" + "x".repeat(10_000) + "\"]}";
        assertThat(patch(Stream.iterate(add, _ -> copy).limit(10))).isEqualTo(422);
    }

    private int patch(Stream<String> operations) {
        return api.call(
                        "PATCH",
                        MAPS + "/a",
                        operations.toList().toString(),
                        "Content-Type",
                        "application/json-patch+json")
                .status();
    }
}
