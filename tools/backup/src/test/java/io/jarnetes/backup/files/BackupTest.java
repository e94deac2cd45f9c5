package io.jarnetes.backup.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class BackupTest extends BackupFixture {
    @Test
    void aSnapshotOpensInAllItsForms() throws IOException {
        byte[] snapshot = snapshot();
        assertThat(keys(dir.resolve("db"))).containsExactly(FIRST);
        for (byte[] form :
                List.of(
                        snapshot,
                        gzip(snapshot),
                        zip(Map.of("../on-demand-node-1", snapshot, "notes", new byte[9])))) {
            assertThat(keys(file(form))).containsExactly(FIRST);
            assertThat(dir.resolve("backup")).hasBinaryContent(form);
        }
    }

    @Test
    void aSavedClusterBringsItsKeys() throws IOException {
        Path saved =
                file(zip(Map.of("etcd.db", snapshot(), "encryption.yaml", "keys".getBytes(UTF_8))));
        try (Backup backup = Backup.open(saved, null, invocation)) {
            assertThat(Objects.requireNonNull(backup.encryption()))
                    .hasContent("keys")
                    .startsWith(temporary);
        }
    }

    @Test
    void thePrefixIsFoundAndRevisionsAreChecked() throws IOException {
        try (Backup backup = Backup.open(file(snapshot()), null, invocation)) {
            assertThat(KeyPrefix.find(backup.store(), 0, "")).isEqualTo("/kubernetes.io");
            assertThat(Revisions.require(backup.store(), 0)).isEqualTo(4);
            assertThat(Revisions.require(backup.store(), 3)).isEqualTo(3);
            assertThatThrownBy(() -> Revisions.require(backup.store(), 2))
                    .hasMessageContainingAll("compacted", "3 to 4");
            assertThatThrownBy(() -> Revisions.require(backup.store(), 5))
                    .hasMessageContaining("future");
        }
    }

    @Test
    void aDataDirectoryIncludesTheCommittedEntriesOfItsLog() throws IOException {
        Path member = member("one-of-three", 3, 3);
        byte[] before = Files.readAllBytes(member.resolve("member/snap/db"));
        assertThat(keys(member)).containsExactly(FIRST, "2", "3");
        assertThat(member.resolve("member/snap/db")).hasBinaryContent(before);
        assertThat(keys(member("alone", 1, 3))).containsExactly(FIRST, "2", "3", "4");

        Folders.delete(member.resolve("member/wal"));
        assertRefused(member, "to open the database without its last entries");
    }

    @Test
    void ofTheMembersOfUpTheOneThatKnowsMostIsRead() throws IOException {
        member("up/etcd-1", 3, 2);
        member("up/etcd-2", 3, 3);
        member("up/etcd-3", 3, 1);
        assertThat(keys(dir.resolve("up"))).containsExactly(FIRST, "2", "3");
    }

    @Test
    void badInputGetsOneSentenceWithTheCause() throws IOException {
        byte[] snapshot = snapshot();
        byte[] zip = zip(Map.of("a", snapshot));
        byte[] sqlite = "SQLite format 3\0".getBytes(UTF_8);
        for (byte[] whole : List.of(snapshot, gzip(snapshot), zip)) {
            assertRefused(file(Arrays.copyOf(whole, whole.length - 5)), "is cut short");
            assertRefused(file(Arrays.copyOf(whole, 100)), "is cut short");
        }
        assertRefused(file(Arrays.copyOf(snapshot, 8192)), "is cut short");
        assertRefused(file(flipped(snapshot, snapshot.length - 100)), "SHA-256");
        assertRefused(file(flipped(gzip(snapshot), gzip(snapshot).length - 6)), "is damaged");
        byte[] pages = Arrays.copyOf(snapshot, snapshot.length - 32);
        Arrays.fill(pages, 8192, pages.length, (byte) 0x1b);
        assertRefused(file(pages), "is damaged");
        assertRefused(file(new byte[0]), "is empty");
        assertRefused(file(sqlite), "SQLite");
        assertRefused(file(zip(Map.of("state.db", sqlite))), "SQLite");
        assertRefused(file(gzip(new byte[1 << 20])), "is not a backup of etcd");
        assertRefused(
                file(gzip(ByteBuffer.allocate(512).put(257, "ustar  ".getBytes(UTF_8)).array())),
                "tar archive");
        assertRefused(file(zip(Map.of("a", snapshot, "b", snapshot))), "holds 2 backups");
        assertRefused(temporary, "holds neither a snapshot");
        assertRefused(dir.resolve("nothing"), "no such file");
    }

    @Test
    void theDatabaseOfARunningMemberIsRefused() throws IOException {
        try (Backend _ = database(dir.resolve("db"), 1)) {
            assertRefused(dir.resolve("db"), "in use by a running etcd");
            assertThatThrownBy(() ->
                            Backup.open(dir.resolve("db"), null, Backup.Damage.SALVAGE, invocation)
                                    .close())
                    .hasMessageContaining("name the copy");
        }
    }

    @Test
    void unpackingHasALimit() throws IOException {
        byte[] large = Arrays.copyOf(snapshot(), 2 << 20);
        for (byte[] packed : List.of(gzip(large), zip(Map.of("a", large)))) {
            try (TemporaryFolder folder = new TemporaryFolder(invocation.env());
                    Steps steps = new Steps(invocation)) {
                Unpacker unpacker = new Unpacker(new Contents("a"), folder, steps, false, 1 << 20);
                assertThatThrownBy(() -> unpacker.file("a", file(packed), true))
                        .hasMessageContaining("more than the limit of 1 MiB");
            }
        }
    }

    @Test
    void ctrlCEndsTheUnpacking() throws IOException {
        Path packed = file(gzip(snapshot()));
        invocation.stop().complete(null);
        assertRefused(packed, "interrupted");
    }

    @Test
    void aLongStepShowsItsProgress() {
        try (Steps steps = new Steps(invocation, Duration.ofMillis(1))) {
            steps.expect(1 << 30);
            steps.begin("Unpacking");
            steps.reached(1 << 28, 1 << 30);
            Eventually.until("a report", () -> printed.toString(UTF_8).contains("Unpacking: 25%"));
        }
    }
}
