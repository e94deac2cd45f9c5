package io.jarnetes.kubemodel.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Quantity;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class QuotaUsageTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pods | requests.cpu | 2 | {spec: {initContainers: [{resources: {requests: {cpu: '2'}}}], containers: [{resources: {requests: {cpu: 500m}}}, {resources: {requests: {cpu: '1'}}}]}}
                    pods | limits.memory | 1Gi | {spec: {containers: [{resources: {limits: {memory: 1Gi}}}, {}]}}
                    pods | limits.cpu | 0 | {spec: {overhead: {cpu: '1'}, containers: [{}]}}
                    pods | cpu | 3 | {spec: {overhead: {cpu: '1'}, resources: {requests: {cpu: '2'}}}}
                    pods | cpu | 2 | {spec: {containers: [{resources: {requests: {cpu: '1'}}}]}, status: {containerStatuses: [{resources: {requests: {cpu: '2'}}}]}}
                    pods | cpu | 2 | {spec: {containers: [{resources: {requests: {cpu: '9'}}}]}, status: {conditions: [{type: PodResizePending, reason: Infeasible}], containerStatuses: [{resources: {requests: {cpu: '2'}}}]}}
                    pods | pods | 0 | {status: {phase: Succeeded}}
                    pods | count/pods | 1 | {status: {phase: Succeeded}}
                    pods | pods | 1 | {metadata: {deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 90}}
                    pods | pods | 0 | {metadata: {deletionTimestamp: '2026-01-01T00:00:00Z', deletionGracePeriodSeconds: 30}}
                    services | services.nodeports | 2 | {spec: {type: NodePort, ports: [{}, {}]}}
                    services | services | 1 | {}
                    persistentvolumeclaims | requests.storage | 2 | {spec: {resources: {requests: {storage: 1500m}}}}
                    persistentvolumeclaims | slow.storageclass.storage.k8s.io/requests.storage | 0 | {spec: {storageClassName: fast, resources: {requests: {storage: 2Gi}}}}
                    things.example.com | count/things.example.com | 1 | {}
                    """)
    void objectsUseWhatTheyHold(String resource, String limit, String amount, String yaml)
            throws YamlException {
        ObjectNode object = (ObjectNode) Yaml.read(yaml.getBytes(StandardCharsets.UTF_8)).tree();
        Map<String, Quantity> used =
                QuotaUsage.of(resource).at(Instant.parse("2026-01-01T00:01:00Z"), object);
        assertThat(used.getOrDefault(limit, Quantity.ZERO)).hasToString(amount);
        assertThat(QuotaUsage.resourcesOf(limit)).containsExactly(resource);
    }
}
