package io.jarnetes.launcher.cli;

import static io.jarnetes.cluster.members.Fixtures.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.jarnetes.apiserver.server.storage.encryption.EncryptionConfig;
import io.jarnetes.backup.snapshot.DataSources;
import io.jarnetes.backup.snapshot.EncryptionKeys;
import io.jarnetes.cluster.advice.DataChoice;
import io.jarnetes.cluster.advice.DataSource;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.LastRestore;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.ctl.etcdutl.EtcdutlProgram;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.HardState;
import io.jarnetes.etcd.storage.alarm.AlarmStore;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.backend.BackendOptions;
import io.jarnetes.etcd.storage.bbolt.Options;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.lease.Lessor;
import io.jarnetes.etcd.storage.mvcc.Mvcc;
import io.jarnetes.etcd.storage.wal.Wal;
import io.jarnetes.etcd.storage.wal.WalOptions;
import io.jarnetes.etcd.storage.wal.WalSnapshot;
import io.jarnetes.launcher.Commands;
import io.jarnetes.os.Folders;
import io.jarnetes.pki.PkiDirectory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters that are stopped. */
@SuppressWarnings("NullAway.Init") // set before each test
class SnapshotCommandTest {
    private static final String SECRET = "/registry/secrets/default/s";

    @TempDir Path top;
    private Path ours;
    private Path theirs;
    private final DataSources copies = new DataSources(Map.of());

    @BeforeEach
    void create() throws Exception {
        ours = cluster("ours");
        theirs = cluster("theirs");
    }

    /** A data directory, and beside it a plain snapshot with a Secret. */
    private Path cluster(String name) throws Exception {
        Path dir = Files.createDirectory(top.resolve(name));
        Files.writeString(dir.resolve("jarnetes.properties"), "members=1\netcd-peer-ports=1\n");
        new PkiDirectory(dir.resolve("pki"), Clock.systemUTC(), new SecureRandom()).encryption();
        put(plain(dir), "/registry/namespaces/default", name);
        put(
                plain(dir),
                SECRET,
                EncryptionConfig.anyKey("", Files.readString(keys(dir)), new SecureRandom())
                        .toStorage("{\"kind\":\"Secret\"}".getBytes(UTF_8), SECRET));
        snapshot(dir, "restore", plain(dir));
        return dir;
    }

    private static Path plain(Path dir) {
        return Path.of(dir + ".db");
    }

    private static Path keys(Path dir) {
        return dir.resolve("pki").resolve(Swap.KEYS);
    }

    private static String snapshot(Path dir, Object... words) throws Exception {
        return Commands.run(
                        new SnapshotCommand(),
                        Stream.concat(Stream.of(words), Stream.of("--data-dir=" + dir))
                                .map(Object::toString)
                                .toArray(String[]::new))
                .output();
    }

    private String state() {
        try (SnapshotReader store = SnapshotReader.open(ours.resolve("etcd-1/member/snap/db"))) {
            assertThat(EncryptionKeys.decrypts(keys(ours), store)).isTrue();
            byte[] value =
                    Objects.requireNonNull(store.get("/registry/namespaces/default", 0)).value();
            return new String(Objects.requireNonNull(value), UTF_8);
        }
    }

    private long revision() {
        return MemberData.read(ours.resolve("etcd-1")).orElseThrow().revision();
    }

    @Test
    void aDataDirectoryThatALabHasKeptIsASnapshot() throws Exception {
        Path snapshots = Files.createDirectories(ours.resolve("snapshots"));
        Files.move(theirs, snapshots.resolve("before-start-over-1"));

        assertThat(snapshot(ours, "list")).contains("\nbefore-start-over-1 ");
        snapshot(ours, "restore", "before-start-over-1");

        assertThat(state()).isEqualTo("theirs");
    }

    @Test
    void theKeysThatALabHasKeptDecryptAPlainSnapshot() throws Exception {
        Path kept = Files.createDirectories(ours.resolve("snapshots/.keys"));
        Files.move(keys(theirs), kept.resolve("former-encryption-config-1.yaml"));

        assertThat(snapshot(ours, "list")).startsWith("no snapshots");
        snapshot(ours, "restore", plain(theirs));

        assertThat(state()).isEqualTo("theirs");
    }

