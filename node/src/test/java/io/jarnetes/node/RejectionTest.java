package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejectionTest {

    private static KubeObject object(String yaml) {
        return KubeObject.of(TestObjects.yaml(yaml));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    containers: [{ports: [{hostPort: 80, hostIP: 127.0.0.1}]}] | {} | NodePorts
                    initContainers: [{restartPolicy: Always, ports: [{hostPort: 80}]}] | {} | NodePorts
                    containers: [{ports: [{hostPort: 80, protocol: UDP}]}] | {} | none
                    resources: {requests: {cpu: '2'}} | {status: {allocatable: {cpu: '2'}}} | OutOfcpu
                    resources: {requests: {cpu: '1'}} | {status: {allocatable: {cpu: '2'}}} | none
                    containers: [] | {status: {allocatable: {pods: '1'}}} | OutOfpods
                    nodeSelector: {disk: ssd} | {} | NodeAffinity
                    containers: [] | {spec: {taints: [{key: k, effect: NoExecute}]}} | TaintToleration
                    containers: [] | {spec: {taints: [{key: k, effect: NoSchedule}]}} | none
                    """)
    void aPodMustFitBesideTheOthers(String spec, String node, String reason) {
        Pod other =
                new Pod(
                        object(
                                "{spec: {containers: [{ports: [{hostPort: 80}], resources: {requests: {cpu: '1'}}}]}}"));
        Optional<Rejection> rejection =
                Rejection.of(
                        new Pod(object("{spec: {" + spec + "}}")),
                        List.of(other),
                        new Node(object(node)));
        assertThat(rejection.map(Rejection::reason).orElse("none")).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    spec: {securityContext: {sysctls: [{name: net/ipv4/tcp_rmem}]}} |
                    spec: {securityContext: {sysctls: [{name: kernel.msgmax}]}} | SysctlForbidden
                    spec: {os: {name: windows}} | PodOSNotSupported
                    metadata: {labels: {kubernetes.io/os: windows}} | PodOSSelectorNodeLabelDoesNotMatch
                    """)
    void someSpecsFitNoNode(String fields, @Nullable String reason) {
        Pod pod = new Pod(KubeObject.of(TestObjects.yaml("{" + fields + "}")));
        assertThat(Rejection.ofSpec(pod).map(Rejection::reason).orElse(null)).isEqualTo(reason);
    }
}
