package io.jarnetes.apiserver.server.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.admission.FakeListers;
import org.junit.jupiter.api.Test;

class InstalledAddonsTest {

    private final FakeListers cluster = new FakeListers();
    private final InstalledAddons addons = new InstalledAddons(cluster);

    private void workload(String resource, String name, String status) {
        String json = "{'metadata': {'namespace': 'kube-system', 'name': '%s'}, 'status': {%s}}";
        cluster.add("apps", resource, json.formatted(name, status));
    }

    private String ingress(String className, String annotations) {
        String json = "{'metadata': {'annotations': {%s}}, 'spec': {'ingressClassName': '%s'}}";
        return addons.ingress(FakeListers.object(json.formatted(annotations, className)))
                .orElse("");
    }

    @Test
    void aPolicyIsWarnedOfUntilEveryWorkerEnforcesIt() {
        assertThat(addons.networkPolicy()).isEmpty();
        for (String status : new String[] {"", "'desiredNumberScheduled': 2, 'numberReady': 1"}) {
            workload("daemonsets", "kube-network-policies", status);
            assertThat(addons.networkPolicy().orElseThrow())
                    .contains("not enforced", "describe pods");
        }
        workload(
                "daemonsets",
                "kube-network-policies",
                "'desiredNumberScheduled': 2, 'numberReady': 2");
        assertThat(addons.networkPolicy()).isEmpty();
    }

    @Test
    void anIngressForNginxIsWarnedOfUnlessItsClassExists() {
        String rewrite = "'nginx.ingress.kubernetes.io/rewrite-target': '/'";
        cluster.add("networking.k8s.io", "ingressclasses", "{'metadata': {'name': 'traefik'}}");
        workload("deployments", "traefik", "'replicas': 1");
        assertThat(ingress("traefik", "")).contains("no traffic yet");
        workload("deployments", "traefik", "'replicas': 1, 'readyReplicas': 1");
        assertThat(ingress("traefik", "")).isEmpty();

        assertThat(ingress("nginx", "")).contains("no IngressClass nginx, only traefik");
        assertThat(ingress("", "'kubernetes.io/ingress.class': 'nginx'"))
                .contains("no IngressClass nginx");
        assertThat(ingress("traefik", rewrite)).contains("ignores", "rewrite-target");
        cluster.add("networking.k8s.io", "ingressclasses", "{'metadata': {'name': 'nginx'}}");
        assertThat(ingress("nginx", rewrite)).isEmpty();
    }
}
