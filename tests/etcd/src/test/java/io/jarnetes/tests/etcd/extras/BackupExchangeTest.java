package io.jarnetes.tests.etcd.extras;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.extras.EtcdctlV2;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.etcd.ctl.Contents;
import io.jarnetes.tests.etcd.ctl.DirectoryCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code ETCDCTL_API=2 etcdctl backup}: upstream's etcd and ours begin a new cluster from the copy.
 */
@Tag("etcd")
class BackupExchangeTest {
    private static final int KEYS = 40;
    private static final String UPSTREAM = "3.5.30";

    @TempDir Path folder;

    static Stream<Arguments> backups() {
        return Stream.of(
                Arguments.of("3.5.30", false, 10000),
                Arguments.of("3.5.30", true, 10000),
                Arguments.of("3.5.30", false, 25),
                Arguments.of("3.5.30", true, 25),
                Arguments.of("ours", false, 25),
                Arguments.of("ours", true, 25),
                Arguments.of("ours", true, 10000),
                Arguments.of("3.4.23", false, 25));
    }

    @ParameterizedTest
    @MethodSource("backups")
    void newClustersStartFromABackup(String source, boolean withV3, int snapshotCount)
            throws IOException {
        ServerProgram serverProgram =
                source.equals("ours")
                        ? ServerProgram.ours("3.5").with(new EtcdExtras())
                        : ServerProgram.theirs(source);
        Place place = Place.cluster(folder.resolve("source"), 1).getFirst();
        String keys;
        Contents before;
        try (Server server =
                        Server.start(
                                serverProgram,
                                place,
                                "--enable-v2",
                                "--snapshot-count=" + snapshotCount);
                Hand hand = server.hand()) {
            for (int i = 0; i < KEYS; i++) {
                hand.putV2("folder/key" + i, "value" + i);
                hand.put("key" + i, Hand.utf8("value" + i), 0);
            }
            keys = keys(hand);
            before = Contents.read(hand);
            server.end(false);
        }
        Ctl theirs = new Ctl.Theirs(UPSTREAM);
        Ctl ours = new Ctl.Ours("3.5", in -> new EtcdctlProgram(in, EtcdctlV2::run));
        begins(ServerProgram.theirs(UPSTREAM), theirs, place, withV3, keys, before);
        begins(ServerProgram.theirs(UPSTREAM), ours, place, withV3, keys, before);
        begins(ServerProgram.ours("3.5").with(new EtcdExtras()), ours, place, withV3, keys, before);
        begins(
                ServerProgram.ours("3.5").with(new EtcdExtras()),
                theirs,
                place,
                withV3,
                keys,
                before);
    }

    private void begins(
            ServerProgram serverProgram,
            Ctl ctl,
            Place source,
            boolean withV3,
            String keys,
            Contents before)
            throws IOException {
        String name = ctl.getClass().getSimpleName() + "-" + serverProgram.ours();
        Place copy = source.in(folder.resolve(name));
        backup(ctl, source.data(), copy.data(), withV3);
        if (ctl instanceof Ctl.Ours) {
            assertThat(Files.getPosixFilePermissions(copy.database()))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        try (Server server =
                        Server.start(serverProgram, copy, "--enable-v2", "--force-new-cluster");
                Hand hand = server.hand()) {
            // The copy doesn't have the entries that name members, so the indexes differ.
            assertThat(withoutIndexes(keys(hand))).as(name).isEqualTo(withoutIndexes(keys));
            assertThat(Contents.read(hand).keys())
                    .as(name)
                    .isEqualTo(withV3 ? before.keys() : List.of());
            hand.put("after", Hand.utf8("backup"), 0);
            server.end(false);
        }
        DirectoryCheck.run(copy);
        // After its first start as a new cluster, the copy is an ordinary data directory.
        try (Server server =
                        Server.start(
                                ServerProgram.ours("3.5").with(new EtcdExtras()),
                                copy,
                                "--enable-v2");
                Hand hand = server.hand()) {
            assertThat(withoutIndexes(keys(hand))).as(name).isEqualTo(withoutIndexes(keys));
            server.end(false);
        }
    }

    /** All keys of API v2 with their indexes. */
    private static String keys(Hand hand) {
        return hand.getV2("?recursive=true&sorted=true");
    }

    private static String withoutIndexes(String keys) {
        return keys.replaceAll(",\"(modified|created)Index\":\\d+", "");
    }

    private static void backup(Ctl ctl, Path from, Path to, boolean withV3) {
        List<String> args =
                new ArrayList<>(List.of("backup", "--data-dir=" + from, "--backup-dir=" + to));
        if (withV3) {
            args.add("--with-v3");
        }
        Ctl.Running running = ctl.start(args, Map.of("ETCDCTL_API", "2"), "");
        assertThat(running.await()).as("%s%s", running.out(), running.err()).isZero();
    }
}
