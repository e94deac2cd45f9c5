package io.jarnetes.backup.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every key has a printable text of its own. */
@Tag("random")
class RandomKeysTest {

    @Test
    void keys() {
        RandomInput.ofText(
                        "texts of keys",
                        List.of("/a/é\\\\\\x00👋"),
                        List.of("\\", "\\x", "f", "\n"))
                .feed(
                        2000,
                        bytes -> {
                            String key = new String(bytes, ISO_8859_1);
                            assertThat(KeyText.parse(KeyText.of(key))).isEqualTo(key);
                        });
    }
}
