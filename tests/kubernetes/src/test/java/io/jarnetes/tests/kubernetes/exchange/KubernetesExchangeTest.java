package io.jarnetes.tests.kubernetes.exchange;

import static io.jarnetes.tests.kubernetes.exchange.MixedCluster.Maker.JARNETES;
import static io.jarnetes.tests.kubernetes.exchange.MixedCluster.Maker.UPSTREAM;
import static io.jarnetes.tests.kubernetes.exchange.UpstreamProgram.API_SERVER;
import static io.jarnetes.tests.kubernetes.exchange.UpstreamProgram.CONTROLLER_MANAGER;
import static io.jarnetes.tests.kubernetes.exchange.UpstreamProgram.SCHEDULER;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upstream's programs and ours take turns in one cluster, and continue each other's work. */
@Tag("kubernetes")
class KubernetesExchangeTest {

    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";

    /** Prints one object on each line, without those that an API server writes at its start. */
    private static final String OBJECTS =
            "get all,secrets,configmaps,serviceaccounts,widgets,endpointslices,controllerrevisions,"
                    + "pdb,pvc,pv,storageclasses,events,leases,nodes,namespaces,crds"
                    + " -A --show-managed-fields -o json"
                    + " | jq -cS '.items[] | select(.metadata.namespace | IN(\"default\", \"kube-system\") | not)'";

    @TempDir Path dir;

    private interface Steps {
        void run(MixedCluster cluster) throws IOException;
    }

    private void play(String storageMediaType, Steps steps) throws IOException {
        try (MixedCluster cluster = new MixedCluster(dir, storageMediaType)) {
            try {
                steps.run(cluster);
            } catch (AssertionError e) {
                e.addSuppressed(new AssertionError("the logs end with:" + cluster.lastLogLines()));
                throw e;
            }
        }
    }

    @Test
    void upstreamsControllersAndSchedulerWorkOnOurApiServer() throws IOException {
        play(
                JSON,
                cluster -> {
                    onlyTheMarkedFlagsAreRefused(cluster);
                    Application.define(cluster);
                    Application ours = Application.install(cluster, "ours");
                    Application theirs = handOver(ours, UPSTREAM, "theirs");
                    ours.remove();
                    handOver(theirs, JARNETES, "ours-again");
                    theirs.remove();
                });
    }

    @Test
    @Tag("integration")
    void upstreamsApiServerContinuesOurRegistry() throws IOException {
        play(
                JSON,
                cluster -> {
                    Application.define(cluster);
                    Application ours = Application.install(cluster, "ours");
                    exchangeApiServer(ours, UPSTREAM);
                    cluster.startOurClients();
                    Application theirs = Application.install(cluster, "theirs");
                    ours.upgrade("web:2");
                    exchangeApiServer(theirs, JARNETES);
                    assertThat(stored(theirs, "deployments", "web")).startsWith("{");
                });
    }

    /** Our controllers, scheduler and nodes have only the rights that upstream's roles give. */
    @Test
    void ourProgramsContinueARegistryThatUpstreamBegan() throws IOException {
        play(
                PROTOBUF,
                cluster -> {
                    cluster.erase();
                    cluster.useApiServer(UPSTREAM);
                    Application.define(cluster);
                    cluster.startOurClients();
                    Application theirs = Application.install(cluster, "theirs");
                    // Upstream's controller would compare these bytes with those that Go writes.
                    assertThat(
                                    cluster.etcdctl(
                                            "get --prefix /registry/controllerrevisions/theirs/logs"))
                            .contains("{\"args\":[\"a \\u0026\\u0026 b \\u003e c\"],\"image\":");
                    Application.install(cluster, "brief").remove();
                    exchangeApiServer(theirs, JARNETES);
                    cluster.startOurClients();
                    Application ours = Application.install(cluster, "ours");
                    theirs.upgrade("web:2");
                    exchangeApiServer(ours, UPSTREAM);
                    assertThat(stored(ours, "deployments", "web")).startsWith("k8s\0");
                });
    }

    private static void onlyTheMarkedFlagsAreRefused(MixedCluster cluster) {
        for (String program : List.of("etcd", API_SERVER, CONTROLLER_MANAGER, SCHEDULER)) {
            Path path =
                    program.equals("etcd")
                            ? UpstreamPrograms.path("etcd-3.5.30/usr/bin/etcd")
                            : UpstreamProgram.path(program);
            String command =
                    path + " --version " + String.join(" ", cluster.printed().unmarked(program));
            cluster.tools().ok(command);
            for (String flag : cluster.printed().marked(program)) {
                assertThat(cluster.tools().run(command + " " + flag).output())
                        .contains("unknown flag: " + flag);
            }
        }
    }

    /**
     * Other controllers adopt an application without replacing any of it, and upgrade it.
     *
     * @return a new application, whose installation shows that they are at work
     */
    private static Application handOver(Application old, MixedCluster.Maker maker, String namespace)
            throws IOException {
        String before = old.dependents();
        old.cluster().useControllersAndScheduler(maker);
        Application added = Application.install(old.cluster(), namespace);
        assertThat(old.dependents()).isEqualTo(before);
        old.upgrade("web:2");
        return added;
    }

    /** The other API server shows the same objects, and accepts the first one's tokens. */
    private static void exchangeApiServer(Application written, MixedCluster.Maker maker)
            throws IOException {
        MixedCluster cluster = written.cluster();
        cluster.stopClients();
        String token = written.token();
        assertThat(stored(written, "secrets", "password")).startsWith("k8s:enc:");
        String before = cluster.kubectl(OBJECTS);
        assertThat(before).contains("\"password\":\"b3Blbi1zZXNhbWU=\"", "\"colour\":\"grün\"");

        cluster.useApiServer(maker);

        List<String> after = cluster.kubectl(OBJECTS).lines().toList();
        List<String> expected = before.lines().toList();
        assertThat(without(after, expected)).isEqualTo(without(expected, after));
        String review =
                """
                create --raw /apis/authentication.k8s.io/v1/tokenreviews -f - <<< \
                '{"apiVersion": "authentication.k8s.io/v1", "kind": "TokenReview", "spec": {"token": "%s"}}' \
                | jq -j .status.user.username\
                """
                        .formatted(token);
        assertThat(cluster.kubectl(review))
                .isEqualTo("system:serviceaccount:%s:default", written.namespace());
    }

    /** Keeps the objects that are the same out of a failure's message. */
    private static List<String> without(List<String> objects, List<String> others) {
        return objects.stream().filter(object -> !others.contains(object)).toList();
    }

    private static String stored(Application application, String resource, String name) {
        return application
                .cluster()
                .etcdctl(
                        "get --print-value-only /registry/%s/%s/%s"
                                .formatted(resource, application.namespace(), name));
    }
}
