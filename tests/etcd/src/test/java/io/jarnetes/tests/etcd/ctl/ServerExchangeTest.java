package io.jarnetes.tests.etcd.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.etcd.server.start.Servers;
import io.jarnetes.tests.support.Seeds;
import io.jarnetes.tests.support.TestPorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A data directory is passed from one implementation to the other and back, with all its data. */
@Tag("etcd")
@Execution(ExecutionMode.CONCURRENT)
class ServerExchangeTest {
    private static final int STEPS = 60;
    private static final int SEGMENT_MEGABYTES = 72;
    private static final String[] FEW = {"--snapshot-count=25"};
    private static final String[] NONE = {};

    @TempDir Path folder;

    /**
     * One way there and back.
     *
     * @param back the last program; 3.4 can't use a directory that 3.5 has upgraded
     */
    record Way(
            ServerProgram first,
            ServerProgram second,
            ServerProgram back,
            boolean kill,
            boolean snapshots) {
        @Override
        public String toString() {
            return first
                    + " → "
                    + second
                    + " → "
                    + back
                    + (kill ? ", killed" : ", stopped")
                    + (snapshots ? ", with snapshots" : "");
        }

        long seed() {
            return toString().hashCode();
        }

        String[] flags() {
            return snapshots ? FEW : NONE;
        }
    }

    static Stream<Way> ways() {
        List<Way> ways = new ArrayList<>();
        for (boolean kill : new boolean[] {false, true}) {
            for (boolean snapshots : new boolean[] {false, true}) {
                for (String version : List.of("3.4.23", "3.5.16", "3.5.30", "3.6", "3.7")) {
                    if (version.equals("3.7") && !snapshots) {
                        // Without snapshots, the log is read in the same way as at 3.6.
                        continue;
                    }
                    ServerProgram theirs = ServerProgram.theirs(version);
                    ServerProgram ours = ServerProgram.oursFor(version);
                    boolean old = version.equals("3.4.23");
                    ServerProgram back = old ? ServerProgram.theirs("3.5.30") : theirs;
                    ways.add(new Way(theirs, ours, back, kill, snapshots));
                    if (!old) {
                        ways.add(new Way(ours, theirs, ours, kill, snapshots));
                    }
                }
            }
        }
        return Seeds.some(8, ways.stream());
    }

    @ParameterizedTest
    @MethodSource("ways")
    @Tag("integration")
    void dataSurvivesTheExchangeOfServers(Way way) {
        Place place = Place.cluster(folder, 1).getFirst();
        Workload work = new Workload(way.seed());
        Contents before;
        Burst burst = null;
        try (Server server = Server.start(way.first.killable(way.kill), place, way.flags());
                Hand hand = server.hand()) {
            work.members(hand, false);
            before = begin(work, hand, !way.kill);
            if (way.kill) {
                burst = Burst.until(server, hand, work.burstSize());
            } else {
                server.end(false);
            }
        }
        check(place, way.snapshots);
        try (Server server = Server.start(way.second.killable(way.kill), place, way.flags());
                Hand hand = server.hand()) {
            work.login(hand);
            if (burst != null) {
                burst.assertKept(hand);
            }
            before.assertKept(Contents.read(hand), way.kill);
            assertPasswords(work, hand);
            work.members(hand, true);
            before = goOn(work, hand, way.kill);
            server.end(way.kill);
        }
        check(place, way.snapshots);
        try (Server server = Server.start(way.back, place, way.flags());
                Hand hand = server.hand()) {
            before.assertKept(Contents.read(hand), false);
            work.disarm(hand);
            work.data(hand, STEPS);
            server.end(false);
        }
        check(place, way.snapshots);
    }

    /** Writes every kind of data, then turns authentication on; ends logged in as root. */
    private static Contents begin(Workload work, Hand hand, boolean alarm) {
        work.people(hand);
        work.data(hand, STEPS);
        work.enableAuth(hand);
        work.data(hand, STEPS);
        if (alarm) {
            work.raiseAlarm(hand);
        }
        return Contents.read(hand);
    }

