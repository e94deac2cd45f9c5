package io.jarnetes.challenges.goals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.challenges.Example;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class GoalsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    exits: {object: pod/a}                                   | exists
                    exists: {object: pod}                                    | KIND/NAME
                    exists: {object: service/web/proxy}                      | KIND/NAME
                    exists: {object: service/web%2Fproxy}                    | may not contain
                    exists: {object: pod/..}                                 | may not be
                    exists: {object: pod/a, namespace: a/services/b/proxy}   | namespace
                    exists: {object: node/a, namespace: b}                   | have no namespace
                    count: {resource: nodes/a/proxy, equals: 0}              | resource type
                    count: {resource: pods}                                  | needs either
                    count: {resource: pods, at-least: 2, at-most: 1}         | greater
                    count: {resource: pods, labels: a in, equals: 0}         | selector
                    count: {resource: pods, fields: Running, equals: 0}      | selector
                    members: {equals: three}                                 | must be a number
                    field: {object: pod/a, path: spec, equals: 1}            | JSONPath
                    field: {object: pod/a, path: ".a[", equals: 1}           | JSONPath
                    field: {object: pod/a, path: .a, equals: 1, matches: b}  | needs either
                    field: {object: pod/a, path: .a, matches: "(?=a)"}       | regexp
                    ready: {object: secret/a}                                | use field
                    ready: {object: pod/a, replicas: 2}                      | replicas
                    ready: {object: deploy/a, replicas: 0}                   | replicas
                    cannot: {user: a, verb: lsit, resource: pods}            | list
                    cannot: {user: a, verb: get, resource: po, subresource: logs} | exec
                    key: {name: a, equals: b, absent: true}                  | either
                    running: scheduler                                       | kube-scheduler
                    certificate: pki/../../a.crt                             | pki/admin.crt
                    any: []                                                  | empty
                    """)
    void aMistakeHasItsLine(String check, String message) {
        Folder folder =
                Example.folder(
                        "test", Map.of("c.yaml", "- text: It works.\n  checks:\n    - " + check));
        assertThatThrownBy(() -> Goals.parse(folder.yaml("c.yaml"), folder))
                .isInstanceOf(UserException.class)
                .hasMessageContainingAll("c.yaml:3", message);
    }

    @ParameterizedTest
    @CsvSource({
        "deploy, /apis/apps/v1/deployments",
        "Pod, /api/v1/pods",
        "events, /api/v1/events",
        "event.events.k8s.io, /apis/events.k8s.io/v1/events",
        "hpa, /apis/autoscaling/v2/horizontalpodautoscalers",
        "hpa.v1.autoscaling, /apis/autoscaling/v1/horizontalpodautoscalers",
        "pods.apps, none"
    })
    void kindsHaveKubectlsNames(String name, String path) {
        assertThat(Kinds.BUILT_IN.named(name).map(each -> each.path()).orElse("none"))
                .isEqualTo(path);
    }

    static Stream<String[]> rollouts() throws IOException {
        return Files.readAllLines(Checkout.path("testing/core/src/test/testdata/rollouts.txt"))
                .stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" +\\| ", -1));
    }

    @ParameterizedTest
    @MethodSource
    void rollouts(
            boolean forAwaitReady, boolean complete, String kind, String spec, String status) {
        String yaml =
                "{kind: %s, metadata: {generation: 3}, spec: %s, status: %s}"
                        .formatted(kind, spec, status);
        KubeObject workload =
                KubeObject.of(Example.folder("test", Map.of("a", yaml)).yaml("a").object());
        assertThat(ReadyCheck.isRolledOut(workload)).isEqualTo(complete);
    }

    @Test
    void bothLanguagesShowTheSameDetails() {
        for (Shortfall symptom : Shortfall.values()) {
            Text text = symptom.text("1", "2", "3");
            assertThat(text.chinese().replaceAll("\\D", ""))
                    .isEqualTo(text.english().replaceAll("\\D", ""));
        }
    }
}
