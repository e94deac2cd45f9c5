package io.jarnetes.etcd.ctl.etcdctl.cluster;

import static io.jarnetes.etcd.server.start.Hand.utf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code etcdctl check}. Verdicts are tested with given figures, never with measured ones. */
class CheckCommandsTest {
    private static final RangeRequest ALL =
            RangeRequest.newBuilder()
                    .setKey(utf8("\0"))
                    .setRangeEnd(utf8("\0"))
                    .setCountOnly(true)
                    .build();

    private final ByteArrayOutputStream report = new ByteArrayOutputStream();

    @TempDir Path folder;
    private Place place;

    @BeforeEach
    void choosePlace() {
        place = Place.cluster(folder, 1).getFirst();
    }

    private Server start() {
        return Server.start(ServerProgram.ours("3.6"), place, "--unsafe-no-fsync");
    }

    private Ctl.Running check(String... words) {
        List<String> args = new ArrayList<>(List.of("check"));
        args.addAll(List.of(words));
        args.addAll(
                List.of(
                        "--endpoints=" + place.clientUrl(),
                        "--dial-timeout=1m",
                        "--command-timeout=1m"));
        return new Ctl.Ours("3.6").start(args, Map.of(), "");
    }

    @Test
    @Tag("slow")
    void datascaleWritesItsPairsAndRemovesOnlyThose() {
        try (Server server = start();
                Hand hand = server.hand()) {
            long before = hand.put("/mine", utf8("kept"), 0);
            Ctl.Running check = check("datascale", "--auto-compact", "--auto-defrag");
            assertThat(check.await()).as("%s%s", check.out(), check.err()).isZero();
            long deleted = before + 10_000 + 1;
            assertThat(check.out())
                    .startsWith(
                            """
                            Start data scale check for work load [10000 key-value pairs, \
                            1024 bytes per key-value, 50 concurrent clients].
                            Compacting with revision %1$s
                            Compacted with revision %1$s
                            Defragmenting "%2$s"
                            Defragmented "%2$s"
                            """
                                    .formatted(deleted, place.clientUrl()))
                    .containsPattern(
                            "PASS: Approximate system memory used : -?\\d+\\.\\d\\d MB.\n$");
            assertThat(hand.kv().range(ALL).getCount()).isEqualTo(1);
            assertThatThrownBy(
                            () -> hand.kv().range(ALL.toBuilder().setRevision(deleted - 1).build()))
                    .hasMessageContaining("compacted");
        }
    }

    @Test
    void anInterruptedCheckRemovesItsKeys() {
        try (Server server = start();
                Hand hand = server.hand()) {
            Ctl.Running check = check("perf");
            Eventually.until("some writes", () -> hand.kv().range(ALL).getCount() > 10);
            check.interrupt();
            assertThat(check.await()).isEqualTo(130);
            assertThat(check.out()).isEmpty();
            assertThat(hand.kv().range(ALL).getCount()).isZero();
        }
    }

    @Test
    void aPrefixThatHasKeysIsLeftAlone() {
        try (Server server = start();
                Hand hand = server.hand()) {
            long revision = hand.put("/mine/a", utf8("kept"), 0);
            for (String command : List.of("perf", "datascale")) {
                Ctl.Running check = check(command, "--prefix=/mine/");
                assertThat(check.await()).isEqualTo(3);
                assertThat(check.err())
                        .isEqualTo(
                                "Error: prefix \"/mine/\" has keys. Delete with 'etcdctl del --prefix /mine/' first\n");
            }
            assertThat(hand.kv().range(ALL).getHeader().getRevision()).isEqualTo(revision);
        }
    }

    @Test
    void anUnknownLoadIsRefused() {
        Ctl.Running check = check("perf", "--load=huge");
        assertThat(check.await()).isEqualTo(4);
        assertThat(check.err()).isEqualTo("Error: unknown load option huge\n");
    }

    private boolean passes(Load.Result result) {
        PrintStream out = new PrintStream(report, true, UTF_8);
        Invocation call = new Invocation(List.of(), Map.of(), out, out, new CompletableFuture<>());
        Tool.Stop stop = new Tool.Stop(call, new CompletableFuture<>());
        Tool tool =
                new Tool(
                        List.of(),
                        Map.of(),
                        InputStream.nullInputStream(),
                        out,
                        out,
                        stop,
                        "3.6",
                        _ -> {});
        return CheckCommands.judge(tool, result, 1000);
    }

    @Test
    void figuresAtTheLimitsPass() {
        assertThat(passes(new Load.Result(900.5, 0.5, 0.1, Map.of()))).isTrue();
        assertThat(report.toString(UTF_8).lines())
                .containsExactly(
                        "PASS: Throughput is 901 writes/s",
                        "PASS: Slowest request took 0.500000s",
                        "PASS: Stddev is 0.100000s");
    }

    @ParameterizedTest
    @CsvSource({
        "899.5, 0.5, 0.1, FAIL: Throughput too low: 900 writes/s",
        "1000, 0.501, 0.1, Slowest request took too long: 0.501000s",
        "1000, 0.5, 0.101, Stddev too high: 0.101000s"
    })
    void oneFigureBeyondItsLimitFails(double rate, double slowest, double deviation, String line) {
        assertThat(passes(new Load.Result(rate, slowest, deviation, Map.of()))).isFalse();
        assertThat(report.toString(UTF_8).lines())
                .filteredOn(each -> !each.startsWith("PASS"))
                .containsExactly(line);
    }

    @Test
    void oneErrorFails() {
        assertThat(passes(new Load.Result(1000, 0, 0, Map.of("no leader", 1)))).isFalse();
        assertThat(report.toString(UTF_8)).contains("FAIL: ERROR(no leader) -> 1");
    }

    @Test
    void figuresCountOnlySuccessfulWrites() {
        Map<String, Integer> errors = Map.of("no leader", 7);
        assertThat(Load.result(List.of(3_000_000_000L, 7_000_000_000L), errors, 8))
                .isEqualTo(new Load.Result(0.25, 7, 2, errors));
        assertThat(Load.result(List.of(), errors, 8)).isEqualTo(new Load.Result(0, 0, 0, errors));
    }
}
