package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.FakeApiServer;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The Pods that create and delete folders; the test acts as the kubelet. */
class WorkerFoldersTest {

    private final FakeStore store = new FakeStore(Clock.systemUTC(), 1);

    @AutoClose
    private final FakeApiServer server =
            new FakeApiServer(
                    store, List.of(Resource.PODS, Resource.NODES, Resource.PERSISTENT_VOLUMES));

    @AutoClose private final ApiClient client;
    private final WorkerFolders folders;

    WorkerFoldersTest() throws IOException {
        client = ApiClient.connect(server.config(), "test");
        folders = new WorkerFolders(client, false);
        store.put(Resource.NODES, object("{metadata: {name: w}}"));
    }

    private static KubeObject object(String yaml) {
        return KubeObject.of(TestObjects.yaml(yaml));
    }

    private static PersistentVolumeClaim claim(String uid, String spec) {
        return new PersistentVolumeClaim(
                object(
                        "{metadata: {namespace: ns, name: c, uid: %s, annotations: {%s: w}}, spec: {%s}}"
                                .formatted(uid, VolumeRules.SELECTED_NODE, spec)));
    }

    private PersistentVolume deletedVolume(String phase, String policy, String node) {
        String yaml =
                """
                metadata:
                  name: v
                  deletionTimestamp: "2020-01-01T00:00:00Z"
                  finalizers: [jarnetes.io/local-path, other]
                  annotations: {volume.kubernetes.io/selected-node: %s}
                spec: {persistentVolumeReclaimPolicy: %s}
                status: {phase: %s}
                """;
        return new PersistentVolume(
                store.put(
                        Resource.PERSISTENT_VOLUMES, object(yaml.formatted(node, policy, phase))));
    }

    private List<KubeObject> pods() {
        return store.list(Resource.PODS, "kube-system");
    }

    private void succeed() {
        ObjectNode pod = pods().getFirst().copy();
        pod.set("status", Json.of("phase", "Succeeded"));
        store.put(Resource.PODS, KubeObject.of(pod));
    }

    private List<String> finalizers() {
        return store.get(Resource.PERSISTENT_VOLUMES, "", "v").finalizers();
    }

    @Test
    void thePodOfAnEarlierClaimOfThatNameDoesNotCount() {
        assertThat(folders.create(claim("old", ""))).isFalse();
        succeed();
        assertThat(folders.create(claim("old", ""))).isTrue();
        assertThat(folders.create(claim("new", ""))).isFalse();
    }

    @Test
    void aVolumeStaysUntilItsFolderIsGone() {
        PersistentVolume volume = deletedVolume("Released", "Delete", "w");
        assertThat(folders.reclaim(volume)).isFalse();
        assertThat(pods().getFirst().spec().toString()).contains("\"rm\"", "\"/volumes/v\"");
        assertThat(finalizers()).hasSize(2);
        succeed();
        assertThat(folders.reclaim(volume)).isTrue();
        assertThat(finalizers()).containsExactly("other");
    }

    @ParameterizedTest
    @CsvSource({"Bound, Delete, w, 2", "Released, Retain, w, 1", "Released, Delete, gone, 1"})
    void theseFoldersAreLeftAlone(String phase, String policy, String node, int finalizers) {
        assertThat(folders.reclaim(deletedVolume(phase, policy, node))).isTrue();
        assertThat(pods()).isEmpty();
        assertThat(finalizers()).hasSize(finalizers);
    }

    @ParameterizedTest
    @CsvSource({
        "Immediate, '', volumeBindingMode",
        "WaitForFirstConsumer, volumeMode: Block, Block",
        "WaitForFirstConsumer, dataSourceRef: {name: a}, data source"
    })
    void whatAFolderCannotBeIsRefused(String mode, String spec, String reason) {
        StorageClass storageClass = new StorageClass(object("{volumeBindingMode: " + mode + "}"));
        assertThat(folders.refusal(claim("u", spec), storageClass).orElseThrow()).contains(reason);
    }
}
