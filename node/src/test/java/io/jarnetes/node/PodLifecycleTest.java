package io.jarnetes.node;

import static io.jarnetes.kubeclient.TestObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class PodLifecycleTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Pod POD =
            new Pod(
                    object(
                            """
                            {'kind': 'Pod', 'metadata': {'namespace': 'ns', 'name': 'p', 'uid': 'u',
                              'generation': 1},
                             'spec': {'restartPolicy': 'Always', 'nodeName': 'n',
                               'initContainers': [{'name': 'i', 'image': 'busybox'},
                                 {'name': 's', 'image': 'proxy', 'restartPolicy': 'Always'}],
                               'containers': [{'name': 'c', 'image': 'reg:5000/nginx:1',
                                 'volumeMounts': [{'name': 'kube-api-access-x'}]}],
                               'volumes': [{'name': 'kube-api-access-x', 'projected':
                                 {'sources': [{'configMap': {'name': 'kube-root-ca.crt'}}]}}]},
                             'status': {'phase': 'Pending', 'conditions': [
                               {'type': 'PodScheduled', 'status': 'True',
                                'lastTransitionTime': '2025-12-31T23:59:59Z'}]}}
                            """));

    private static Pod with(Pod pod, String more) {
        return new Pod(TestObjects.with(pod, more));
    }

    private static PodLifecycle.Host host(@Nullable String refusal) {
        return new PodLifecycle.Host(
                "192.168.49.3",
                "10.200.0.2",
                new Simulation(true),
                new References.Lookup() {
                    @Override
                    public Optional<KubeObject> find(Resource resource, String name) {
                        throw new AssertionError("a request for " + name);
                    }

                    @Override
                    public List<KubeObject> trustBundles(String signerName) {
                        throw new AssertionError("a request for " + signerName);
                    }
                },
                refusal);
    }

    private static PodLifecycle.Step step(Pod pod, Instant now) {
        return PodLifecycle.step(pod, host(null), PodMemory.Saved.NOTHING.next(Instant.EPOCH), now);
    }

    private static Pod after(Pod pod, PodLifecycle.Step step) {
        ObjectNode tree = pod.copy();
        tree.set("status", Objects.requireNonNull(step.status()));
        return new Pod(KubeObject.of(tree));
    }

    private static Pod running(Pod pod) {
        return after(pod, step(pod, NOW));
    }

    @Test
    void aBoundPodRunsAfterOneStepWithoutALookup() {
        Pod pod = running(POD);
        assertThat(pod.text("status", "phase")).isEqualTo("Running");
        assertThat(pod.text("status", "podIP")).isEqualTo("10.200.0.2");
        assertThat(pod.conditionTrue("Ready")).isTrue();
        assertThat(pod.condition("PodScheduled").lastTransitionTime())
                .isEqualTo("2025-12-31T23:59:59Z");
        JsonNode container = pod.at("status", "containerStatuses").path(0);
        assertThat(Trees.flag(container, "started")).isTrue();
        assertThat(Trees.text(container, "imageID")).startsWith("reg:5000/nginx@sha256:");
        JsonNode init = pod.at("status", "initContainerStatuses");
        assertThat(Trees.text(init.path(0), "state", "terminated", "reason"))
                .isEqualTo("Completed");
        assertThat(Trees.present(init.path(1), "state", "running")).isTrue();
        assertThat(step(pod, NOW.plusSeconds(5)).status()).isNull();
    }

    /** The clock was set back, so the status has a start time in the future. */
    @Test
    void settingTheClockBackDoesNotProlongAPod() {
        Pod pod =
                running(
                        with(
                                POD,
                                "{'metadata': {'annotations': {'jarnetes.io/exit-after': '1s'}}}"));
        PodMemory memory = PodMemory.Saved.NOTHING.next(NOW);
        PodLifecycle.step(pod, host(null), memory, NOW);
        PodLifecycle.Step later =
                PodLifecycle.step(
                        pod,
                        host(null),
                        memory.save().next(NOW.plusSeconds(1)),
                        NOW.minusSeconds(3600));
        assertThat(after(pod, later).containerStatuses().getFirst().restartCount()).isEqualTo(1);
    }

    @Test
    void anEphemeralContainerStartsOnceAndEndsWithThePod() {
        Pod pod =
                with(
                        running(POD),
                        "{'spec': {'ephemeralContainers': [{'name': 'debugger', 'image':"
                                + " 'busybox'}]}}");
        Pod debugged = after(pod, step(pod, NOW.plusSeconds(3)));
        JsonNode status = debugged.at("status", "ephemeralContainerStatuses").path(0);
        assertThat(Trees.text(status, "name")).isEqualTo("debugger");
        assertThat(Trees.text(status, "state", "running", "startedAt"))
                .isEqualTo("2026-01-01T00:00:03Z");
        assertThat(Trees.flag(status, "ready")).isFalse();
        assertThat(debugged.conditionTrue("Ready")).isTrue();
        assertThat(step(debugged, NOW.plusSeconds(5)).status()).isNull();
        PodLifecycle.Step last =
                step(
                        with(
                                debugged,
                                "{'metadata': {'deletionTimestamp': '2026-01-01T00:00:30Z', 'deletionGracePeriodSeconds': 0}}"),
                        NOW);
        assertThat(
                        Trees.present(
                                after(debugged, last)
                                        .at("status", "ephemeralContainerStatuses")
                                        .path(0),
                                "state",
                                "terminated"))
                .isTrue();
    }

    private static Pod resized(Pod pod, String cpu) {
        return with(
                pod,
                ("{'metadata': {'generation': 2}, 'spec': {'containers': [{'name': 'c', 'image':"
                                + " 'nginx', 'resizePolicy': [{'resourceName': 'cpu',"
                                + " 'restartPolicy': 'NotRequired'}, {'resourceName': 'memory',"
                                + " 'restartPolicy': 'RestartContainer'}], 'resources':"
                                + " {'requests': %s}}]}}")
                        .formatted(cpu));
    }

    @Test
    void resizedResourcesAreAllocated() {
        Pod pod = running(resized(POD, "{'cpu': '100m', 'memory': '1Mi'}"));
        assertThat(PodResize.isWanted(pod)).isFalse();
        Pod asked = resized(pod, "{'cpu': '200m', 'memory': '1Mi'}");
        assertThat(PodResize.isWanted(asked)).isTrue();
        Pod given = after(asked, step(asked, NOW.plusSeconds(1)));
        JsonNode container = given.at("status", "containerStatuses").path(0);
        assertThat(Trees.text(container, "allocatedResources", "cpu")).isEqualTo("200m");
        assertThat(Trees.text(container, "resources", "requests", "cpu")).isEqualTo("200m");
        assertThat(Trees.integer(container, 0, "restartCount")).isZero();
        assertThat(given.number(0, "status", "observedGeneration")).isEqualTo(2);
        assertThat(PodResize.isWanted(given)).isFalse();
        Pod larger = resized(given, "{'cpu': '200m', 'memory': '2Mi'}");
        Pod restarted = after(larger, step(larger, NOW.plusSeconds(2)));
        assertThat(
                        Trees.integer(
                                restarted.at("status", "containerStatuses").path(0),
                                0,
                                "restartCount"))
                .isEqualTo(1);
    }

    @Test
    void aResizeBeyondTheNodesResourcesIsDeferred() {
        Pod pod = running(resized(POD, "{'cpu': '100m'}"));
        Pod asked = resized(pod, "{'cpu': '3500m'}");
        Pod other = running(resized(POD, "{'cpu': '500m'}"));
        String refusal =
                PodResize.refusal(asked, java.util.List.of(other), NodeObject.allocatable());
        assertThat(refusal)
                .isEqualTo(
                        "Node didn't have enough resource: cpu, requested: 3500, used: 500,"
                                + " capacity: 3920");
        assertThat(PodResize.refusal(asked, java.util.List.of(), NodeObject.allocatable()))
                .isNull();
        Pod waiting =
                after(
                        asked,
                        PodLifecycle.step(
                                asked,
                                host(refusal),
                                PodMemory.Saved.NOTHING.next(Instant.EPOCH),
                                NOW.plusSeconds(1)));
        assertThat(waiting.condition("PodResizePending").reason()).isEqualTo("Deferred");
        assertThat(
                        Trees.text(
                                waiting.at("status", "containerStatuses").path(0),
                                "allocatedResources",
                                "cpu"))
                .isEqualTo("100m");
        Pod given = after(waiting, step(waiting, NOW.plusSeconds(2)));
        assertThat(given.condition("PodResizePending").exists()).isFalse();
    }

    @Test
    void aContainerWithoutResourcesShowsThatItCanBeResized() {
        assertThat(running(POD).tree().at("/status/containerStatuses/0/resources").isObject())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    /initContainerStatuses/0 | 'initContainers': [{'name': 's', 'image': 'i', 'restartPolicy': 'Always', %s}]
                    /initContainerStatuses/0 | 'initContainers': [{'name': 'i', 'image': 'i', 'command': ['sleep', '9'], %s}]
                    /containerStatuses/0     | 'containers': [{'name': 'c', 'image': 'i', 'command': ['false'], %s}]
                    ""                       | %s
                    """)
    void everyKindOfResizeIsReported(String status, String fields) {
        String spec =
                "{'spec': {" + fields.formatted("'resources': {'requests': {'cpu': '%s'}}") + "}}";
        Pod asked = with(running(with(POD, spec.formatted("100m"))), spec.formatted("200m"));
        assertThat(PodResize.isWanted(asked)).isTrue();
        Pod given = running(asked);
        assertThat(PodResize.isWanted(given)).isFalse();
        assertThat(Trees.text(given.status().at(status), "allocatedResources", "cpu"))
                .isEqualTo("200m");
    }

    @Test
    void aConditionWithoutATimeGetsOne() {
        Pod pod = with(POD, "{'status': {'conditions': [{'type': 'Ready', 'status': 'True'}]}}");
        assertThat(running(pod).condition("Ready").lastTransitionTime()).isEqualTo(NOW.toString());
    }

    @Test
    void aPodCertificateIsAssumedToBeIssuedAndAnEventSaysSo() {
        Pod pod =
                with(
                        new Pod(TestObjects.pod("p")),
                        """
                        {'status': null, 'spec': {
                          'containers': [{'name': 'c', 'image': 'web', 'volumeMounts': [{'name': 'v'}]}],
                          'volumes': [{'name': 'v', 'projected': {'sources': [{'podCertificate': {'signerName': 'x.io/s'}}]}}]}}
                        """);
        assertThat(step(pod, Instant.EPOCH).events())
                .filteredOn(event -> event.reason().equals("Started"))
                .singleElement()
                .extracting(PodEvents.Event::message)
                .asString()
                .contains("Not checked: the podCertificate of volume \"v\".");
    }
}
