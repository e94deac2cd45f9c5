package io.jarnetes.kubeclient.informers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Trees;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchLinesTest {

    private final List<String> skipped = new ArrayList<>();

    private WatchLines lines(String text) {
        return new WatchLines(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                new PartTable(),
                skipped::add);
    }

    @Test
    void readsOneObjectPerLine() throws IOException {
        String large = "x".repeat(40_000);
        try (WatchLines lines = lines("{\"a\":1}\n\n{\"b\":\"" + large + "\"}\n{\"cut\":")) {
            assertThat(lines.next()).hasToString("{\"a\":1}");
            assertThat(Trees.text(java.util.Objects.requireNonNull(lines.next()), "b"))
                    .isEqualTo(large);
            assertThat(lines.next()).isNull();
        }
    }

    @Test
    void skipsAndReportsWhatItCannotRead() throws IOException {
        String endless = "x".repeat(WatchLines.MAX_LINE_BYTES + 1);
        try (WatchLines lines = lines("oops\n" + endless + "\n{\"a\":1}\n")) {
            assertThat(lines.next()).hasToString("{\"a\":1}");
            assertThat(skipped)
                    .containsExactly(
                            "it is not a JSON object, or is too large or nested too deeply",
                            "it is longer than 33554432 bytes");
        }
    }
}
