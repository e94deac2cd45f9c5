package io.jarnetes.tests.etcd.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests to the other members right after their leader was killed. */
@Tag("etcd")
@Execution(ExecutionMode.CONCURRENT)
final class LeaderKilledPeersTest {
    private static final Status.Code CODE = Status.Code.UNAVAILABLE;
    private static final String TEXT = "etcdserver: request timed out";

    /** The error if the next leader was elected within two election time-outs of the request. */
    private static final String REASON = TEXT + ", possibly due to previous leader failure";

    /** The time-out of requests: five seconds and two election time-outs of one second. */
    private static final Duration PATIENCE = Duration.ofSeconds(7);

    private static final Duration SLACK = Duration.ofSeconds(3);

    /** The longest election time-out that etcd allows. */
    private static final Duration TIME_OUT = Duration.ofSeconds(50);

    private static final ByteString KEY = ByteString.copyFromUtf8("k");

    @TempDir private Path dir;

    static Stream<Arguments> leaders() {
        return Stream.of(
                Arguments.of(Upstream.V3_6, Implementation.GO),
                Arguments.of(Upstream.V3_5_30, Implementation.JAVA));
    }

    /** An error response, and the time after which it came. */
    private record Refusal(Node node, Status.Code code, String text, Duration after) {}

    /**
     * The members forward the request to the killed leader, because they haven't noticed its death
     * yet. Nobody can tell whether it was written, so nobody retries it. On a busy machine a member
     * may notice the death first. Then the request waits for the new leader, and succeeds.
     */
    @ParameterizedTest(name = "{0}, {1} led")
    @MethodSource("leaders")
    void membersOfBothImplementationsGiveTheSameError(Upstream upstream, Implementation leads)
            throws Exception {
        Settings settings = Settings.PLAIN.asProcesses();
        try (Cluster cluster =
                        Cluster.start(
                                dir,
                                upstream,
                                settings,
                                leads,
                                Implementation.GO,
                                Implementation.JAVA);
                var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            Node leader = cluster.node("m0");
            cluster.moveLeader(leader);
            List<Node> others = cluster.nodes().stream().filter(n -> n != leader).toList();
            // Make sure that the connections are open.
            others.forEach(node -> cluster.endpoint(node).kv().put(put()));
            cluster.kill(leader);
            List<CompletableFuture<Refusal>> asked =
                    others.stream()
                            .map(node ->
                                    CompletableFuture.supplyAsync(
                                            () -> ask(cluster, node), executor))
                            .toList();
            for (CompletableFuture<Refusal> answer : asked) {
                Refusal refusal = answer.join();
                if (refusal.code() == Status.Code.OK) {
                    continue;
                }
                assertThat(refusal.code()).as(refusal.toString()).isEqualTo(CODE);
                assertThat(refusal.text()).as(refusal.toString()).isIn(TEXT, REASON);
                assertThat(refusal.after())
                        .as(refusal.toString())
                        .isBetween(PATIENCE, PATIENCE.plus(SLACK));
            }
            // The members have had a leader for a while, and accept the next one.
            others.forEach(node -> cluster.endpoint(node).kv().put(put()));
        }
    }

    /**
     * The election time-out is 50 s, so no member campaigns because of it. The test waits for a new
     * term, not for a new leader: on a busy machine both followers may campaign at the same time,
     * and after a split vote they do wait for the time-out. {@code LostLeaderTest} checks who wins.
     */
    @Test
    void ourFollowersStartAnElectionWithoutWaiting() throws Exception {
        Settings settings =
                Settings.PLAIN.with("--election-timeout=" + TIME_OUT.toMillis()).asProcesses();
        // The cluster grows from one member, because three could split their first vote as well.
        try (Cluster cluster = Cluster.start(dir, Upstream.V3_6, settings, Implementation.JAVA)) {
            Node leader = cluster.leader();
            cluster.promote(cluster.join("m1", Implementation.JAVA, true));
            cluster.promote(cluster.join("m2", Implementation.JAVA, true));
            // A linearizable read makes each follower catch up, so that either can be elected.
            RangeRequest read = RangeRequest.newBuilder().setKey(KEY).build();
            cluster.nodes().forEach(node -> cluster.endpoint(node).kv().range(read));
            long term = cluster.endpoint(leader).status().getRaftTerm();

            long killed = System.nanoTime();
            cluster.kill(leader);
            Eventually.until(
                    "both followers to begin a new term",
                    () ->
                            cluster.running().stream()
                                    .allMatch(n ->
                                            cluster.endpoint(n).status().getRaftTerm() > term));
            assertThat(Duration.ofNanos(System.nanoTime() - killed)).isLessThan(TIME_OUT);
        }
    }

    private static Refusal ask(Cluster cluster, Node node) {
        long began = System.nanoTime();
        Status status = Status.OK;
        try {
            cluster.endpoint(node).kv().put(put());
        } catch (StatusRuntimeException e) {
            status = e.getStatus();
        }
        return new Refusal(
                node,
                status.getCode(),
                String.valueOf(status.getDescription()),
                Duration.ofNanos(System.nanoTime() - began));
    }

    private static PutRequest put() {
        return PutRequest.newBuilder().setKey(KEY).build();
    }
}
