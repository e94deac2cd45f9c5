package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.UnknownFieldSet;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.GoNumbers;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object in one version of its kind, and every way to read and change it.
 *
 * @param collection the path of its resource
 */
record ServedObject(GroupVersionKind kind, String collection, String name) {
    static final String JSON = "application/json";
    static final String YAML = "application/yaml";
    static final String MERGE = "application/merge-patch+json";
    static final String STRATEGIC = "application/strategic-merge-patch+json";
    static final String JSON_PATCH = "application/json-patch+json";
    static final String APPLY = "application/apply-patch+yaml";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String TABLE = JSON + ";as=Table;v=v1;g=meta.k8s.io";
    private static final String METADATA =
            JSON + ";as=PartialObjectMetadataList;v=v1;g=meta.k8s.io";
    private static final TreeCodec CODEC = TreeCodec.of(Schema.builtIn());

    String path() {
        return collection + "/" + name;
    }

    static Map<String, String> admin(String header, String value) {
        return Map.of("Authorization", "Bearer admin", header, value);
    }

    static byte[] read(ServedClient client, String path, String accept) throws Exception {
        HttpResponse<InputStream> response = client.stream(path, admin("Accept", accept));
        try (InputStream in = response.body()) {
            byte[] body = in.readAllBytes();
            assertThat(response.statusCode())
                    .as(() -> path + " as " + accept + ": " + new String(body, UTF_8))
                    .isEqualTo(200);
            return body;
        }
    }

    ObjectNode get(ServedClient client) throws Exception {
        return (ObjectNode) JsonText.read(read(client, path(), JSON));
    }

    /** Checks that every read gives the same object, and returns it. */
    ObjectNode readInEveryWay(ServedClient client) throws Exception {
        byte[] json = read(client, path(), JSON);
        ObjectNode object = (ObjectNode) JsonText.read(json);
        // A typed client must be able to read it.
        assertSame("decoded", object, CODEC.decode(json, MediaType.JSON, kind).object());
        String list = collection + "?fieldSelector=metadata.name%3D" + name;
        assertSame("list", object, JsonText.read(read(client, list, JSON)).at("/items/0"));
        assertSame("YAML", object, Yaml.read(read(client, list, YAML)).tree().at("/items/0"));
        JsonNode table = JsonText.read(read(client, list + "&includeObject=Object", TABLE));
        assertSame("Table", object, table.at("/rows/0/object"));
        assertThat(JsonText.read(read(client, path(), TABLE)).at("/rows/0/cells"))
                .hasSizeGreaterThanOrEqualTo(table.path("columnDefinitions").size());
        try (BufferedReader events = client.lines(list + "&watch=1", admin("Accept", JSON))) {
            assertSame(
                    "watch",
                    object,
                    ExtremeValues.json(Objects.requireNonNull(events.readLine())).path("object"));
        }
        // As upstream's, a list of metadata lacks the annotations that a conversion to v1 adds.
        if (!kind.apiVersion().equals("autoscaling/v1")) {
            assertSame(
                    "metadata",
                    object.deepCopy().retain("metadata"),
                    JsonText.read(read(client, list, METADATA)).at("/items/0"));
        }
        if (CODEC.hasProtobuf(kind)) {
            assertSame(
                    "protobuf list", object, decode(read(client, list, PROTOBUF)).at("/items/0"));
            try (DataInputStream frames =
                    new DataInputStream(
                            client.stream(list + "&watch=1", admin("Accept", PROTOBUF)).body())) {
                assertSame(
                        "protobuf watch",
                        object,
                        decode(field(field(frames.readNBytes(frames.readInt()), 2), 1)));
            }
        }
        return object;
    }

    private JsonNode decode(byte[] protobuf) throws Exception {
        return CODEC.decode(protobuf, MediaType.PROTOBUF, kind).object();
    }

    private static byte[] field(byte[] message, int number) throws Exception {
        return UnknownFieldSet.parseFrom(message)
                .getField(number)
                .getLengthDelimitedList()
                .getFirst()
                .toByteArray();
    }

    /** Compares two reads, unless one of the server's own controllers has written in between. */
    static void assertSame(String what, JsonNode expected, JsonNode actual) {
        assertThat(Trees.name(actual))
                .as(() -> what + ": " + actual)
                .isEqualTo(Trees.name(expected));
        if (version(expected).equals(version(actual))) {
            assertThat(comparable(actual)).as(what).isEqualTo(comparable(expected));
        }
    }

    private static String version(JsonNode object) {
        return Trees.text(object, "metadata", "resourceVersion");
    }

    /** The items of a list have no kind, and YAML spells numbers in its own way. */
    private static String comparable(JsonNode object) {
        return GoJson.text(
                ((ObjectNode) GoNumbers.rewritten(object)).remove(List.of("kind", "apiVersion")));
    }

    /** Adds a label by each kind of patch. */
    void patchInEveryWay(ServedClient client) throws Exception {
        String labelled =
                """
                {"apiVersion":"%s","kind":"%s","metadata":{"name":"%s","labels":{"%s":"a"}}}\
                """;
        List<String> types =
                CODEC.hasProtobuf(kind) ? List.of(MERGE, APPLY, STRATEGIC) : List.of(MERGE, APPLY);
        for (String type : types) {
            String label = "by" + types.indexOf(type);
            String body = labelled.formatted(kind.apiVersion(), kind.kind(), name, label);
            ServedClient.Reply reply =
                    client.call(
                            "PATCH",
                            path() + "?fieldManager=kubectl",
                            admin("Content-Type", type),
                            body);
            if (type.equals(APPLY) && reply.body().contains("omits all key fields")) {
                // As in upstream, only the other patches work once a list item lacks its key.
                assertThat(reply.status()).isEqualTo(500);
                continue;
            }
            assertThat(reply.status()).as("%s: %s", type, reply.body()).isEqualTo(200);
            assertThat(ExtremeValues.json(reply.body()).at("/metadata/labels").has(label))
                    .as(type)
                    .isTrue();
        }
    }

    /** Deletes it. It may remain for a finalizer, because no controller manager runs. */
    void delete(ServedClient client) throws Exception {
        ServedClient.Reply deleted = client.call("DELETE", path(), admin("Accept", JSON), "");
        assertThat(deleted.status()).as(deleted.body()).isIn(200, 202);
        ServedClient.Reply left = client.call("GET", path(), admin("Accept", JSON), "");
        assertThat(left.status() == 404 || left.body().contains("deletionTimestamp"))
                .as(left.body())
                .isTrue();
    }
}
