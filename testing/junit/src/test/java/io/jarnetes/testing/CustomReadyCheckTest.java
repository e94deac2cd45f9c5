package io.jarnetes.testing;

import static io.jarnetes.testing.ReadyCheckTest.tree;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.jarnetes.testing.CustomReadyCheck.Model;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CustomReadyCheckTest {

    private static final String OPEN = "x-kubernetes-preserve-unknown-fields: true";

    @Group("example.org")
    @Version("v1")
    public static final class Plain extends CustomResource<Object, Plain.Status> {
        private static final long serialVersionUID = 1;

        public record Status(String url) {}
    }

    @Group("example.org")
    @Version("v1")
    public static final class Detailed extends CustomResource<Object, Detailed.Status> {
        private static final long serialVersionUID = 1;

        public record Status(int size, List<Condition> conditions) {}
    }

    private static Tree item(int generation, String status) {
        return tree(
                "metadata: {generation: %d}, spec: {replicas: 3}, status: %s"
                        .formatted(generation, status));
    }

    private static Readiness judge(String schema, Model model, String status) {
        Tree definition =
                tree(
                        "subresources: {status: {}}, schema: {openAPIV3Schema: {properties: {status: {%s}}}}"
                                .formatted(schema));
        return new CustomReadyCheck(definition, model).judge(item(3, status));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    UNREADY | UNREADY | UNREADY | type: object | {}
                    UNREADY | UNREADY | UNREADY | OPEN | {}
                    UNREADY | UNCLEAR | READY | OPEN | {url: a}
                    UNREADY | READY | READY | OPEN | {ready: true}
                    UNREADY | READY | READY | OPEN | {ready: 3/3}
                    UNREADY | UNCLEAR | READY | OPEN | {state: {failed: 0}}
                    UNREADY | UNREADY | UNREADY | OPEN | {ready: false}
                    UNREADY | UNREADY | UNREADY | OPEN | {ready: 0}
                    UNREADY | UNREADY | UNREADY | OPEN | {ready: 1/3}
                    UNREADY | UNREADY | UNREADY | OPEN | {errorMessage: boom}
                    UNREADY | READY | READY | OPEN | {phase: Ready, error: none}
                    UNREADY | READY | READY | OPEN | {phase: Forwarding, ready: true}
                    UNREADY | UNREADY | UNREADY | OPEN | {phase: Running, readyReplicas: 0}
                    UNREADY | UNREADY | UNREADY | OPEN | {availableReplicas: 2}
                    UNREADY | UNCLEAR | READY | OPEN | {readyReplicas: 3, availableReplicas: 0}
                    UNREADY | UNREADY | UNREADY | OPEN | {ready: true, observedGeneration: 2}
                    UNREADY | UNREADY | UNCLEAR | OPEN | {ready: true, conditions: [{type: Synced}]}
                    UNREADY | UNREADY | UNREADY | OPEN | {conditions: [{type: Ready, status: "False"}]}
                    READY | READY | READY | OPEN | {conditions: [{type: Ready, status: "True"}], observedGeneration: 0}
                    UNREADY | UNCLEAR | UNCLEAR | properties: {conditions: {}} | {url: a}
                    UNREADY | UNREADY | UNREADY | properties: {conditions: {}} | {conditions: []}
                    UNREADY | READY | READY | properties: {conditions: {}} | {phase: Synced, conditions: []}
                    READY | READY | READY | properties: {url: {}} | {url: a}
                    UNREADY | UNREADY | UNREADY | properties: {url: {}} | null
                    UNREADY | UNREADY | UNREADY | properties: {url: {default: a}} | {url: a}
                    UNREADY | UNREADY | UNREADY | properties: {ready: {}} | {url: a}
                    UNREADY | UNREADY | UNREADY | properties: {readyReplicas: {}} | {replicas: 3}
                    READY | READY | READY | type: string | Done
                    UNREADY | UNREADY | UNREADY | type: string | Pending
                    """)
    void theSchemaAndTheClassChooseTheRule(
            Readiness generic, Readiness with, Readiness without, String schema, String status) {
        assertThat(Model.values())
                .extracting(model -> judge(schema.replace("OPEN", OPEN), model, status))
                .containsExactly(generic, with, without);
    }

    @ParameterizedTest
    @CsvSource({
        "READY, Deployed OK RUNNING Ready",
        "UNCLEAR, Forwarding Enforcing FailoverReady FailedOver NoErrors Notified ScaledDown",
        "UNREADY, Pending CREATING IN_PROGRESS NotReady Failed Down Stopped TimedOut Unknown"
    })
    void onlyWholeWordsAreKnown(Readiness expected, String words) {
        for (String field : List.of("phase", "state", "status")) {
            assertThat(words.split(" ", -1))
                    .allMatch(word ->
                            judge(OPEN, Model.WITH_CONDITIONS, "{%s: %s}".formatted(field, word))
                                    == expected);
        }
    }

    @Test
    void withoutTheSubresourceTheStatusIsOneGenerationBehind() {
        CustomReadyCheck check =
                new CustomReadyCheck(
                        tree("schema: {openAPIV3Schema: {" + OPEN + "}}"),
                        Model.WITHOUT_CONDITIONS);
        assertThat(check.judge(item(3, "{observedGeneration: 2}"))).isEqualTo(Readiness.READY);
        String ready = "{conditions: [{type: Ready, status: 'True', observedGeneration: 1}]}";
        assertThat(check.judge(item(3, ready))).as("written twice").isEqualTo(Readiness.UNCLEAR);
        assertThat(check.judge(item(1, "{size: 0}")))
                .as("sent by its creator")
                .isEqualTo(Readiness.UNREADY);
    }

    @Test
    void aKindWithoutAStatusIsReadyUnlessItsCrdAnnouncesOne() {
        assertThat(new CustomReadyCheck(tree("name: v1"), Model.GENERIC).judge(item(1, "null")))
                .isEqualTo(Readiness.READY);
        assertThat(
                        new CustomReadyCheck(tree("subresources: {status: {}}"), Model.GENERIC)
                                .dropsStatus())
                .isTrue();
    }

    @Test
    void aClassShowsWhetherItHasConditions() {
        KubernetesSerialization json = new KubernetesSerialization();
        assertThat(Model.of(json, new GenericKubernetesResource())).isEqualTo(Model.GENERIC);
        assertThat(Model.of(json, new Detailed())).isEqualTo(Model.WITH_CONDITIONS);
        assertThat(Model.of(json, new Plain())).isEqualTo(Model.WITHOUT_CONDITIONS);
        assertThat(Model.of(json, new WaitingTest.Shop())).isEqualTo(Model.WITHOUT_CONDITIONS);
    }
}
