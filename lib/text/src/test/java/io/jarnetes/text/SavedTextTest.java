package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {

    @TempDir Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aMarkNamesTheEncodingAndIsLeftOut(String charset) throws IOException {
        for (String text : new String[] {"", "a", "é: 👋\r\n"}) {
            Path file = Files.write(dir.resolve("f"), ("\uFEFF" + text).getBytes(charset));
            assertThat(SavedText.read(file)).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\n\né", "a\r\n\r\nb\0"})
    void anotherEncodingIsRefusedWithItsLine(String text) throws IOException {
        Path file = Files.writeString(dir.resolve("f"), text, ISO_8859_1);
        assertThatThrownBy(() -> SavedText.read(file))
                .hasMessage(file + ", line 3: unknown encoding: save the file as UTF-8");
    }

    @Test
    void aHugeFileAndAFolderAreRefusedByName() throws IOException {
        Path file = Files.write(dir.resolve("backup.db"), new byte[(32 << 20) + 1]);
        assertThatThrownBy(() -> SavedText.read(file))
                .hasMessageStartingWith(file + " is larger than 32 MiB");
        assertThatThrownBy(() -> SavedText.read(dir)).hasMessageStartingWith(dir.toString());
    }
}
