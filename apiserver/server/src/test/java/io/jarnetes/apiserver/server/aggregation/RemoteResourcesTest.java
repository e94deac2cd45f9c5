package io.jarnetes.apiserver.server.aggregation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RemoteResourcesTest {

    /** Reads a list that repeats these entries, with a number in place of {@code #}. */
    private static List<ResourceDefinition> read(int times, String entries) throws IOException {
        String json =
                IntStream.range(0, times)
                        .mapToObj(i -> entries.replace("#", String.valueOf(i)))
                        .collect(joining(",", "{'resources':[", "]}"));
        return RemoteResources.read(
                new GroupVersion("example.com", "v1"), json.replace('\'', '"').getBytes(UTF_8));
    }

    @Test
    void eachResourceGetsItsOwnSubresources() throws IOException {
        assertThat(read(5_000, "{'name':'r#/status'},{'name':'r#'}"))
                .hasSize(5_000)
                .allSatisfy(resource -> assertThat(resource.subresources()).hasSize(1));
    }

    @Test
    void repeatedNamesAndSubresourcesWithoutAResourceDoNotCount() throws IOException {
        assertThat(read(40_000, "{'name':'r'},{'name':'pods/metric#'}")).hasSize(1);
    }

    @Test
    void tooManyResourcesAreRefused() {
        assertThatThrownBy(() -> read(40_000, "{'name':'r#'}"))
                .hasMessage(
                        "the server lists 40000 resources and subresources, and at most 10000 are allowed");
        assertThatThrownBy(() -> read(501, "{'name':'r#','verbs':['watch']}"))
                .hasMessageContaining("501 resources that can be watched");
    }
}
