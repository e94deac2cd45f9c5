package io.jarnetes.pki;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemFilesTest {
    @Test
    void aHugeFileIsNeitherReadNorCopied(@TempDir Path dir) throws IOException {
        Path huge = Files.write(dir.resolve("ca.crt"), new byte[(32 << 20) + 1]);
        String message = huge + " is larger than 32 MiB";
        assertThatThrownBy(() -> PemFiles.text(huge)).hasMessageStartingWith(message);
        assertThatThrownBy(() -> PemFiles.backUp(huge)).hasMessageStartingWith(message);
    }
}
