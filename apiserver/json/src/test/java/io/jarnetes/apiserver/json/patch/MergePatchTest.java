package io.jarnetes.apiserver.json.patch;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Trees;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class MergePatchTest {

    @Test
    void nullFieldsInsideListsAreRemoved() throws PatchException {
        JsonNode patch = JsonMapper.shared().readTree("{\"a\": [{\"b\": null, \"c\": 1}, null]}");
        assertThat(MergePatch.apply(Trees.object(), patch).toString())
                .isEqualTo("{\"a\":[{\"c\":1},null]}");
    }
}
