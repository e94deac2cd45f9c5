package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportTest {

    private static SecretValues secret(String value) {
        String encoded = Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
        return new SecretValues(List.of(new Tree(Map.of("data", Map.of("key", encoded)))));
    }

    @Test
    void secretValuesAreHiddenInEveryForm() {
        assertThat(secret("hunter2\n").hide("hunter2 or aHVudGVyMgo=")).isEqualTo("*** or ***");
        assertThat(secret("a\"bc\nsecond").hide("a\\\"bc\\nsecond")).isEqualTo("***\\n***");
        assertThat(secret("token".repeat(400)).hide("cut " + "token".repeat(9)))
                .isEqualTo("cut ***");
    }

    @Test
    void manyLinesOfOneKindDoNotDisplaceOthers() {
        List<String> lines = new ArrayList<>();
        new Report(secret(""), lines::add)
                .section(
                        "Not ready",
                        IntStream.range(0, 100)
                                .mapToObj(i ->
                                        new Report.Line(
                                                i < 99 ? "Pod" : "Job",
                                                "no" + i,
                                                "x".repeat(900))));
        assertThat(lines)
                .hasSize(6)
                .endsWith("    no99: " + "x".repeat(400) + "...", "    and 96 more");
    }

    @Test
    void aBrokenReportKeepsItsLinesAndTheInterrupt() {
        Thread.currentThread().interrupt();
        String text =
                Report.collect(
                        Duration.ofMinutes(1),
                        out -> {
                            out.accept("first");
                            throw new IllegalStateException("hunter2");
                        });
        assertThat(Thread.interrupted()).isTrue();
        assertThat(text)
                .isEqualTo("first\n  The cluster can't be read: java.lang.IllegalStateException");
    }

    @Test
    void aHangingReportIsGivenUp() {
        String text =
                Report.collect(
                        Duration.ofMillis(1),
                        out -> {
                            try {
                                new CountDownLatch(1).await();
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        });
        assertThat(text).isEqualTo("  The cluster didn't answer in time.");
    }

    @Test
    void parallelTestsAreLeftOut() {
        Report.Scope scope =
                new Report.Scope(Set.of("mine"), Set.of("mine", "theirs"), Instant.EPOCH);
        assertThat(
                        scope.has(
                                ReadyCheckTest.tree(
                                        "metadata: {namespace: mine, resourceVersion: 1}"),
                                5))
                .isTrue();
        assertThat(
                        scope.has(
                                ReadyCheckTest.tree(
                                        "metadata: {namespace: theirs, resourceVersion: 9}"),
                                5))
                .isFalse();
        assertThat(scope.has(new ServerNotes.Note("", "theirs", "admin", "", ""))).isFalse();
        assertThat(
                        scope.has(
                                new ServerNotes.Note(
                                        "", "", "system:serviceaccount:theirs:a", "", "")))
                .isFalse();
        assertThat(scope.has(new ServerNotes.Note("", "", "system:serviceaccount:mine:a", "", "")))
                .isTrue();
    }
}
