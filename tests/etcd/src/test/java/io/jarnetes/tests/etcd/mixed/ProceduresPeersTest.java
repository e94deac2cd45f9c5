package io.jarnetes.tests.etcd.mixed;

import static io.jarnetes.tests.etcd.mixed.cluster.Implementation.GO;
import static io.jarnetes.tests.etcd.mixed.cluster.Implementation.JAVA;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.TestPki;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Etcdctl;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.PeerTls;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Procedures of etcd's operators in their middle states, with upstream's members among ours. */
@Tag("etcd")
@Execution(ExecutionMode.CONCURRENT)
final class ProceduresPeersTest {
    private static final Settings LAX = Settings.PLAIN.with("--strict-reconfig-check=false");

    @TempDir private Path dir;

    static Stream<Arguments> versions() {
        return Stream.of(false, true)
                .flatMap(interrupted ->
                        Stream.of(
                                Arguments.of(Upstream.V3_6, Upstream.V3_5_30, interrupted),
                                Arguments.of(Upstream.V3_7, Upstream.V3_6, interrupted)));
    }

    /** Each directory goes to the other implementation, so each must leave it fit for the other. */
    @ParameterizedTest
    @MethodSource("versions")
    void aClusterIsDowngradedAndUpgraded(Upstream newer, Upstream older, boolean interrupted)
            throws Exception {
        try (Cluster cluster = Cluster.start(dir, newer, LAX, JAVA, GO, JAVA)) {
            awaitReadyFor(cluster, newer);
            Procedure procedure = new Procedure(cluster, interrupted);
            procedure.step("enable", () -> enable(cluster, older));
            procedure.step("get ready", () -> awaitReadyFor(cluster, older));
            procedure.step("cancel", () -> cluster.ctl().run("downgrade", "cancel"));
            procedure.step("go back", () -> awaitReadyFor(cluster, newer));
            procedure.step("enable again", () -> enable(cluster, older));
            procedure.step("get ready again", () -> awaitReadyFor(cluster, older));
            for (Node node : cluster.nodes()) {
                procedure.step("downgrade " + node.name(), () -> exchange(cluster, node, older));
            }
            procedure.step("finish", () -> awaitEndOfDowngrade(cluster));
            for (Node node : cluster.nodes()) {
                procedure.step(
                        "upgrade " + node.name(),
                        () -> {
                            assertThat(Agreement.clusterVersion(node))
                                    .isEqualTo(older.clusterVersion());
                            exchange(cluster, node, newer);
                        });
            }
            procedure.step("finish the upgrade", () -> awaitReadyFor(cluster, newer));
            procedure.run();
        }
    }

    private static void enable(Cluster cluster, Upstream target) {
        cluster.ctl().run("downgrade", "enable", target.compatibility());
    }

    private static void exchange(Cluster cluster, Node node, Upstream version) throws IOException {
        cluster.exchange(node, node.implementation() == GO ? JAVA : GO, version);
    }

    private static void awaitReadyFor(Cluster cluster, Upstream upstream) {
        String version = upstream.clusterVersion();
        for (Node node : cluster.nodes()) {
            Eventually.until(
                    "version " + version + " at " + node,
                    () ->
                            cluster.endpoint(node).status().getStorageVersion().equals(version)
                                    && Agreement.clusterVersion(node).equals(version));
        }
    }

    private static void awaitEndOfDowngrade(Cluster cluster) {
        HttpRequest ask =
                HttpRequest.newBuilder(
                                URI.create(cluster.any(JAVA).peerUrl() + "/downgrade/enabled"))
                        .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            Eventually.until(
                    "the end of the downgrade",
                    () ->
                            http.send(ask, HttpResponse.BodyHandlers.ofString())
                                    .body()
                                    .equals("false"));
        }
    }

    /** The log is so short that the newcomer needs a snapshot. */
    @ParameterizedTest
    @CsvSource({"JAVA, false", "JAVA, true", "GO, false", "GO, true"})
    void aMemberIsReplaced(Implementation newcomer, boolean interrupted) throws Exception {
        Settings settings = LAX.with("--snapshot-count=2", "--snapshot-catchup-entries=2");
        try (Cluster cluster = Cluster.start(dir, Upstream.V3_6, settings, JAVA, GO, JAVA)) {
            List<Node> added = new ArrayList<>();
            Procedure procedure = new Procedure(cluster, interrupted);
            procedure.step("remove", () -> cluster.remove(cluster.node("m2")));
            procedure.step("add", () -> added.add(cluster.add("new", newcomer, true)));
            procedure.step("start", () -> cluster.startAdded(added.getFirst()));
            procedure.step("promote", () -> cluster.promote(added.getFirst()));
            procedure.step("lead", () -> cluster.moveLeader(added.getFirst()));
            procedure.run();
            assertThat(added.getFirst().log()).content().contains("applied snapshot");
        }
    }

    /** Two members, so that each write needs a connection between the implementations. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void certificatesAndTheirAuthorityAreRotated(boolean interrupted) throws Exception {
        CertificateAuthority old = TestPki.authority("old");
        CertificateAuthority next = TestPki.authority("next");
        for (String name : List.of("m0", "m1")) {
            TestPki.bundle(dir.resolve(name + ".ca"), old);
            issue(name, old);
        }
        PeerTls tls =
                PeerTls.mutual(
                        dir.resolve(PeerTls.MEMBER + ".ca"),
                        dir.resolve(PeerTls.MEMBER + ".crt"),
                        dir.resolve(PeerTls.MEMBER + ".key"));
        try (Cluster cluster = Cluster.start(dir, Upstream.V3_6, LAX.withTls(tls), JAVA, GO)) {
            Procedure procedure = new Procedure(cluster, interrupted);
            for (Node node : cluster.nodes()) {
                procedure.step(node + " trusts both", () -> trust(cluster, node, old, next));
            }
            for (Node node : cluster.nodes()) {
                procedure.step(node + " gets a certificate", () -> issue(node.name(), next));
            }
            for (Node node : cluster.nodes()) {
                procedure.step(node + " drops the old one", () -> trust(cluster, node, next));
            }
            procedure.run();
        }
    }

    private void issue(String name, CertificateAuthority ca) throws IOException {
        TestPki.identity(ca, dir.resolve(name + ".crt"), dir.resolve(name + ".key"), "127.0.0.1");
    }

    /** Upstream reads authorities only at its start. */
    private void trust(Cluster cluster, Node node, CertificateAuthority... authorities)
            throws IOException {
        TestPki.bundle(dir.resolve(node.name() + ".ca"), authorities);
        if (node.implementation() == GO) {
            cluster.kill(node);
            cluster.restart(node, GO);
        }
    }

    @Test
    void followersPassOnTheTokenForAPromotion() throws Exception {
        try (Cluster cluster =
                Cluster.start(dir, Upstream.V3_6, LAX.with("--bcrypt-cost=4"), JAVA, GO)) {
            cluster.ctl().run("user", "add", "root:x");
            for (Node leader : cluster.nodes()) {
                cluster.moveLeader(leader);
                Etcdctl follower =
                        cluster.ctl(cluster.any(leader.implementation() == GO ? JAVA : GO));
                follower.run("auth", "enable");
                assertThat(follower.attempt("--user=root:x", "member", "promote", "1").out())
                        .contains("member not found");
                follower.run("--user=root:x", "auth", "disable");
            }
        }
    }
}