    @Test
    void keysComeWithTheFileAndNothingIsLost() throws Exception {
        Path file = top.resolve("class.zip");
        snapshot(theirs, "save", file);
        long before = revision();
        assertThat(snapshot(ours, "restore", file))
                .contains("the replaced data (", " MB) is in ", "the former ones are in ");
        assertThat(state()).isEqualTo("theirs");
        assertThat(revision()).isGreaterThan(before);

        snapshot(ours, "restore", new Swap(ours).replaced().getFirst());
        assertThat(state()).isEqualTo("ours");

        before = revision();
        snapshot(ours, "restore", plain(theirs));
        assertThat(state()).isEqualTo("theirs");
        assertThat(revision()).as("of an older snapshot").isGreaterThan(before);
        assertThat(new Swap(ours).replaced()).hasSize(3);
    }

    @Test
    void aNamedSnapshotIsListedAndHasAnOrdinarySnapshotInside() throws Exception {
        snapshot(ours, "save", "lesson-1");
        assertThat(snapshot(ours, "list"))
                .containsPattern("\nlesson-1 +20\\S+Z +" + revision() + " ");
        Path inside = top.resolve("inside.db");
        try (ZipFile zip = new ZipFile(ours.resolve("snapshots/lesson-1.zip").toFile())) {
            assertThat(zip.stream().map(Object::toString))
                    .containsExactly("etcd.db", "encryption.yaml", "cluster.properties");
            Files.copy(zip.getInputStream(zip.getEntry("etcd.db")), inside);
        }
        assertThat(
                        Commands.run(
                                        new EtcdutlProgram(),
                                        "snapshot",
                                        "restore",
                                        inside.toString(),
                                        "--data-dir=" + top.resolve("other"))
                                .status())
                .isZero();
        assertThat(snapshot(ours, "restore", "lesson-1")).doesNotContain("former");
    }

    private static Entry loggedPut(long index, String value) {
        PutRequest.Builder put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/registry/namespaces/default"))
                        .setValue(ByteString.copyFromUtf8(value));
        byte[] request = InternalRaftRequest.newBuilder().setPut(put).build().toByteArray();
        return new Entry(EntryType.NORMAL, 2, index, request);
    }

    @Test
    void aKilledMembersSnapshotHasTheWritesThatOnlyItsWalHas() throws Exception {
        try (Wal wal =
                Wal.open(
                                Disk.real(),
                                ours.resolve("etcd-1/member/wal"),
                                new WalSnapshot(1, 1, null),
                                WalOptions.DEFAULTS)
                        .wal()) {
            wal.save(new HardState(2, 0, 2), List.of(loggedPut(2, "only logged")));
        }
        snapshot(ours, "save", "killed");
        snapshot(ours, "restore", "killed");
        assertThat(state()).isEqualTo("only logged");
    }

    @Test
    void alarmsAreNamedByDuAndClearedByARestore() throws Exception {
        try (Backend backend =
                Backend.open(
                        Disk.real(), plain(ours), Options.DEFAULTS, BackendOptions.defaults())) {
            AlarmStore alarms = AlarmStore.open(backend);
            alarms.activate(1, AlarmStore.AlarmType.NOSPACE);
            alarms.activate(2, AlarmStore.AlarmType.NOSPACE);
            alarms.activate(2, AlarmStore.AlarmType.CORRUPT);
            backend.commit();
        }
        assertThat(du(plain(ours))).contains("alarm NOSPACE", "alarm CORRUPT", "alarm disarm");
        assertThat(snapshot(ours, "restore", plain(ours)))
                .contains("cleared the snapshot's alarm NOSPACE and CORRUPT");
        assertThat(MemberData.read(ours.resolve("etcd-1")).orElseThrow().justRestored()).isTrue();
        assertThat(du(ours)).contains("total").doesNotContain("alarm");
    }

