package io.jarnetes.apiserver.server.registry.managedfields;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.kubemodel.Trees;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The refusal of an apply stays small, even if each of its errors has a very long path. */
class ApplyErrorsTest {

    private static final int FIELDS = 1000;

    private final TreeCodec codec = TreeCodec.of(Schema.builtIn());
    private final ServerSideApply apply =
            new ServerSideApply(new BuiltInKinds(Schema.builtIn(), codec), codec);

    @Test
    void undeclaredFields() {
        ObjectNode pod = blank();
        ObjectNode container = longContainer(pod);
        for (int i = 0; i < FIELDS; i++) {
            container.put("unknown" + i, true);
        }
        assertRefusedBriefly(blank(), pod, "field not declared in schema");
    }

    @Test
    void conflicts() {
        ObjectNode live = apply(blank(), withLimits("1"), "first");
        assertRefusedBriefly(live, withLimits("2"), "Apply failed with " + FIELDS + " conflicts");
    }

    private void assertRefusedBriefly(ObjectNode live, ObjectNode config, String text) {
        assertThatThrownBy(() -> apply(live, config, "second"))
                .isInstanceOf(ApiException.class)
                .message()
                .contains(text)
                .hasSizeLessThan(2 * FieldErrors.MAX_CHARACTERS);
    }

    private ObjectNode apply(ObjectNode live, ObjectNode config, String manager) {
        return apply.apply(live, blank(), config, manager, "", false, "2026-01-01T00:00:00Z");
    }

    private static ObjectNode withLimits(String amount) {
        ObjectNode pod = blank();
        ObjectNode limits = longContainer(pod).putObject("resources").putObject("limits");
        for (int i = 0; i < FIELDS; i++) {
            limits.put("example.com/r" + i, amount);
        }
        return pod;
    }

    private static ObjectNode longContainer(ObjectNode pod) {
        return pod.putObject("spec")
                .putArray("containers")
                .addObject()
                .put("name", "a".repeat(20_000));
    }

    private static ObjectNode blank() {
        return Trees.object().put("apiVersion", "v1").put("kind", "Pod");
    }
}
