package io.jarnetes.testing;

import static io.jarnetes.testing.ReadyCheckTest.tree;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomReadyCheckTest {

    private static final String OPEN = "x-kubernetes-preserve-unknown-fields: true";

    private static Tree item(int generation, String status) {
        return tree(
                "metadata: {generation: %d}, spec: {replicas: 3}, status: %s"
                        .formatted(generation, status));
    }

    private static boolean judge(String schema, boolean generic, String status) {
        Tree definition =
                tree(
                        "subresources: {status: {}}, schema: {openAPIV3Schema: {properties: {status: {%s}}}}"
                                .formatted(schema));
        return new CustomReadyCheck(definition, generic).isReady(item(3, status));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | false | type: object | {}
                    false | false | OPEN | {}
                    false | false | OPEN | {url: a}
                    false | true | OPEN | {ready: true}
                    false | true | OPEN | {ready: 3/3}
                    false | false | OPEN | {state: {failed: 0}}
                    false | false | OPEN | {ready: false}
                    false | false | OPEN | {ready: 0}
                    false | false | OPEN | {ready: 1/3}
                    false | false | OPEN | {errorMessage: boom}
                    false | true | OPEN | {phase: Ready, error: none}
                    false | false | OPEN | {phase: SyncFailed, ready: true}
                    false | false | OPEN | {phase: Running, readyReplicas: 0}
                    false | false | OPEN | {availableReplicas: 2}
                    false | true | OPEN | {readyReplicas: 3, availableReplicas: 0}
                    false | false | OPEN | {ready: true, observedGeneration: 2}
                    false | false | OPEN | {ready: true, conditions: [{type: Synced}]}
                    false | false | OPEN | {conditions: [{type: Ready, status: "False"}]}
                    true | true | OPEN | {conditions: [{type: Ready, status: "True"}], observedGeneration: 0}
                    false | false | properties: {conditions: {}} | {url: a}
                    false | false | properties: {conditions: {}} | {conditions: []}
                    false | true | properties: {conditions: {}} | {phase: Synced, conditions: []}
                    false | false | properties: {message: {}} | {message: cannot sync}
                    true | true | properties: {phase: {}} | {phase: Ready}
                    false | false | properties: {url: {}} | null
                    false | false | properties: {phase: {default: Ready}} | {phase: Ready}
                    false | false | properties: {ready: {}} | {url: a}
                    false | false | properties: {readyReplicas: {}} | {replicas: 3}
                    true | true | type: string | Done
                    false | false | type: string | Pending
                    """)
    void theSchemaAndTheClassChooseTheRule(
            boolean generic, boolean typed, String schema, String status) {
        assertThat(List.of(true, false))
                .map(model -> judge(schema.replace("OPEN", OPEN), model, status))
                .containsExactly(generic, typed);
    }

    @ParameterizedTest
    @CsvSource({
        "true, Deployed OK RUNNING Ready",
        "false, SyncFailed Forwarding Enforcing FailoverReady FailedOver NoErrors Notified ScaledDown",
        "false, Pending CREATING IN_PROGRESS NotReady Failed Down Stopped TimedOut Unknown"
    })
    void onlyWholeWordsAreKnown(boolean expected, String words) {
        for (String field : List.of("phase", "state", "status")) {
            assertThat(words.split(" ", -1))
                    .allMatch(word ->
                            judge(OPEN, false, "{%s: %s}".formatted(field, word)) == expected);
        }
    }

    @Test
    void withoutTheSubresourceTheStatusIsOneGenerationBehind() {
        CustomReadyCheck check =
                new CustomReadyCheck(tree("schema: {openAPIV3Schema: {" + OPEN + "}}"), false);
        assertThat(check.isReady(item(3, "{ready: true, observedGeneration: 2}"))).isTrue();
        String ready = "{conditions: [{type: Ready, status: 'True', observedGeneration: 1}]}";
        assertThat(check.isReady(item(3, ready))).as("changed since").isFalse();
        assertThat(check.isReady(item(1, "{ready: true}"))).as("sent by its creator").isFalse();
    }

    @Test
    void aKindWithoutAStatusIsReadyUnlessItsCrdAnnouncesOne() {
        assertThat(new CustomReadyCheck(tree("name: v1"), true).isReady(item(1, "null"))).isTrue();
        assertThat(new CustomReadyCheck(tree("subresources: {status: {}}"), true).dropsStatus())
                .isTrue();
    }
}
