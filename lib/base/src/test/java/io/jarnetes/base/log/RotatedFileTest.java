package io.jarnetes.base.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each file here holds two lines. */
@DisabledOnOs(OS.WINDOWS)
class RotatedFileTest {

    private static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-01-20T15:04:05Z"), ZoneOffset.UTC);
    private static final String FIRST = "a-2026-01-20T15-04-05.000.log";

    private Path folder;
    private Path log;

    @BeforeEach
    void createFolder(@TempDir Path dir) throws IOException {
        folder = Files.createDirectory(dir.resolve("logs"));
        log = folder.resolve("a.log");
    }

    private RotatedFile open(int backups, int days, boolean compress) throws IOException {
        return new RotatedFile(
                log, new RotatedFile.Limits(4, backups, Duration.ofDays(days), compress), CLOCK);
    }

    private static void write(RotatedFile file, int... lines) throws IOException {
        for (int line : lines) {
            file.write((line + "\n").getBytes(UTF_8));
        }
    }

    private String[] names() {
        return folder.toFile().list();
    }

    private void create(String... names) throws IOException {
        for (String name : names) {
            Files.writeString(folder.resolve(name), "old\n");
        }
    }

    @Test
    void aFullFileIsRenamedAndTheNewestAreKept() throws IOException {
        try (RotatedFile file = open(2, 0, false)) {
            write(file, 1, 2, 3, 4, 5, 6, 7, 8, 9);
        }
        assertThat(names()).hasSize(3);
        assertThat(folder.resolve("a-2026-01-20T15-04-05.002.log")).hasContent("5\n6\n");
        assertThat(folder.resolve("a-2026-01-20T15-04-05.003.log")).hasContent("7\n8\n");
        assertThat(log).hasContent("9\n");
    }

    @Test
    void aRestartAppendsAndOverwritesNoBackup() throws IOException {
        for (int line = 1; line <= 5; line++) {
            try (RotatedFile file = open(0, 0, false)) {
                write(file, line);
            }
        }
        assertThat(names()).hasSize(3);
        assertThat(folder.resolve(FIRST)).hasContent("1\n2\n");
    }

    @Test
    void aDeletedFileOrFolderIsCreatedAtTheNextRotation() throws IOException {
        try (RotatedFile file = open(1, 1, true)) {
            write(file, 1);
            Files.delete(log);
            write(file, 2, 3);
            assertThat(log).hasContent("3\n");
            Files.delete(log);
            Files.delete(folder);
            write(file, 4, 5);
        }
        assertThat(names()).containsExactly("a.log");
        assertThat(log).hasContent("5\n");
    }

    @Test
    void aMovedFileGetsTheLinesUntilTheNextRotation() throws IOException {
        try (RotatedFile file = open(1, 0, false)) {
            write(file, 1);
            Files.move(log, folder.resolve("a.log.1"));
            write(file, 2, 3);
        }
        assertThat(folder.resolve("a.log.1")).hasContent("1\n2\n");
        assertThat(log).hasContent("3\n");
    }

    @Test
    void aTruncatedFileGetsNoHole() throws IOException {
        try (RotatedFile file = open(0, 0, false)) {
            write(file, 1);
            Files.writeString(log, "");
            write(file, 2);
        }
        assertThat(log).hasContent("2\n");
    }

    @Test
    void aFailedRotationIsTriedAgain() throws IOException {
        try (RotatedFile file = open(0, 0, false)) {
            write(file, 1, 2);
            Files.delete(log);
            Files.delete(folder);
            Files.createFile(folder);
            assertThatThrownBy(() -> write(file, 3)).isInstanceOf(IOException.class);
            Files.delete(folder);
            write(file, 4);
        }
        assertThat(log).hasContent("4\n");
    }

    @Test
    void onlyBackupsAreDeletedAndTheirNamesGiveTheirAge() throws IOException {
        String[] kept = {
            "a-2026-01-19T00-00-00.000.log",
            "a-policy.log",
            "a-b-2020-01-01T00-00-00.000.log",
            "a-2020-13-01T00-00-00.000.log",
            "a-.log"
        };
        create(kept);
        create("a-2026-01-01T00-00-00.000.log", "a-2026-01-02T00-00-00.000.log.gz");
        Files.createDirectory(folder.resolve("a-2020-01-01T00-00-00.000.log"));
        open(0, 7, false).close();
        assertThat(names()).contains(kept).hasSize(kept.length + 2);
        assertThat(folder.resolve("a-2020-01-01T00-00-00.000.log")).isDirectory();
    }

    @Test
    void aCompressionThatWasCutShortIsRepeated() throws IOException {
        String earlier = "a-2026-01-01T00-00-00.000.log";
        create(FIRST, FIRST + ".gz", earlier);
        open(2, 0, true).close();
        assertThat(names()).containsExactlyInAnyOrder("a.log", FIRST + ".gz", earlier + ".gz");
        try (InputStream packed =
                new GZIPInputStream(Files.newInputStream(folder.resolve(FIRST + ".gz")))) {
            assertThat(packed).hasContent("old\n");
        }
    }

    @Test
    void aNewFileIsPrivateUntilItsPermissionsAreChanged() throws IOException {
        try (RotatedFile file = open(0, 0, true)) {
            assertThat(permissions(log)).isEqualTo("rw-------");
            Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("rw-r-----"));
            write(file, 1, 2, 3);
        }
        assertThat(permissions(log)).isEqualTo("rw-r-----");
        assertThat(permissions(folder.resolve(FIRST + ".gz"))).isEqualTo("rw-r-----");
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
