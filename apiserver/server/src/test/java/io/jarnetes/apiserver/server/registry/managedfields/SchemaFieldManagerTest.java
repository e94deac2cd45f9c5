package io.jarnetes.apiserver.server.registry.managedfields;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.registry.builtin.BuiltInKinds;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class SchemaFieldManagerTest {

    private final Schema schema = Schema.builtIn();
    private final TreeCodec codec = TreeCodec.of(schema);
    private final SchemaFieldManager manager =
            new SchemaFieldManager(new BuiltInKinds(schema, codec), codec);

    private ObjectNode read(String yaml, String version, String kind) throws DecodeException {
        GroupVersionKind expected = new GroupVersionKind("apps", version, kind);
        byte[] body = yaml.getBytes(StandardCharsets.UTF_8);
        return codec.decode(body, MediaType.YAML, expected).object();
    }

    private static final String DEPLOYMENT =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: d, labels: {app: d}}
            spec:
              replicas: 2
              selector: {matchLabels: {app: d}}
              strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%}}
              template:
                metadata: {labels: {app: d}}
                spec:
                  containers:
                  - name: nginx
                    image: nginx
                    ports: [{containerPort: 80, protocol: TCP}]
            """;

    @Test
    void aCreateOwnsAllFields() throws DecodeException {
        ObjectNode object = read(DEPLOYMENT, "v1", "Deployment");
        manager.noteUpdate(
                GroupVersionKind.of(object),
                object,
                null,
                "kubectl-create",
                "",
                "2026-01-01T00:00:00Z");
        assertThat(object.path("metadata").path("managedFields").get(0).path("fieldsV1").toString())
                .isEqualTo(
                        "{\"f:metadata\":{\"f:labels\":{\".\":{},\"f:app\":{}}},"
                                + "\"f:spec\":{\"f:replicas\":{},\"f:selector\":{},"
                                + "\"f:strategy\":{\"f:rollingUpdate\":{\".\":{},\"f:maxSurge\":{}},"
                                + "\"f:type\":{}},\"f:template\":{\"f:metadata\":{\"f:labels\":"
                                + "{\".\":{},\"f:app\":{}}},\"f:spec\":{\"f:containers\":"
                                + "{\"k:{\\\"name\\\":\\\"nginx\\\"}\":{\".\":{},\"f:image\":{},"
                                + "\"f:name\":{},\"f:ports\":{\".\":{},"
                                + "\"k:{\\\"containerPort\\\":80,\\\"protocol\\\":\\\"TCP\\\"}\":"
                                + "{\".\":{},\"f:containerPort\":{},\"f:protocol\":{}}},"
                                + "\"f:resources\":{}}}}}}}");
    }

    @Test
    void anUpdateTakesOverChangedFields() throws DecodeException {
        ObjectNode object = read(DEPLOYMENT, "v1", "Deployment");
        manager.noteUpdate(
                GroupVersionKind.of(object), object, null, "one", "", "2026-01-01T00:00:00Z");
        ObjectNode changed = object.deepCopy();
        ((ObjectNode) changed.get("spec")).put("replicas", 5);
        manager.noteUpdate(
                GroupVersionKind.of(changed), changed, object, "two", "", "2026-01-02T00:00:00Z");
        var entries = changed.path("metadata").path("managedFields");
        assertThat(entries.size()).isEqualTo(2);
        assertThat(entries.get(0).path("manager").asString()).isEqualTo("one");
        assertThat(entries.get(0).path("fieldsV1").path("f:spec").has("f:replicas")).isFalse();
        assertThat(entries.get(1).path("fieldsV1").toString())
                .isEqualTo("{\"f:spec\":{\"f:replicas\":{}}}");
    }

    @Test
    void anUnchangedUpdateTakesOverNothing() throws DecodeException {
        ObjectNode object = read(DEPLOYMENT, "v1", "Deployment");
        manager.noteUpdate(
                GroupVersionKind.of(object), object, null, "one", "", "2026-01-01T00:00:00Z");
        ObjectNode same = object.deepCopy();
        manager.noteUpdate(
                GroupVersionKind.of(same), same, object, "two", "", "2026-01-02T00:00:00Z");
        assertThat(same).isEqualTo(object);
    }

    @Test
    void theOldestUpdatesAreJoined() {
        ObjectNode object = Trees.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        for (int i = 10; i < 22; i++) {
            ObjectNode old = object.deepCopy();
            object.withObject("/data").put("k" + i, "v");
            manager.noteUpdate(
                    GroupVersionKind.of(object),
                    object,
                    i == 10 ? null : old,
                    "m" + i,
                    "",
                    "2026-01-" + i + "T00:00:00Z");
        }
        List<ManagedEntry> entries = ManagedEntry.read(object);
        assertThat(entries)
                .extracting(ManagedEntry::manager)
                .hasSize(10)
                .startsWith("ancient-changes", "m13");
        assertThat(entries.getFirst().fields().toTree().path("f:data").propertyNames())
                .containsExactly(".", "f:k10", "f:k11", "f:k12");
    }
}
