package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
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
        assertThat(secret("hunter2\n").hide("hunter2 or aHVudGVyMgo=", "")).isEqualTo("*** or ***");
        assertThat(secret("a\"bc\nsecond").hide("a\\\"bc\\nsecond", "")).isEqualTo("***\\n***");
        assertThat(secret("token".repeat(400)).hide("cut " + "token".repeat(9), ""))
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
        ReportScope scope =
                new ReportScope(Set.of("mine"), Set.of("mine", "theirs"), Instant.EPOCH, List.of());
        assertThat(
                        scope.has(
                                ReadyCheckTest.tree(
                                        "metadata: {namespace: mine, resourceVersion: 1}"),
                                revision -> revision >= 5))
                .isTrue();
        assertThat(
                        scope.has(
                                ReadyCheckTest.tree(
                                        "metadata: {namespace: theirs, resourceVersion: 9}"),
                                revision -> revision >= 5))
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

    @Test
    void valuesInFilesAndUrlsAreHidden() {
        for (String file :
                List.of(
                        "db.password=hunter2",
                        "requirepass hunter2",
                        "Authorization: Bearer hunter2",
                        "  - hunter2",
                        "a: 1\npassword: 'hunter2' # old",
                        "{\"a\":1,\"password\":\"hunter2\"}",
                        "postgres://u:hunter2@db/x",
                        "jdbc:x?password=hunter2&ssl=true",
                        "<password>hunter2</password>")) {
            assertThat(secret(file).hide("password hunter2 is true", ""))
                    .as(file)
                    .isEqualTo("password *** is true");
        }
        assertThat(secret("operator").hide("User a:operator", "get pods by a:operator"))
                .isEqualTo("User a:operator");
    }

    @Test
    void aTimeOutKeepsTheConditionsIfTheClusterCannotBeRead() {
        KubernetesClient closed =
                new KubernetesClientBuilder()
                        .withConfig(
                                new ConfigBuilder(Config.empty())
                                        .withMasterUrl("http://127.0.0.1:0")
                                        .build())
                        .build();
        closed.close();
        Tree item =
                ReadyCheckTest.tree(
                        "status: {conditions: [{type: Ready, status: 'False', reason: NoLogin, message: hunter2}]}");
        assertThat(Report.onObject(closed, Controllers.ALL, item))
                .startsWith("Ready=False [NoLogin]\n  The cluster ")
                .doesNotContain("hunter2");
    }

    @Test
    void theControlPlanesOwnRefusalsComeLast() {
        ServerNotes.Note system = new ServerNotes.Note("", "", "system:kube-scheduler", "", "");
        ServerNotes.Note jane = new ServerNotes.Note("", "", "jane", "", "");
        ReportScope scope = new ReportScope(Set.of(), Set.of(), Instant.EPOCH, List.of());
        assertThat(
                        scope.activity(start -> new ServerNotes.Recent(0, List.of(system, jane)))
                                .notes())
                .containsExactly(jane, system);
    }
}