    @Test
    void membersAndReplacedDataFindTheKeysOfTheirDirectory() throws Exception {
        snapshot(ours, "restore", theirs.resolve("etcd-1"));
        assertThat(state()).isEqualTo("theirs");
        for (Path source :
                List.of(
                        ours.resolve("etcd-1"),
                        ours.resolve("etcd-1/member/snap/db"),
                        new Swap(ours).replaced().getFirst())) {
            assertThat(
                            Commands.run(
                                            new RegistryCommand(),
                                            "get",
                                            SECRET,
                                            "--snapshot=" + source)
                                    .output())
                    .contains("kind: Secret");
        }
    }

    @Test
    void aMemberWithADamagedPageIsNotSaved() throws Exception {
        try (Backend backend =
                Backend.open(
                        Disk.real(), plain(ours), Options.DEFAULTS, BackendOptions.defaults())) {
            Mvcc store = Mvcc.open(backend, Lessor.open(backend, 1, System::nanoTime));
            for (int i = 0; i < 400; i++) {
                store.put(("key-" + i).getBytes(UTF_8), new byte[300], 0);
            }
            backend.commit();
        }
        Path three = Files.createDirectory(top.resolve("three"));
        Files.writeString(
                three.resolve("jarnetes.properties"), "members=3\netcd-peer-ports=1,2,3\n");
        snapshot(three, "restore", plain(ours), "--encryption-provider-config=" + keys(ours));
        Path database = MemberData.database(three.resolve("etcd-1"));
        byte[] bytes = Files.readAllBytes(database);
        int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("key-200");
        Arrays.fill(bytes, at - 16384, at, (byte) 0);
        Files.write(database, bytes);
        assertThatThrownBy(() -> du(database)).hasMessageContaining("--salvage");
        assertThat(du(three)).contains("total");
        assertThat(snapshot(three, "save", "rescue")).contains("saved revision");
    }

    private DataChoice choice() {
        List<CommandLines.Member> members = CommandLines.ofLastStart(ours).members();
        return DataChoice.among(copies.read(ours, members, _ -> true).orElseThrow());
    }

    private Path best() {
        return choice().best().orElseThrow().path();
    }

    private void write(String key) {
        put(MemberData.database(ours.resolve("etcd-1")), "/registry/" + key, "value");
    }

    @Test
    void theChoiceNeverUndoesARestoreEvenIfAllFoldersAreLost() throws Exception {
        snapshot(ours, "save", "monday");
        write("mistake");
        snapshot(ours, "save", "tuesday");
        Folders.delete(ours.resolve("etcd-1"));
        assertThat(best()).hasFileName("tuesday.zip");

        snapshot(ours, "restore", "tuesday");
        snapshot(ours, "restore", "monday");
        assertThat(best()).isEqualTo(ours.resolve("etcd-1"));
        Files.move(ours.resolve("etcd-1"), ours.resolve("aside"));
        assertThat(best()).hasFileName("aside");
        Folders.delete(ours.resolve("aside"));
        assertThat(best()).hasFileName("monday.zip");

        // Earlier releases didn't record what they restored.
        Files.delete(ours.resolve("jarnetes.restored"));
        assertThat(choice().usable()).isEmpty();
        assertThat(choice().others())
                .map(DataSource::path)
                .contains(
                        ours.resolve("snapshots/tuesday.zip"),
                        new Swap(ours).replaced().getFirst().resolve("etcd-1"));
    }

    @Test
    void theEmptyDatabaseOfAFailedStartDoesNotFitARestoredWal() throws Exception {
        Path database = MemberData.database(ours.resolve("etcd-1"));
        Files.delete(database);
        Backend.open(Disk.real(), database, Options.DEFAULTS, BackendOptions.defaults()).close();
        assertThatThrownBy(() -> snapshot(ours, "restore", ours.resolve("etcd-1").toString()))
                .hasMessageContaining("continues a restored database");
    }

