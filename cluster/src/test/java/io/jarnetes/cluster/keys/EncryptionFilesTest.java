package io.jarnetes.cluster.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.directory.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptionFilesTest {

    @Test
    void aLostKeyIsFoundInASnapshot(@TempDir Path dir) throws IOException {
        Path snapshots = Files.createDirectories(DataDirectory.snapshots(dir));
        Files.writeString(snapshots.resolve("damaged.zip"), "hello");
        try (var zip = new ZipOutputStream(Files.newOutputStream(snapshots.resolve("a.zip")))) {
            zip.putNextEntry(new ZipEntry("encryption.yaml"));
            zip.write(("secret: " + "A".repeat(43) + "=").getBytes(StandardCharsets.UTF_8));
        }
        assertThat(EncryptionFiles.of(dir).keys()).singleElement().isEqualTo(new byte[32]);
    }
}
