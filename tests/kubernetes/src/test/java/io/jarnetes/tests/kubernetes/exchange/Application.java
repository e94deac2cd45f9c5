package io.jarnetes.tests.kubernetes.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Predicate;

/**
 * The objects of {@code testdata/exchange} in a namespace of their own. Each step waits until
 * controllers, scheduler and nodes have done their part.
 */
record Application(MixedCluster cluster, String namespace) {

    private static final String APPLY =
            "apply --server-side --validate=false -f src/test/testdata/exchange/";
    private static final String TIMEOUT = " --timeout=" + MixedCluster.LIMIT.toSeconds() + "s";

    /** Defines the custom resource that each application has. */
    static void define(MixedCluster cluster) {
        cluster.kubectl(APPLY + "definition.yaml");
        cluster.until("get widgets", text -> text.startsWith("No resources found"));
    }

    static Application install(MixedCluster cluster, String namespace) {
        cluster.kubectl("create namespace " + namespace);
        Application application = new Application(cluster, namespace);
        application.until("get serviceaccounts -o name", "serviceaccount/default\n"::equals);
        application.kubectl(APPLY + "application.yaml");
        application.awaitRollout("web:1");
        application.kubectl("wait --for=condition=complete job/once" + TIMEOUT);
        return application;
    }

    /** Rolls out another image. */
    void upgrade(String image) {
        kubectl("set image deployment/web web=" + image);
        awaitRollout(image);
    }

    private void awaitRollout(String image) {
        kubectl("rollout status deployment/web statefulset/db daemonset/logs" + TIMEOUT);
        String pods = "get pods -l app=web -o jsonpath=";
        until(pods + "'{.items[*].spec.containers[0].image}'", (image + " " + image)::equals);
        List<String> addresses = sortedWords(kubectl(pods + "'{.items[*].status.podIP}'"));
        assertThat(addresses).hasSize(2).doesNotHaveDuplicates();
        until(
                "get endpointslices -o jsonpath='{.items[*].endpoints[?(@.conditions.ready==true)].addresses[0]}'",
                text -> sortedWords(text).equals(addresses));
    }

    private static List<String> sortedWords(String text) {
        return text.replace(' ', '\n').lines().sorted().toList();
    }

    /** The names and UIDs of what controllers have created. */
    String dependents() {
        return kubectl(
                "get pods,replicasets,controllerrevisions,endpointslices -o custom-columns=:metadata.name,:metadata.uid");
    }

    /** A token of its ServiceAccount. */
    String token() {
        return kubectl("create token default").strip();
    }

    /**
     * Leaves the Deployment's Pods to the garbage collector, and the rest to the namespace's end.
     */
    void remove() {
        kubectl("delete deployment web");
        until("get replicasets,pods -l app=web -o name", String::isEmpty);
        kubectl("delete namespace " + namespace + TIMEOUT);
        assertThat(cluster.etcdctl("get --prefix --keys-only /registry/"))
                .doesNotContain("/" + namespace + "/");
    }

    private String kubectl(String words) {
        return cluster.kubectl("-n " + namespace + " " + words);
    }

    private void until(String words, Predicate<String> wanted) {
        cluster.until("-n " + namespace + " " + words, wanted);
    }
}
