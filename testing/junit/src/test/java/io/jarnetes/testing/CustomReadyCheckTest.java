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
        return tree("metadata: {generation: %d}, status: %s".formatted(generation, status));
    }

    private static boolean isReady(String schema, Model model, String status) {
        Tree definition =
                tree(
                        "subresources: {status: {}}, schema: {openAPIV3Schema: {properties: {status: {%s}}}}"
                                .formatted(schema));
        return new CustomReadyCheck(definition, model).isReady(item(3, status));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | false | false | type: object | {}
                    false | false | false | OPEN | {}
                    false | false | true | OPEN | {url: a}
                    false | true | true | OPEN | {ready: true}
                    false | true | true | OPEN | {ready: 3/3}
                    false | true | true | OPEN | {state: {failed: 0}}
                    false | false | false | OPEN | {ready: 0}
                    false | false | false | OPEN | {ready: 1/3}
                    false | false | false | OPEN | {errorMessage: boom}
                    false | false | false | OPEN | {ready: true, observedGeneration: 2}
                    false | false | false | OPEN | {ready: true, conditions: [{type: Synced}]}
                    true | true | true | OPEN | {conditions: [{type: Ready, status: "True"}], observedGeneration: 0}
                    false | false | false | properties: {conditions: {}} | {url: a}
                    false | true | true | properties: {conditions: {}} | {phase: Synced, conditions: []}
                    true | true | true | properties: {url: {}} | {url: a}
                    false | false | false | properties: {url: {}} | null
                    false | false | false | properties: {url: {default: a}} | {url: a}
                    false | false | false | properties: {ready: {}} | {url: a}
                    true | true | true | type: string | Done
                    false | false | false | type: string | Pending
                    """)
    void theSchemaAndTheClassChooseTheRule(
            boolean generic, boolean with, boolean without, String schema, String status) {
        assertThat(Model.values())
                .extracting(model -> isReady(schema.replace("OPEN", OPEN), model, status))
                .containsExactly(generic, with, without);
    }

    @Test
    void onlyUnfinishedPhasesAreRefused() {
        assertThat(
                        List.of(
                                "Deployed",
                                "OK",
                                "RUNNING",
                                "Ready",
                                "Ingested",
                                "INGESTED",
                                "IngressReady",
                                "Streaming",
                                "NoErrors",
                                "Notified"))
                .allMatch(phase -> isReady(OPEN, Model.WITH_CONDITIONS, "{phase: " + phase + "}"));
        assertThat(
                        List.of(
                                "Pending",
                                "CREATING",
                                "WaitingForPods",
                                "Setting up",
                                "IN_PROGRESS",
                                "SyncFailed",
                                "NotReady",
                                "Rejected",
                                "TimedOut",
                                "CrashLoopBackOff",
                                "Unknown"))
                .noneMatch(phase -> isReady(OPEN, Model.WITH_CONDITIONS, "{state: " + phase + "}"));
    }

    @Test
    void withoutTheSubresourceTheStatusIsOneGenerationBehind() {
        CustomReadyCheck check =
                new CustomReadyCheck(
                        tree("schema: {openAPIV3Schema: {" + OPEN + "}}"),
                        Model.WITHOUT_CONDITIONS);
        assertThat(check.isReady(item(3, "{observedGeneration: 2}"))).isTrue();
        assertThat(check.isReady(item(3, "{observedGeneration: 1}"))).isFalse();
        assertThat(check.isReady(item(1, "{size: 0}"))).as("sent by its creator").isFalse();
    }

    @Test
    void aKindWithoutAStatusIsReadyUnlessItsCrdAnnouncesOne() {
        assertThat(new CustomReadyCheck(tree("name: v1"), Model.GENERIC).isReady(item(1, "null")))
                .isTrue();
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