    @Test
    void aNewerSnapshotWinsOnlyIfItContinuesTheMembersWrites() throws Exception {
        write("common");
        Path database = MemberData.database(ours.resolve("etcd-1"));
        byte[] stale = Files.readAllBytes(database);
        write("one");
        write("two");
        snapshot(ours, "save", "evening");
        Files.write(database, stale);
        assertThat(best()).hasFileName("evening.zip");
        write("fork");
        Folders.delete(MemberData.wal(ours.resolve("etcd-1")));
        assertThat(best()).isEqualTo(database);
    }

    @Test
    void aSnapshotWithALaterLogButFewerWritesIsFromBeforeARestore() throws Exception {
        Path database = MemberData.database(ours.resolve("etcd-1"));
        Path old = Files.copy(database, ours.resolve("old.db"));
        try (Backend backend =
                Backend.open(Disk.real(), old, Options.DEFAULTS, BackendOptions.defaults())) {
            backend.applied(900, 3);
            backend.commit();
        }
        write("later");
        assertThat(best()).isEqualTo(ours.resolve("etcd-1"));
    }

    @Test
    void copiesThatAreLockedOrNeedOtherKeysAreNamedButNotCalledDamaged() throws Exception {
        Path foreign =
                Files.copy(
                        MemberData.database(theirs.resolve("etcd-1")), ours.resolve("theirs.db"));
        Path locked = Files.move(theirs.resolve("etcd-1"), ours.resolve("locked"));
        try (Backend _ =
                Backend.open(
                        Disk.real(),
                        MemberData.database(locked),
                        Options.DEFAULTS,
                        BackendOptions.defaults())) {
            assertThat(choice().others())
                    .filteredOn(source -> source.access() == DataSource.Access.REFUSED)
                    .map(DataSource::path)
                    .containsExactlyInAnyOrder(foreign, locked);
        }
    }

    @Test
    void aDamagedDatabaseIsNamedForSalvageAndAForeignSnapshotIsNotTaken() throws Exception {
        snapshot(ours, "save", "monday");
        write("later");
        Path database = MemberData.database(ours.resolve("etcd-1"));
        put(database, "/registry/large", new byte[5000]);
        Files.write(database, new byte[8192], StandardOpenOption.WRITE);
        assertThat(DataSources.damage(ours.resolve("etcd-1"))).isPresent();
        assertThat(best()).hasFileName("monday.zip");
        assertThat(choice().salvage()).map(DataSource::member).containsExactly("etcd-1");

        Folders.delete(ours.resolve("etcd-1"));
        Files.writeString(
                theirs.resolve("jarnetes.properties"),
                "lease-identity=other\n",
                StandardOpenOption.APPEND);
        snapshot(theirs, "save", ours.resolve("snapshots/class.zip"));
        assertThat(best()).hasFileName("monday.zip");
    }

    @Test
    void aWalIsRestoredWithItsLastEntryUnlessItBeganWithARestore() throws Exception {
        Path folder = MemberData.wal(ours.resolve("etcd-1"));
        refused("has only etcd's WAL", folder);
        Files.delete(MemberData.database(ours.resolve("etcd-1")));
        assertThat(DataSources.damage(ours.resolve("etcd-1"))).isPresent();
        Folders.delete(folder);
        LastRestore.forget(ours);
        try (Wal wal = Wal.create(Disk.real(), folder, new byte[] {8, 1}, WalOptions.DEFAULTS)) {
            wal.save(
                    new HardState(2, 0, 1),
                    List.of(loggedPut(1, "committed"), loggedPut(2, "only logged")));
        }
        assertThat(DataSources.damage(ours.resolve("etcd-1"))).isEmpty();
        snapshot(ours, "restore", best());
        assertThat(state()).isEqualTo("only logged");
    }

    @Test
    void aSaveLeavesOtherFilesAlone() throws Exception {
        for (Path file : List.of(keys(ours), MemberData.database(ours.resolve("etcd-1")))) {
            assertThatThrownBy(() -> snapshot(ours, "save", file))
                    .hasMessageContaining("left as it is");
        }
        assertThat(state()).isEqualTo("ours");
    }

