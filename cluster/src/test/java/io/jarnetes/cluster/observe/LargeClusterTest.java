package io.jarnetes.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.network.Answer;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class LargeClusterTest {
    private static Answer page(String name, String next) {
        ObjectNode list = Trees.object();
        list.putObject("metadata").put("continue", next);
        list.putArray("items").addObject().putObject("metadata").put("name", name);
        return new Answer(200, "", list);
    }

    @Test
    void aListSucceedsOnlyWithAllItsPages() {
        Map<String, Answer> served = new HashMap<>(Map.of("/pods?x=y&limit=1", page("a", "b=")));
        Pages pages = new Pages(path -> served.getOrDefault(path, Answer.none("silent")), 1);
        assertThat(pages.forEach("/pods?x=y", _ -> {}).text()).isEqualTo("silent");
        served.put("/pods?x=y&limit=1&continue=b%3D", page("b", ""));
        List<String> names = new ArrayList<>();
        assertThat(pages.forEach("/pods?x=y", pod -> names.add(Trees.name(pod))).ok()).isTrue();
        assertThat(names).containsExactly("a", "b");
    }

    @Test
    void onlyALargeClusterGetsMoreTime() {
        Duration usual = Duration.ofSeconds(5);
        assertThat(new Patience(100, 200 << 20).stretch(usual)).isEqualTo(usual);
        assertThat(new Patience(2, 600 << 20).stretch(usual)).hasSeconds(15);
        assertThat(new Patience(1000, 3L << 30).stretch(usual)).hasSeconds(40);
    }
}
