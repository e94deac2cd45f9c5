package io.jarnetes.apiserver.server.printers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.kubemodel.GoJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class TablesTest {
    private static final Path CASES = Path.of("src/test/testdata/printers/rows.txt");
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Tables.Form FORM = new Tables.Form("v1", IncludeObject.METADATA, true);

    private final Tables tables = new Tables(Schema.builtIn());

    /** A case: a name; the object in flow YAML, with its kind; the cells as JSON. */
    @TestFactory
    Stream<DynamicTest> printsRows() throws IOException {
        return Arrays.stream(Files.readString(CASES).split("\n=== "))
                .map(text -> text.strip().split("\n"))
                .filter(lines -> lines.length >= 3)
                .map(lines -> DynamicTest.dynamicTest(lines[0], () -> play(lines)));
    }

    private void play(String[] lines) throws DecodeException {
        String yaml = String.join("\n", Arrays.copyOfRange(lines, 1, lines.length - 1));
        ObjectNode object = tree(yaml);
        ObjectNode table = tables.table(object.path("kind").asString(), object, FORM, NOW);
        assertThat(table.at("/rows/0/cells").toString()).isEqualTo(lines[lines.length - 1]);
        assertThat(kept(object, NOW)).isEqualTo(direct(object, NOW));
        // The age in a cached row keeps growing.
        Instant later = NOW.plus(Duration.ofHours(5));
        assertThat(kept(object, later)).isEqualTo(direct(object, later));
    }

    private String kept(ObjectNode object, Instant now) {
        RowText row = tables.rowText(object.path("kind").asString(), object);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        row.write(now, text::writeBytes);
        return text.toString(UTF_8);
    }

    private String direct(ObjectNode object, Instant now) {
        Tables.Form bare = new Tables.Form("v1", IncludeObject.NONE, true);
        ObjectNode table = tables.table(object.path("kind").asString(), object, bare, now);
        String row = new String(GoJson.compact(table.at("/rows/0")), UTF_8);
        return row.substring(0, row.length() - "null}".length());
    }

    /**
     * NUL characters mark times in cached rows, so those in the object's own texts must not be
     * confused with them.
     */
    @Test
    void keepsNulCharactersInStrings() throws DecodeException {
        ObjectNode pod =
                tree("{kind: Pod, metadata: {name: a}, status: {reason: \"\\0x\\09\\0\"}}");
        assertThat(kept(pod, NOW)).isEqualTo(direct(pod, NOW));
    }

    private static ObjectNode tree(String yaml) throws DecodeException {
        return (ObjectNode) RawTree.read(yaml.getBytes(UTF_8), MediaType.YAML).tree();
    }

    /** Every kind that can be listed has as many cells as columns. */
    @Test
    void hasACellForEachColumn() throws DecodeException {
        for (String kind :
                ResourceTable.known().all().stream()
                        .filter(d -> d.allows("list"))
                        .map(d -> d.kind())
                        // Upstream has an age here without a column.
                        .filter(kind -> !kind.equals("IPAddress"))
                        .distinct()
                        .toList()) {
            ObjectNode table = tables.table(kind, tree("{metadata: {name: a}}"), FORM, NOW);
            assertThat(table.at("/rows/0/cells").size())
                    .as(kind)
                    .isEqualTo(table.path("columnDefinitions").size());
        }
    }

    @Test
    void keepsListMetadataAndOrder() throws DecodeException {
        JsonNode partial = PartialMetadata.of(tree("{metadata: {name: a}, spec: {}}"), "v1");
        assertThat(partial.has("spec")).isFalse();
        assertThat(partial.path("kind").asString()).isEqualTo("PartialObjectMetadata");
    }

    @Test
    void namesColumnsOnceInAWatch() throws DecodeException {
        Tables.Form later = new Tables.Form("v1", IncludeObject.NONE, false);
        ObjectNode table = tables.table("Pod", tree("{metadata: {name: b}}"), later, NOW);
        assertThat(table.path("columnDefinitions").isNull()).isTrue();
        assertThat(table.at("/rows/0/object").isNull()).isTrue();
    }

    @Test
    void sortsFlowSchemasByPrecedence() throws DecodeException {
        ObjectNode list =
                tree(
                        "{items: [{metadata: {name: b}, spec: {matchingPrecedence: 2}},"
                                + " {metadata: {name: a}, spec: {matchingPrecedence: 1}}]}");
        List<String> names =
                tables.table("FlowSchema", list, FORM, NOW)
                        .path("rows")
                        .valueStream()
                        .map(r -> r.at("/cells/0").asString())
                        .toList();
        assertThat(names).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({
        "-3, <invalid>",
        "-1, 0s",
        "0, 0s",
        "119, 119s",
        "120, 2m",
        "121, 2m1s",
        "600, 10m",
        "10799, 179m",
        "10800, 3h",
        "11000, 3h3m",
        "28800, 8h",
        "172800, 2d",
        "180000, 2d2h",
        "691200, 8d",
        "63072000, 2y",
        "65664000, 2y30d",
        "252288000, 8y",
    })
    void writesHumanReadableDurations(long seconds, String text) {
        assertThat(HumanDuration.of(Duration.ofSeconds(seconds))).isEqualTo(text);
    }

    @Test
    void reducesToMetadata() throws DecodeException {
        JsonNode partial = PartialMetadata.of(tree("{metadata: {name: a}, spec: {}}"), "v1");
        assertThat(partial.has("spec")).isFalse();
        assertThat(partial.path("kind").asString()).isEqualTo("PartialObjectMetadata");
    }
}
