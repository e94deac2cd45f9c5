package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.tests.support.RandomInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFileTest {

    @Test
    void readsTheWorkshopsFile() throws IOException {
        ConfigFile file =
                ConfigFile.parse(
                        """
                        apiVersion: kubescheduler.config.k8s.io/v1
                        kind: KubeSchedulerConfiguration
                        clientConnection:
                          kubeconfig: "/var/lib/kubernetes/kube-scheduler.kubeconfig"
                        leaderElection:
                          leaderElect: true
                        podMaxBackoffSeconds: 20
                        profiles:
                        - schedulerName: mine
                          plugins:
                            score:
                              disabled: [{name: "*"}]
                              enabled: [{name: NodeResourcesFit, weight: 5}]
                            filter:
                              disabled: [{name: NodePorts}]
                        """,
                        "f");
        assertThat(file.kubeconfig()).isEqualTo("/var/lib/kubernetes/kube-scheduler.kubeconfig");
        assertThat(file.leaderElection()).containsEntry("leaderElect", "true");
        assertThat(file.lastBackoff()).isEqualTo(Duration.ofSeconds(20));
        assertThat(file.profiles())
                .singleElement()
                .satisfies(profile -> {
                    assertThat(profile.schedulerName()).isEqualTo("mine");
                    assertThat(profile.scores()).hasSize(1);
                    assertThat(profile.scores().getFirst().weight()).isEqualTo(5);
                    assertThat(profile.filters())
                            .noneMatch(filter -> filter.name().equals("NodePorts"));
                });
    }

    /** One of the nodes is half full; the strategy in the argument decides whether that is good. */
    @ParameterizedTest
    @CsvSource({
        "LeastAllocated, cpu, empty",
        "MostAllocated, cpu, half",
        "MostAllocated, memory, half",
        "MostAllocated, example.com/gpu, half"
    })
    void scoringStrategySpreadsOrPacksPods(String type, String resource, String chosen)
            throws IOException {
        ConfigFile file =
                ConfigFile.parse(
                        """
                        apiVersion: kubescheduler.config.k8s.io/v1
                        kind: KubeSchedulerConfiguration
                        profiles:
                        - schedulerName: a
                          plugins: {score: {disabled: [{name: "*"}], enabled: [{name: NodeResourcesFit, weight: 1}]}}
                          pluginConfig:
                          - name: NodeResourcesFit
                            args: {scoringStrategy: {type: %s, resources: [{name: %s, weight: 3}]}}
                        """
                                .formatted(type, resource),
                        "f");
        KubeObject node =
                TestObjects.object(
                        "{'metadata': {'name': 'half'}, 'status': {'allocatable': {'cpu': '4',"
                                + " 'memory': '4Gi', 'example.com/gpu': '4', 'pods': '9'}}}");
        String asks =
                "{'spec': {'nodeName': null, 'containers': [{'name': 'c', 'resources': {'requests':"
                        + " {'cpu': '1', 'memory': '1Gi', 'example.com/gpu': '1'}}}]}}";
        PodInfo there = PodInfo.of(TestObjects.with(TestObjects.pod("p"), asks));
        Snapshot cluster =
                new Snapshot(
                        List.of(
                                NodeInfo.of(node, List.of(there)),
                                NodeInfo.of(
                                        TestObjects.with(node, "{'metadata': {'name': 'empty'}}"),
                                        List.of())),
                        Map.of());
        PodInfo pod = PodInfo.of(TestObjects.with(TestObjects.pod("new"), asks));
        NodeInfo found =
                file.profiles().getFirst().place(pod, cluster, 0, new SplittableRandom(1)).node();
        assertThat(Objects.requireNonNull(found).name()).isEqualTo(chosen);
    }

    private static NodeInfo node(String name, String zone, PodInfo... pods) {
        return NodeInfo.of(
                TestObjects.object(
                        ("{'metadata': {'name': '%s', 'labels': {'zone': '%s'}}, 'status':"
                                        + " {'allocatable': {'cpu': '4', 'memory': '4Gi', 'pods':"
                                        + " '9'}}}")
                                .formatted(name, zone)),
                List.of(pods));
    }

    private static String chosen(String arguments, PodInfo pod, NodeInfo... nodes)
            throws IOException {
        ConfigFile file =
                ConfigFile.parse(
                        """
                        apiVersion: kubescheduler.config.k8s.io/v1
                        kind: KubeSchedulerConfiguration
                        profiles:
                        - schedulerName: a
                          pluginConfig: [%s]
                        """
                                .formatted(arguments),
                        "f");
        NodeInfo found =
                file.profiles()
                        .getFirst()
                        .place(
                                pod,
                                new Snapshot(List.of(nodes), Map.of())
                                        .withSiblings(LabelSelector.EVERYTHING.and(pod.labels())),
                                0,
                                new SplittableRandom(1))
                        .node();
        return found == null ? "none" : found.name();
    }

    private static PodInfo asking(String resource, String amount) {
        return PodInfo.of(
                TestObjects.with(
                        TestObjects.pod("new"),
                        ("{'spec': {'nodeName': null, 'containers': [{'name': 'c', 'resources':"
                                        + " {'requests': {'%s': '%s'}}}]}}")
                                .formatted(resource, amount)));
    }

    @Test
    void ignoredResourcesAreNotRequired() throws IOException {
        PodInfo pod = asking("example.com/gpu", "1");
        NodeInfo node = node("n", "z");
        assertThat(chosen("", pod, node)).isEqualTo("none");
        assertThat(
                        chosen(
                                "{name: NodeResourcesFit, args: {ignoredResourceGroups:"
                                        + " [example.com]}}",
                                pod,
                                node))
                .isEqualTo("n");
    }

    @Test
    void requestedToCapacityRatioFollowsItsShape() throws IOException {
        String shape =
                "{name: NodeResourcesFit, args: {scoringStrategy: {type: RequestedToCapacityRatio,"
                        + " resources: [{name: cpu, weight: 1}], requestedToCapacityRatio: {shape:"
                        + " [{utilization: 0, score: %d}, {utilization: 100, score: %d}]}}}}";
        PodInfo there = asking("cpu", "2");
        PodInfo pod = asking("cpu", "1");
        NodeInfo half = node("half", "z", there);
        NodeInfo empty = node("empty", "z");
        String only =
                ", {name: NodeResourcesBalancedAllocation, args: {resources: [{name: pods, weight:"
                        + " 1}]}}";
        assertThat(chosen(shape.formatted(0, 10) + only, pod, half, empty)).isEqualTo("half");
        assertThat(chosen(shape.formatted(10, 0) + only, pod, half, empty)).isEqualTo("empty");
    }

    @Test
    void defaultSpreadConstraintsApplyToPodsWithoutAny() throws IOException {
        String web = "{'metadata': {'labels': {'app': 'web'}}}";
        PodInfo there = PodInfo.of(TestObjects.with(TestObjects.pod("there"), web));
        PodInfo pod = PodInfo.of(TestObjects.with(asking("cpu", "1").pod(), web));
        String hard =
                "{name: PodTopologySpread, args: {defaultingType: List, defaultConstraints:"
                        + " [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]}}";
        NodeInfo full =
                NodeInfo.of(
                        TestObjects.with(
                                node("full", "b").node(),
                                "{'status': {'allocatable': {'cpu': '0'}}}"),
                        List.of());
        assertThat(chosen("", pod, node("taken", "a", there), full)).isEqualTo("taken");
        assertThat(chosen(hard, pod, node("taken", "a", there), full)).isEqualTo("none");
    }

    private record Case(String name, String text, String wanted) {}

    private static Stream<Case> cases() throws IOException {
        String all = Files.readString(Path.of("src/test/testdata/config.txt"));
        return Stream.of(all.split("(?m)^=== "))
                .skip(1)
                .map(one -> {
                    int text = one.indexOf('\n') + 1;
                    int wanted = one.indexOf("---\n");
                    return new Case(
                            one.substring(0, text - 1),
                            one.substring(text, wanted),
                            one.substring(wanted + 4).strip());
                });
    }

    /** The expected messages are those of kube-scheduler 1.36.2 for each file. */
    @TestFactory
    Stream<DynamicTest> acceptsAndRejectsFilesAsUpstreamDoes() throws IOException {
        return cases().map(one ->
                dynamicTest(
                        one.name(), () -> assertThat(said(one.text())).isEqualTo(one.wanted())));
    }

    private static String said(String text) {
        try {
            return ConfigFile.parse(text, "f").profiles().isEmpty() ? "nothing" : "taken";
        } catch (IOException e) {
            return Objects.requireNonNull(e.getMessage()).strip();
        }
    }

    private static String file(String fields) {
        return "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, %s}"
                .formatted(fields);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    profiles: [{plugins: {queueSort: {disabled: [{name: "*"}]}}}] | only one queue sort plugin required for profile with scheduler name "default-scheduler", but got 0
                    profiles: [{plugins: {bind: {disabled: [{name: "*"}]}}}] | at least one bind plugin is needed
                    profiles: [{plugins: {multiPoint: {disabled: [{name: SchedulingGates}]}}}] | disabling SchedulingGates is not supported yet
                    profiles: [{plugins: {preBind: {disabled: [{name: VolumeBinding}]}}}] | VolumeBinding needs its step preBind
                    profiles: [{pluginConfig: [{name: VolumeBinding, args: {shape: [{score: 11}]}}]}] | shape[0].score: Invalid value: 11: not in valid range [0, 10]
                    profiles: [{pluginConfig: [{name: VolumeBinding, args: {shape: [{}, {}]}}]}] | shape[1].utilization: Invalid value: 0: values must be sorted in increasing order
                    profiles: [{plugins: {podGroupPostFilter: {enabled: [{name: NodeName}]}}}] | does not extend PodGroupPostFilterPlugin plugin
                    profiles: [{plugins: {filter: {enabled: [{name: ImageLocality}]}}}] | plugin "ImageLocality" does not extend FilterPlugin plugin
                    extenders: [{urlPrefix: x}] | extenders are not supported yet
                    profiles: [{plugins: {filter: {enabled: [{name: Mine}]}}}] | "Mine" does not exist
                    profiles: [{pluginConfig: [{name: NodeAffinity, args: {added: {}}}]}] | unknown field "profiles[0].pluginConfig[0].args.added"
                    profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: Most}}}]}] | Unsupported value: "Most"
                    profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultConstraints: [{}]}}]}] | when .defaultConstraints are not empty
                    """)
    void settingsThatWouldBeIgnoredAreRefused(String fields, String message) {
        assertThat(said(file(fields))).contains(message);
    }

    @Test
    void pluginsCanBeEnabledAfterAllWereDisabled() throws IOException {
        String text =
                file(
                        "profiles: [{plugins: {multiPoint: {disabled: [{name: '*'}], enabled: [{name: PrioritySort}, {name: TaintToleration}, {name: DefaultBinder}]}}}]");
        var profile = ConfigFile.parse(text, "f").profiles().getFirst();
        assertThat(profile.filters())
                .extracting(filter -> filter.name())
                .containsExactly("TaintToleration");
        assertThat(profile.scores()).extracting(score -> score.weight()).containsExactly(1);
        assertThat(profile.limits().candidates(100)).as("nodes for preemption").isZero();
    }

    @Test
    @Tag("random")
    void damagedFiles() {
        String example =
                """
                {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration,
                 leaderElection: {leaseDuration: 15s}, podMaxBackoffSeconds: 20, profiles: [{schedulerName: a,
                  plugins: {score: {disabled: [{name: "*"}], enabled: [{name: NodeResourcesFit, weight: 2}]}},
                  pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated,
                   resources: [{name: cpu, weight: 1}]}}}]}]}
                """;
        RandomInput.ofText(
                        "the scheduler's files",
                        List.of(example),
                        List.of("[", "{},", "~", "9", "-", ".", "a: b,"))
                .refusedWith(IOException.class)
                .feedText(1000, text -> ConfigFile.parse(text, "file"));
    }
}