    /** Writes more data, and turns authentication off at the end. */
    private static Contents goOn(Workload work, Hand hand, boolean alarm) {
        work.disarm(hand);
        work.data(hand, STEPS);
        work.people(hand);
        work.disableAuth(hand);
        work.data(hand, STEPS);
        if (alarm) {
            work.raiseAlarm(hand);
        }
        return Contents.read(hand);
    }

    private static void assertPasswords(Workload work, Hand hand) {
        work.passwords().forEach(hand::login);
        work.login(hand);
    }

    private static void check(Place place, boolean snapshots) {
        DirectoryCheck.run(place);
        if (snapshots) {
            assertThat(DirectoryCheck.snapshots(place)).isNotEmpty();
        }
    }

    static Stream<Arguments> clusters() {
        return Stream.of(
                Arguments.of("3.5.30", false, true),
                Arguments.of("3.5.30", true, false),
                Arguments.of("3.6", false, false),
                Arguments.of("3.6", true, true),
                Arguments.of("3.7", true, false));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterOfThreeIsExchangedAndBack(String version, boolean oursFirst, boolean kill) {
        ServerProgram theirs = ServerProgram.theirs(version);
        ServerProgram ours = ServerProgram.oursFor(version);
        List<Place> places = Place.cluster(folder, 3);
        Workload work = new Workload(places.getFirst().name().hashCode() + version.hashCode());
        Contents before;
        try (Servers servers =
                Servers.start((oursFirst ? ours : theirs).killable(kill), places, FEW)) {
            before = begin(work, servers.hand(0), false);
            servers.end(kill);
        }
        places.forEach(place -> check(place, true));
        try (Servers servers =
                Servers.start((oursFirst ? theirs : ours).killable(kill), places, FEW)) {
            for (int i = 0; i < places.size(); i++) {
                work.login(servers.hand(i));
                before.assertKept(Contents.read(servers.hand(i)), false);
            }
            before = goOn(work, servers.hand(0), true);
            servers.end(kill);
        }
        places.forEach(place -> check(place, true));
        try (Servers servers = Servers.start(oursFirst ? ours : theirs, places, FEW)) {
            for (int i = 0; i < places.size(); i++) {
                before.assertKept(Contents.read(servers.hand(i)), false);
            }
            work.disarm(servers.hand(0));
            work.data(servers.hand(1), STEPS);
            servers.end(false);
        }
        places.forEach(place -> check(place, true));
    }

    static Stream<Arguments> longLogs() {
        return Stream.of(
                Arguments.of("3.5.30", false),
                Arguments.of("3.5.30", true),
                Arguments.of("3.6", false),
                Arguments.of("3.6", true));
    }

    /**
     * One implementation writes several segments of the log and releases old ones; the other
     * continues.
     */
    @ParameterizedTest
    @MethodSource("longLogs")
    void aLogOfManySegmentsIsContinued(String version, boolean oursFirst) {
        ServerProgram theirs = ServerProgram.theirs(version);
        ServerProgram ours = ServerProgram.oursFor(version);
        Place place = Place.cluster(folder, 1).getFirst();
        Workload work = new Workload(version.hashCode());
        Contents before;
        // Don't sync: power failures don't matter here, and syncing 72 MB would take long.
        try (Server server =
                        Server.start(
                                (oursFirst ? ours : theirs).killable(true),
                                place,
                                "--snapshot-count=10",
                                "--unsafe-no-fsync");
                Hand hand = server.hand()) {
            work.data(hand, STEPS);
            work.bulk(hand, SEGMENT_MEGABYTES);
            work.data(hand, STEPS);
            before = Contents.read(hand);
            server.end(true);
        }
        check(place, true);
        assertThat(DirectoryCheck.segments(place).getLast()).startsWith("0000000000000001-");
        for (ServerProgram serverProgram :
                List.of(oursFirst ? theirs : ours, oursFirst ? ours : theirs)) {
            try (Server server = Server.start(serverProgram, place, "--snapshot-count=10");
                    Hand hand = server.hand()) {
                before.assertKept(Contents.read(hand), false);
                work.data(hand, STEPS);
                before = Contents.read(hand);
                server.end(false);
            }
            check(place, true);
        }
    }

    @ParameterizedTest
    @CsvSource({"3.4.23", "3.5.30"})
    void anOldDirectoryIsUpgradedTo37(String version) {
        Place place = Place.cluster(folder, 1).getFirst();
        Workload work = new Workload(version.hashCode());
        List<ServerProgram> steps =
                version.equals("3.4.23")
                        ? List.of(
                                ServerProgram.theirs(version),
                                ServerProgram.ours("3.5"),
                                ServerProgram.ours("3.6"),
                                ServerProgram.theirs("3.6"),
                                ServerProgram.ours("3.7"))
                        : List.of(
                                ServerProgram.theirs(version),
                                ServerProgram.ours("3.6"),
                                ServerProgram.theirs("3.7"),
                                ServerProgram.ours("3.7"));
        Contents before = null;
        for (ServerProgram serverProgram : steps) {
            try (Server server = Server.start(serverProgram.killable(true), place, FEW);
                    Hand hand = server.hand()) {
                if (before != null) {
                    before.assertKept(Contents.read(hand), false);
                }
                work.people(hand);
                work.data(hand, STEPS);
                // The next version starts only on a directory that this version has completely
                // upgraded.
                server.until("the cluster's version", () -> hand.clusterVersion(serverProgram));
                before = Contents.read(hand);
                server.end(true);
            }
            check(place, true);
        }
    }

    @ParameterizedTest
    @CsvSource({"3.5.16", "3.5.30", "3.6"})
    void neitherServerOpensALockedDirectory(String version) {
        ServerProgram theirs = ServerProgram.theirs(version);
        ServerProgram ours = ServerProgram.oursFor(version);
        Place place = Place.cluster(folder, 1).getFirst();
        List<Integer> ports = TestPorts.take(2);
        Place same =
                new Place(
                        "same",
                        place.data(),
                        Place.url(ports.get(0)),
                        Place.url(ports.get(1)),
                        "same=" + Place.url(ports.get(1)),
                        place.usual());
        try (Server server = Server.start(theirs, place);
                Hand hand = server.hand()) {
            hand.put("a", Hand.utf8("theirs"), 0);
            try (Server second = Server.launch(ours, same)) {
                assertThat(second.awaitEnd()).isEqualTo(1);
                assertThat(second.log()).contains("lock");
            }
            hand.put("a", Hand.utf8("still theirs"), 0);
            server.end(false);
        }
        try (Server server = Server.start(ours, place);
                Hand hand = server.hand()) {
            hand.put("a", Hand.utf8("ours"), 0);
            try (Server second = Server.launch(theirs, same)) {
                // Upstream waits for the lock without a time limit, so stop it after its log line.
                second.until(
                        "its message about the lock",
                        () -> second.log().contains("flocked by another"));
                assertThat(second.alive()).isTrue();
            }
            hand.put("a", Hand.utf8("still ours"), 0);
            server.end(false);
        }
        check(place, false);
    }

    @ParameterizedTest
    @CsvSource({
        "true,3.6,false,3.5.30",
        "false,3.6,true,3.5",
        "true,3.7,false,3.6",
        "false,3.7,true,3.6"
    })
    void olderServersRefuseNewerData(
            boolean oursFirst, String first, boolean oursSecond, String second) {
        Place place = Place.cluster(folder, 1).getFirst();
        ServerProgram newer = oursFirst ? ServerProgram.ours(first) : ServerProgram.theirs(first);
        try (Server server = Server.start(newer, place);
                Hand hand = server.hand()) {
            server.until("the cluster's version", () -> hand.clusterVersion(newer));
            server.end(false);
        }
        ServerProgram older =
                oursSecond ? ServerProgram.ours(second) : ServerProgram.theirs(second);
        try (Server server = Server.launch(older, place)) {
            assertThat(server.awaitEnd()).isNotZero();
            // The second text is upstream's error if the version of the files was already stored.
            assertThat(server.log()).containsPattern("invalid downgrade|is not supported");
        }
        try (Server server = Server.start(newer, place)) {
            server.end(false);
        }
    }
}
