package io.jarnetes.apiserver.server.admission.policies;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class PolicyLanguageTest {

    @Test
    void theErrorsOfManyVariablesAreNotAllKept() {
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        ArrayNode variables = spec.putArray("variables");
        for (int i = 0; i < 100; i++) {
            variables.addObject().put("name", "v" + i).put("expression", "@".repeat(3_000));
        }
        // Each error has about 0.3 MB.
        assertThat(PolicyLanguage.of(spec).variables().size()).isEqualTo(4);
    }
}
