package io.jarnetes.apiserver.server.admission.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** How the labels of a namespace limit what its pods may do. */
class PodSecurityTest {

    private final SmallCluster cluster = new SmallCluster();

    private void secure(String labels) {
        cluster.listers.add(
                "",
                "namespaces",
                "{'metadata':{'name':'ns','labels':{%s}},'status':{'phase':'Active'}}"
                        .formatted(labels));
    }

    @Test
    void podSecurityLabelsAreEnforced() {
        secure("'pod-security.kubernetes.io/enforce':'baseline'");
        cluster.create("pods", "ns", SmallCluster.pod("fine", ""));
        assertThatThrownBy(() ->
                        cluster.create(
                                "pods",
                                "ns",
                                "{'metadata':{'name':'bad'},'spec':{'hostIPC':true,"
                                        + "'volumes':[{'name':'h','hostPath':{'path':'/'}}],"
                                        + "'containers':[{'name':'c','ports':[{'hostPort':80}],"
                                        + "'securityContext':{'capabilities':{'add':['NET_ADMIN']}}}]}}"))
                .hasMessage(
                        "pods \"bad\" is forbidden: violates PodSecurity \"baseline:latest\":"
                                + " non-default capabilities (container \"c\" must not include"
                                + " \"NET_ADMIN\" in securityContext.capabilities.add), host"
                                + " namespaces (hostIPC=true), hostPath volumes (volume \"h\"),"
                                + " hostPort (container \"c\" uses hostPort 80)");
    }

    @Test
    void podSecurityAnnotatesAuditEvents() {
        secure(
                "'pod-security.kubernetes.io/enforce':'baseline',"
                        + "'pod-security.kubernetes.io/audit':'restricted',"
                        + "'pod-security.kubernetes.io/audit-version':'v1.18'");
        cluster.create("pods", "ns", SmallCluster.pod("p", ""));
        assertThat(cluster.annotations)
                .containsEntry("pod-security.kubernetes.io/enforce-policy", "baseline:latest")
                .containsEntry(
                        "pod-security.kubernetes.io/audit-violations",
                        "would violate PodSecurity \"restricted:v1.18\": allowPrivilegeEscalation !="
                                + " false (container \"c\" must set"
                                + " securityContext.allowPrivilegeEscalation=false), runAsNonRoot !="
                                + " true (pod or container \"c\" must set"
                                + " securityContext.runAsNonRoot=true)");
    }

    @Test
    void podSecurityWarnsAboutPodTemplates() {
        secure("'pod-security.kubernetes.io/enforce':'restricted'");
        cluster.create(
                "deployments.apps",
                "ns",
                "{'metadata':{'name':'d'},'spec':{'template':%s}}"
                        .formatted(SmallCluster.pod("p", "")));
        assertThat(cluster.warnings)
                .containsExactly(
                        "would violate PodSecurity \"restricted:latest\": allowPrivilegeEscalation"
                                + " != false (container \"c\" must set"
                                + " securityContext.allowPrivilegeEscalation=false), unrestricted"
                                + " capabilities (container \"c\" must set"
                                + " securityContext.capabilities.drop=[\"ALL\"]), runAsNonRoot !="
                                + " true (pod or container \"c\" must set"
                                + " securityContext.runAsNonRoot=true), seccompProfile (pod or"
                                + " container \"c\" must set securityContext.seccompProfile.type to"
                                + " \"RuntimeDefault\" or \"Localhost\")");
    }

    @Test
    void podSecurityWarnsAboutExistingPods() {
        cluster.listers.add(
                "",
                "pods",
                "{'metadata':{'name':'a','namespace':'n'},'spec':{'containers':[{'name':'a'}]}}");
        String old = "{'metadata':{'name':'n'}}";
        String label =
                "{'metadata':{'name':'n','labels':{'pod-security.kubernetes.io/enforce%s'}}}";
        cluster.update("namespaces", old, label.formatted("':'restricted"));
        assertThat(cluster.warnings)
                .containsExactly(
                        "existing pods in namespace \"n\" violate the new PodSecurity enforce level"
                                + " \"restricted:latest\"",
                        "a: allowPrivilegeEscalation != false, unrestricted capabilities,"
                                + " runAsNonRoot != true, seccompProfile");
        assertThatThrownBy(
                        () -> cluster.update("namespaces", old, label.formatted("-version':'v9")))
                .hasMessage(
                        "Namespace \"n\" is invalid:"
                                + " metadata.labels[pod-security.kubernetes.io/enforce-version]:"
                                + " Invalid value: \"v9\": must be \"latest\" or \"v1.x\"");
    }

    @Test
    void anUnreadableLevelCountsAsRestricted() {
        secure("'pod-security.kubernetes.io/enforce':'odd'");
        assertThatThrownBy(() -> cluster.create("pods", "ns", SmallCluster.pod("p", "")))
                .hasMessageContaining("restricted:latest");
        assertThat(cluster.annotations.get("pod-security.kubernetes.io/error"))
                .startsWith("Failed to parse policy: metadata.labels[");
    }
}
