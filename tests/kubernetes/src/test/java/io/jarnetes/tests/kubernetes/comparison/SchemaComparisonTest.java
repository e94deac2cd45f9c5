package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.Decoded;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.StoredDecoder;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Our resources and types are upstream's, by its discovery, its OpenAPI and its sample objects. */
@Tag("kubernetes")
@Tag("integration")
class SchemaComparisonTest {

    private static final TreeCodec CODEC = TreeCodec.of(Schema.builtIn());

    /** Upstream changes these fields when it converts an object, and we when we decode it. */
    private static final Pattern CONVERTED =
            Pattern.compile(
                    "\\S*/(serviceAccount|podCIDRs/0|podIPs/0/ip|stringData|data/stringDataKey"
                            + "|volumeClaimTemplates/0/(kind|apiVersion)):");

    /** Not the shared pair, which has the CRDs of other tests. */
    @AutoClose private static ServerPair servers;

    @BeforeAll
    static void start() throws Exception {
        servers = new ServerPair("schema.log", new Both<>(List.of(), List.of()));
    }

    /** The kinds that have samples in the module k8s.io/api, also those of subresources. */
    static Stream<GroupVersionKind> kinds() {
        Stream<GroupVersionKind> kinds =
                ResourceTable.known().all().stream()
                        .filter(each -> ResourceTable.removed(each) == Integer.MAX_VALUE)
                        .filter(each -> !each.group().matches("api(extensions|registration).*"))
                        // No artifact has the protobuf numbers of this alpha kind.
                        .filter(each -> !each.kind().equals("ResourcePoolStatusRequest"))
                        .flatMap(SchemaComparisonTest::kindsOf);
        return kinds.distinct();
    }

    private static Stream<GroupVersionKind> kindsOf(ResourceDefinition resource) {
        return Stream.concat(
                Stream.of(resource.gvk()),
                resource.subresources().stream()
                        .map(each -> each.kind())
                        .filter(each -> !each.kind().endsWith("Options")));
    }

    /** A sample has a value in every field. */
    @ParameterizedTest
    @MethodSource("kinds")
    void samplesAreReadWholeAndWrittenAlike(GroupVersionKind kind) throws Exception {
        String name =
                "%s.%s.%s"
                        .formatted(
                                kind.group().isEmpty() ? "core" : kind.group(),
                                kind.version(),
                                kind.kind());
        Path folder = UpstreamPrograms.path("api-samples");
        byte[] json = Files.readAllBytes(folder.resolve(name + ".json"));
        byte[] protobuf = Files.readAllBytes(folder.resolve(name + ".pb"));

        Decoded decoded = CODEC.decode(json, MediaType.JSON, kind);
        assertThat(decoded.strictErrors()).isEmpty();
        JsonNode ours = written(decoded.object());
        List<String> differences = new ArrayList<>();
        compare("", new Both<>(JsonMapper.shared().readTree(json), ours), differences);
        assertThat(differences).allMatch(each -> CONVERTED.matcher(each).lookingAt());
        if (differences.isEmpty() && CODEC.hasProtobuf(kind)) {
            assertThat(CODEC.encode(decoded.object(), MediaType.PROTOBUF)).isEqualTo(protobuf);
        }
        StoredDecoder.Stored stored = CODEC.stored().decode(protobuf);
        assertThat(stored.partial()).isFalse();
        // A version without numbers of its own is read as its successor.
        assertThat(written(stored.object().put("apiVersion", kind.apiVersion()))).isEqualTo(ours);
    }

    private static JsonNode written(ObjectNode object) {
        return JsonMapper.shared().readTree(CODEC.encode(object, MediaType.JSON));
    }

    @Test
    void discoveryIsUpstreams() throws Exception {
        List<String> differences = new ArrayList<>();
        Both<JsonNode> groups = get("/apis");
        compare("/apis", groups, differences);
        compare("/api/v1", get("/api/v1"), differences);
        for (String name : new TreeSet<>(groups.upstream().findValuesAsString("groupVersion"))) {
            compare(name, get("/apis/" + name), differences);
        }
        assertThat(differences).isEmpty();
    }

    @Test
    void openApiIsUpstreams() throws Exception {
        List<String> differences = new ArrayList<>();
        Both<JsonNode> v2 = get("/openapi/v2");
        compare("v2", v2.map(each -> each.required("definitions")), differences);
        assertThat(v2.ours().path("paths").propertyNames())
                .containsExactlyInAnyOrderElementsOf(v2.upstream().path("paths").propertyNames());
        for (String name : get("/openapi/v3").upstream().path("paths").propertyNames()) {
            if (name.matches("api/v1|apis/.*/.*")) {
                Both<JsonNode> v3 = get("/openapi/v3/" + name);
                compare("v3", v3.map(each -> each.requiredAt("/components/schemas")), differences);
            }
        }
        // Upstream lists these two types also under versions that it doesn't serve.
        differences.removeIf(each -> each.matches("(?s)\\S*\\.(DeleteOptions|WatchEvent)/x-kub.*"));
        assertThat(new TreeSet<>(differences)).isEmpty();
    }

    private static Both<JsonNode> get(String path) throws Exception {
        servers.await(path, 200);
        return servers.send("GET", path, "").map(reply -> reply.json());
    }

    /** Leaves out the descriptions, which are those of the Java client's version. */
    private static void compare(String path, Both<JsonNode> nodes, List<String> differences) {
        Both<JsonNode> both = nodes.map(SchemaComparisonTest::unwrapped);
        if (both.all(JsonNode::isObject)) {
            Set<String> names = new TreeSet<>(both.upstream().propertyNames());
            names.addAll(both.ours().propertyNames());
            names.removeIf(name -> name.equals("description") && !path.endsWith("/properties"));
            names.forEach(name ->
                    compare(path + "/" + name, both.map(each -> each.path(name)), differences));
        } else if (both.all(JsonNode::isArray) && both.ours().size() == both.upstream().size()) {
            for (int i = 0; i < both.ours().size(); i++) {
                int at = i;
                compare(path + "/" + i, both.map(each -> each.path(at)), differences);
            }
        } else if (!both.ours().equals(both.upstream())) {
            differences.add(
                    "%s: upstream has %.300s, and we %.300s%n"
                            .formatted(path, both.upstream(), both.ours()));
        }
    }

    /** A reference is wrapped in allOf only so that it can have a description. */
    private static JsonNode unwrapped(JsonNode node) {
        if (node instanceof ObjectNode object && node.at("/allOf/0/$ref").isString()) {
            return object.deepCopy().set("$ref", node.at("/allOf/0/$ref")).without("allOf");
        }
        return node;
    }
}
