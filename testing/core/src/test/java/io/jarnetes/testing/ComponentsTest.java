package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests choose the components and their flags. */
@Tag("packages")
class ComponentsTest {

    @TempDir Path dir;

    private static Pod runPod(KubernetesClient client) {
        return client.run().inNamespace("default").withName("web").withImage("nginx:1").done();
    }

    @Test
    void withOnlyTheApiAStatusStaysAsItWasWritten() {
        try (JarnetesCluster cluster =
                JarnetesCluster.builder().apiOnly().load("widgets.yaml").start()) {
            KubernetesClient client = cluster.client();
            assertThat(runPod(client).getSpec().getServiceAccountName()).isNull();
            Deployment web = client.resource(ClusterTest.deployment("web", 3)).create();
            web.setStatus(new DeploymentStatusBuilder().withReplicas(7).build());
            client.resource(web).updateStatus();
            client.resource("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: app}").create();
            assertThatThrownBy(() -> cluster.clientFor("default", "app").pods().list())
                    .hasMessageContaining("\"system:serviceaccount:default:app\" cannot list");
            // This waits until all controllers are done.
            cluster.save("written");
            assertThat(client.resource(web).get().getStatus().getReplicas()).isEqualTo(7);
            assertThat(client.apps().replicaSets().list().getItems()).isEmpty();
            assertThat(client.nodes().list().getItems()).isEmpty();

            cluster.reset();
            assertThat(
                            client.genericKubernetesResources("example.org/v1", "Widget")
                                    .list()
                                    .getItems())
                    .hasSize(1);
            assertThat(client.resource(web).get()).isNull();
            assertThat(client.pods().list().getItems()).isEmpty();
            assertThat(client.namespaces().list().getItems())
                    .map(namespace -> namespace.getMetadata().getName())
                    .containsExactly("default", "kube-node-lease", "kube-public", "kube-system");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, Running", "true, Failed"})
    void podsAreCheckedByDefault(boolean checks, String phase) {
        JarnetesCluster.Builder builder = JarnetesCluster.builder();
        try (JarnetesCluster cluster = (checks ? builder : builder.checkPods(false)).start()) {
            KubernetesClient client = cluster.client();
            Pod pod =
                    client.run()
                            .inNamespace("default")
                            .withNewRunConfig()
                            .withName("p")
                            .withImage("busybox")
                            .withCommand("false")
                            .withRestartPolicy("Never")
                            .done();
            // This waits until all controllers are done.
            cluster.save("started");
            assertThat(client.resource(pod).get().getStatus().getPhase()).isEqualTo(phase);
        }
    }

    @Test
    void aWebhookInSimulatedPodsRefusesLoadedObjectsUnlessItIsSkipped() throws IOException {
        Path file =
                Files.writeString(
                        dir.resolve("guarded.yaml"),
                        """
                        apiVersion: v1
                        kind: Service
                        metadata: {name: guard}
                        spec: {selector: {app: guard}, ports: [{port: 443}]}
                        ---
                        apiVersion: admissionregistration.k8s.io/v1
                        kind: ValidatingWebhookConfiguration
                        metadata: {name: guard}
                        webhooks:
                          - name: guard.example.org
                            admissionReviewVersions: [v1]
                            sideEffects: None
                            clientConfig: {service: {namespace: default, name: guard}}
                            rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
                        ---
                        {apiVersion: v1, kind: Secret, metadata: {name: checked}}
                        """);
        String skip = "--kube-apiserver-arg=skip-simulated-webhooks=true";
        JarnetesCluster.Builder builder = JarnetesCluster.builder().load(file.toString());
        assertThatThrownBy(builder::start)
                .hasMessageContainingAll(
                        "Secret checked", "guard.example.org", skip, "redirectWebhooks");
        try (JarnetesCluster cluster = builder.flags(skip).start()) {
            assertThat(cluster.client().secrets().withName("checked").get()).isNotNull();
        }
    }

    @Test
    void flagsChooseAdmissionAuditAndProfiles() throws IOException {
        Path policy =
                Files.writeString(
                        dir.resolve("audit.yaml"),
                        """
                        apiVersion: audit.k8s.io/v1
                        kind: Policy
                        rules: [{level: Metadata, resources: [{resources: [pods]}]}]
                        """);
        Path profiles =
                Files.writeString(
                        dir.resolve("scheduler.yaml"),
                        """
                        apiVersion: kubescheduler.config.k8s.io/v1
                        kind: KubeSchedulerConfiguration
                        leaderElection: {leaderElect: false}
                        profiles: [{schedulerName: mine}]
                        """);
        Path log = dir.resolve("audit.log");
        try (JarnetesCluster cluster =
                JarnetesCluster.builder()
                        .nodes(1)
                        .flags(
                                "--kube-apiserver-arg=enable-admission-plugins+=AlwaysPullImages",
                                "--kube-apiserver-arg=audit-policy-file=" + policy,
                                "--kube-apiserver-arg=audit-log-path=" + log,
                                "--kube-controller-manager-arg=leader-elect=false",
                                "--kube-scheduler-arg=config=" + profiles)
                        .start()) {
            KubernetesClient client = cluster.client();
            Pod pod = new Pod();
            Deployment web = ClusterTest.deployment("web", 1);
            pod.setMetadata(web.getMetadata());
            pod.setSpec(web.getSpec().getTemplate().getSpec());
            pod.getSpec().setSchedulerName("mine");
            pod.getSpec().getContainers().get(0).setImagePullPolicy("Never");
            Pod ready = cluster.awaitReady(client.resource(pod).create());
            assertThat(ready.getSpec().getContainers().get(0).getImagePullPolicy())
                    .isEqualTo("Always");
        }
        assertThat(log).content().contains("/api/v1/namespaces/default/pods");
    }

    @Test
    void aWrongFlagStopsTheStartWithItsName() {
        assertThatThrownBy(JarnetesCluster.builder().flags("--kube-scheduler-arg=nope=1")::start)
                .isInstanceOf(JarnetesException.class)
                .hasMessageContainingAll("kube-scheduler", "unknown flag: --nope");
    }
}
