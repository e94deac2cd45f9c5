package io.jarnetes.backup.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.values.ObjectChanges.Change;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What differs between two objects. */
class ObjectChangesTest {

    private static ObjectNode object(String json) {
        return (ObjectNode) new JsonMapper().readTree(json.replace('\'', '"'));
    }

    @Test
    void fieldsByTheirPaths() {
        ObjectNode before =
                object(
                        "{'metadata': {'annotations': {'a.io/b': '1'}}, 'spec': {'replicas': 1, 'c': [{'image': 'a'}, {'image': 'b'}]}}");
        ObjectNode after =
                object(
                        "{'metadata': {'annotations': {'a.io/b': '2'}}, 'spec': {'c': [{'image': 'x'}], 'paused': true}}");
        assertThat(ObjectChanges.between(before, after))
                .extracting(Change::path)
                .containsExactly(
                        "metadata.annotations[a.io/b]",
                        "spec.c[0].image",
                        "spec.c[1]",
                        "spec.paused",
                        "spec.replicas");
        assertThat(ObjectChanges.areas(before, after))
                .containsExactly("metadata.annotations", "spec.c", "spec.paused", "spec.replicas");
        assertThat(ObjectChanges.between(after, after)).isEmpty();
    }

    @Test
    void writersAreManagersWithChangedEntries() {
        ObjectNode before =
                object("{'metadata': {'managedFields': [{'manager': 'kubectl', 'time': '1'}]}}");
        ObjectNode after =
                object(
                        "{'metadata': {'managedFields': [{'manager': 'kubectl', 'time': '1', 'fieldsV1': {}}, {'manager': 'node', 'time': '1'}]}}");
        assertThat(ObjectChanges.writers(null, before)).containsExactly("kubectl");
        assertThat(ObjectChanges.writers(before, after)).containsExactly("node");
        assertThat(ObjectChanges.withoutManagedFields(after)).isEqualTo(object("{'metadata': {}}"));
    }
}