    @Test
    void aSecondSaveKeepsTheFirst() throws Exception {
        Path folder = ours.resolve("snapshots");
        assertThat(snapshot(ours, "save", "a")).contains("even deleted").doesNotContain("earlier");
        put(MemberData.database(ours.resolve("etcd-1")), "/registry/namespaces/default", "broken");
        assertThat(snapshot(ours, "save", "a")).contains("is now " + folder.resolve("a-old-1.zip"));
        snapshot(ours, "save", folder.resolve("a.zip"));
        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("a.zip", "a-old-1.zip", "a-old-2.zip");
        snapshot(ours, "restore", "a-old-1");
        assertThat(state()).isEqualTo("ours");
    }

    @Test
    void aSharedFileHasNeitherOldValuesNorOldKeys() throws Exception {
        String needed = Files.readString(keys(theirs)).replaceAll("(?s).*secret: (\\S+).*", "$1");
        String former = "Zm9ybWVyLWtleS0xNi1ieQ==";
        Files.writeString(
                keys(theirs),
                Files.readString(keys(theirs))
                        .replace(
                                "- identity: {}",
                                "- aesgcm: {keys: [{name: old, secret: %1$s}]}\n      - identity: {} # %1$s"
                                        .formatted(former)));
        Path database = MemberData.database(theirs.resolve("etcd-1"));
        put(database, "/registry/configmaps/default/a", "the first answer".repeat(1000));
        put(database, "/registry/configmaps/default/a", "hidden");
        snapshot(theirs, "save", top.resolve("backup.zip"));
        assertThat(unzipped(top.resolve("backup.zip"))).contains("the first answer", former);

        Path file = top.resolve("class.zip");
        assertThat(snapshot(theirs, "share", file)).contains("current Secrets");
        assertThat(unzipped(file))
                .contains("hidden", needed, "aesgcm")
                .doesNotContain("the first answer", former);
        snapshot(ours, "restore", file);
        assertThat(state()).isEqualTo("theirs");

        put(database, SECRET, "not encrypted");
        snapshot(theirs, "share", file);
        assertThat(unzipped(file)).doesNotContain("EncryptionConfiguration");
    }

    private static String unzipped(Path file) throws Exception {
        StringBuilder all = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            while (zip.getNextEntry() != null) {
                all.append(new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }

    private static String du(Path backup) throws Exception {
        return Commands.run(new RegistryCommand(), "du", "--snapshot=" + backup).output();
    }

    @Test
    void badInputChangesNothing() throws Exception {
        Path zip = top.resolve("good.zip");
        snapshot(theirs, "save", zip);
        byte[] bytes = Files.readAllBytes(zip);
        long revision = revision();

        refused("no key of this cluster decrypts", plain(theirs));
        refused(
                "don't decrypt the Secrets",
                plain(theirs),
                "--encryption-provider-config=" + keys(ours));
        refused(
                "can't be used",
                plain(theirs),
                "--encryption-provider-config=" + top.resolve("missing"));
        refused(
                "is cut short",
                Files.write(top.resolve("cut.zip"), Arrays.copyOf(bytes, bytes.length / 2)));
        refused("is empty", Files.createFile(top.resolve("empty.db")));
        refused("has no Kubernetes cluster", put(top.resolve("foreign.db"), "color", "blue"));
        refused("there is no snapshot or file", "typo");
        assertThatThrownBy(() -> snapshot(top.resolve("none"), "restore", zip))
                .hasMessageContaining("up --from FILE");
        assertThat(revision()).isEqualTo(revision);
        assertThat(ours.toFile().list()).noneMatch(name -> name.matches("replaced|.*part"));

        snapshot(ours, "restore", plain(theirs), "--encryption-provider-config=" + keys(theirs));
        assertThat(state()).isEqualTo("theirs");
    }

    private void refused(String why, Object... words) {
        Object[] all = Stream.concat(Stream.of("restore"), Stream.of(words)).toArray();
        assertThatThrownBy(() -> snapshot(ours, all)).hasMessageContaining(why);
    }
}
