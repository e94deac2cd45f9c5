package io.jarnetes.tests.promises;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A program that changed together with the code couldn't show that a promise was broken. */
class FrozenFilesTest {

    @Test
    void noReleasedFileHasChanged() throws Exception {
        List<String> frozen = Files.readAllLines(Path.of("src/test/testdata/released.sha256"));
        List<String> found = new ArrayList<>();
        for (String file : Releases.files().toList()) {
            byte[] bytes = Files.readAllBytes(Releases.FOLDER.resolve(file));
            byte[] sum = MessageDigest.getInstance("SHA-256").digest(bytes);
            found.add(HexFormat.of().formatHex(sum) + "  " + file);
        }
        assertThat(frozen.stream().filter(line -> !found.contains(line)))
                .as("edited or deleted in tests/released; restore these, and fix the product")
                .isEmpty();
        assertThat(found.stream().filter(line -> !frozen.contains(line)))
                .as("new in tests/released; add these lines to released.sha256")
                .isEmpty();
    }
}
