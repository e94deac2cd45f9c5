package io.jarnetes.tests.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jarnetes.tests.support.Tools;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/** Real traffic through each add-on, of which ingress needs {@link TraefikImage}. */
@Tag("workers")
@ExtendWith(SharedLab.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AddonsTest {

    private static final String CURL = "curl -s --noproxy '*' --max-time 2 ";

    private static final String POLICY =
            """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: %s}
            spec: %s
            """;

    private static final String BUSY =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s}
            spec:
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                    - name: main
                      image: localhost/busybox:1
                      command: [sh, -c, "%2$s"]
                      resources: {requests: {cpu: 20m}, limits: {cpu: 100m}}
            """;

    private final WorkerLab lab;
    private final Tools host;
    private final WebPods pods;
    private final List<String> addons = new ArrayList<>(List.of("load-balancer", "metrics-server"));

    AddonsTest(WorkerLab lab) {
        this.lab = lab;
        host = lab.tools();
        pods = WebPods.in(lab, "addons");
    }

    @BeforeAll
    void start() {
        if (TraefikImage.provide(List.of(lab.container("worker-2")))) {
            addons.add("ingress");
        }
        // The API server reaches the Pods of worker-2 as with `up --workers`.
        lab.kubectl("cordon", "worker-1");
        for (String name : List.of("one", "two", "guest")) {
            pods.create(name, name.equals("two") ? "worker-2" : "worker-1");
            pods.ok("label --overwrite pod %1$s app=%1$s".formatted(name));
        }
        // They begin now, because the first metrics take half a minute.
        autoscale("busy", "while :; do :; done");
        autoscale("idle", "exec sleep 1d");
        restartWith(String.join(",", addons));
        pods.ok("create service loadbalancer one --tcp=80:8080");
        pods.ok("create service loadbalancer two --tcp=80:8080");
        pods.awaitReady();
    }

    @AfterAll
    void stop() {
        lab.kubectl("uncordon", "worker-1");
        pods.delete();
        restartWith("network-policy");
    }

    private void restartWith(String names) {
        host.ok(
                "cd '%s' && ADDONS=%s docker compose up --wait --no-build --no-deps control-plane"
                        .formatted(lab.folder(), names));
    }

    private void await(String workload) {
        lab.kubectl("-n", "kube-system", "wait", "--for=create", workload, "--timeout=4m");
        lab.kubectl("-n", "kube-system", "rollout", "status", workload, "--timeout=4m");
    }

    private String create(String manifest) {
        return pods.ok("create -f - <<< " + WorkerLab.quoted(manifest));
    }

    private void autoscale(String name, String script) {
        create(BUSY.formatted(name, script));
        pods.ok("autoscale deployment " + name + " --max=2 --cpu=50%");
    }

    private String address(String object) {
        return host.until(
                pods.kubectl("get " + object + " -o jsonpath={.status..ip}"),
                text -> text.matches("[0-9.]+"));
    }

    private void awaitPage(String command, String page) {
        host.until(command, (page + "\n")::equals);
    }

    /** A dropped packet, unlike a refused one, ends in a timeout. */
    private void awaitDropped(String command) {
        host.until(command + "; echo status $?", text -> text.contains("timed out"));
    }

    private String fetch(String from, String target) {
        return pods.kubectl("exec " + from + " -- wget -T 2 -qO- " + target);
    }

    @Test
    @Order(1)
    void twoServicesWithOnePortGetAnAddressEach() {
        String one = address("service/one");
        String two = address("service/two");
        awaitPage(CURL + one, "one");
        awaitPage(CURL + two, "two");
        awaitPage(fetch("two", one), "one");
        assertThat(lab.compose("run --rm -T tools curl -s --retry 5 " + two)).endsWith("two\n");
        assertThat(host.run(CURL + one + ":81").status()).isNotZero();
    }

    @Test
    @Order(2)
    void aLocalServiceMovesToItsPodAndSourceRangesAreObeyed() {
        String two = address("service/two");
        String patch = "patch service two --type=merge -p '{\"spec\": {%s}}'";
        pods.ok(patch.formatted("\"externalTrafficPolicy\": \"Local\""));
        String held = "docker exec %s ip -4 -oneline address show dev eth0";
        host.until(held.formatted(lab.container("worker-2")), text -> text.contains(two + "/"));
        host.until(held.formatted(lab.container("worker-1")), text -> !text.contains(two + "/"));
        awaitPage(CURL + two, "two");

        pods.ok(patch.formatted("\"loadBalancerSourceRanges\": [\"192.0.2.0/24\"]"));
        awaitDropped(CURL + "--show-error " + two);
        pods.ok(patch.formatted("\"loadBalancerSourceRanges\": null"));
        awaitPage(CURL + two, "two");
    }

    @Test
    @Order(3)
    void anAddressThatIsTakenIsExplained() {
        pods.ok(
                "expose pod guest --port=80 --type=LoadBalancer --load-balancer-ip="
                        + address("service/one"));
        pods.until("events --for service/guest", "must be a free address");
        assertThat(pods.ok("get service guest")).contains("<pending>");
    }

    @Test
    @Order(4)
    void ingressesAndGatewaysRouteOnlyTheirHosts() {
        assumeTrue(addons.contains("ingress"), "Traefik needs micromamba");
        await("deployment/traefik");
        assertThat(pods.ok("create ingress other --class=nginx --rule=other.test/*=one:80"))
                .contains("Warning", "nginx", "traefik");
        assertThat(pods.ok("create ingress site --rule=one.test/*=one:80 --rule=two.test/*=two:80"))
                .doesNotContain("Warning");
        String traefik = address("ingress/site");
        awaitPage(CURL + "-H 'Host: one.test' " + traefik, "one");
        awaitPage(CURL + "-k --resolve two.test:443:" + traefik + " https://two.test", "two");
        for (String name : List.of("other.test", "unknown.test")) {
            awaitPage(CURL + "-H 'Host: " + name + "' " + traefik, "404 page not found");
        }

        host.until("kubectl get gatewayclass traefik", text -> text.contains("True"));
        create(
                """
                apiVersion: gateway.networking.k8s.io/v1
                kind: Gateway
                metadata: {name: site}
                spec: {gatewayClassName: traefik, listeners: [{name: http, protocol: HTTP, port: 80}]}
                ---
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata: {name: site}
                spec:
                  parentRefs: [{name: site}]
                  hostnames: [route.test]
                  rules: [{backendRefs: [{name: two, port: 80}]}]
                """);
        pods.until("get gateway site -o jsonpath={.status.addresses[0].value}", traefik);
        awaitPage(CURL + "-H 'Host: route.test' " + traefik, "two");
    }

    @Test
    @Order(5)
    void aPolicyAllowsOnlyWhatItNames() {
        await("daemonset/kube-network-policies");
        String one = pods.address("one") + ":8080";
        awaitPage(fetch("guest", one), "one");
        awaitPage(fetch("guest", "two"), "two");
        String fromTwo =
                "{podSelector: {matchLabels: {app: one}},"
                        + " ingress: [{from: [{podSelector: {matchLabels: {app: two}}}]}]}";
        assertThat(create(POLICY.formatted("from-two", fromTwo))).doesNotContain("Warning");
        awaitDropped(fetch("guest", one));
        awaitDropped(CURL + "--show-error " + address("service/one"));
        awaitPage(fetch("two", "one"), "one");
        awaitPage(fetch("guest", "two"), "two");

        // The usual test is a new Pod, whose address the API server doesn't know yet.
        String two = pods.address("two") + ":8080";
        create(
                POLICY.formatted(
                        "no-egress",
                        "{podSelector: {matchLabels: {app: guest}}, policyTypes: [Egress]}"));
        awaitDropped(fetch("guest", two));
        pods.ok(
                "run new --labels=app=guest --restart=Never --overrides='{\"spec\": {\"nodeName\": \"worker-1\"}}'"
                        + " --image=%s -- wget -T 2 -qO- %s".formatted(WorkerLab.BUSYBOX, two));
        pods.until("logs new", "timed out");

        pods.ok("delete networkpolicies --all");
        awaitPage(fetch("guest", "one"), "one");
    }

    @Test
    @Order(6)
    void realLoadIsMeasuredAndScalesOnlyTheBusyDeployment() {
        await("deployment/metrics-server");
        host.until("kubectl top nodes", text -> text.matches("(?s).*-1 +\\d+m.*-2 +\\d+m.*"));
        host.until(pods.kubectl("top pods"), text -> text.matches("(?s).*busy-\\S+ +[1-9]\\d+m.*"));
        pods.until("get deployment busy -o jsonpath={.status.readyReplicas}", "2");
        pods.until("get hpa idle", "cpu: 0%/50%");
        assertThat(pods.ok("get deployment idle -o jsonpath={.spec.replicas}")).isEqualTo("1");
        assertThat(host.run("kubectl --as=nobody top nodes").output()).contains("Forbidden");
    }

    @Test
    @Order(7)
    void addonsThatAreSwitchedOffGoAway() {
        String one = address("service/one");
        lab.kubectl("-n", "kube-system", "delete", "--ignore-not-found", "serviceaccount/traefik");
        lab.kubectl("-n", "kube-system", "create", "serviceaccount", "traefik");
        restartWith("none");
        String kinds = "apiservices,clusterroles,daemonsets,deployments,ingressclasses,services";
        host.until("kubectl get -A -o name -l jarnetes.io/addon " + kinds, String::isEmpty);
        pods.until("get service one", "<pending>");
        host.until(CURL + one + " || echo gone", "gone\n"::equals);
        // This one is the user's.
        lab.kubectl("-n", "kube-system", "delete", "serviceaccount/traefik");

        assertThat(create(POLICY.formatted("late", "{podSelector: {}}")))
                .contains("Warning", "--addons=network-policy", "ADDONS");
        host.until("kubectl top nodes", text -> text.contains("--addons=metrics-server"));
        awaitPage(fetch("guest", "one"), "one");
    }
}
