package io.jarnetes.console.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.backup.values.KeyText;
import io.jarnetes.text.Utf8;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class CommandsTest {
    private final Commands commands =
            new Commands("words", List.of("--data-dir=my data"), List.of());

    /** The arguments that bash makes of a line. */
    private static List<String> words(String line) throws IOException {
        Process bash = new ProcessBuilder("bash").redirectErrorStream(true).start();
        try (OutputStream in = bash.getOutputStream()) {
            in.write(("words() { printf '%s\\0' \"$@\"; }\n" + line).getBytes(UTF_8));
        }
        return List.of(new String(bash.getInputStream().readAllBytes(), ISO_8859_1).split("\0"));
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aShellPassesOnExactlyTheKey() throws IOException {
        String allBytes =
                IntStream.range(1, 256).mapToObj(Character::toString).collect(Collectors.joining());
        for (String key :
                List.of(
                        "a b",
                        "$(echo x)",
                        "`echo x`",
                        "'; echo x; '",
                        "\\'; echo x #",
                        "a\necho x",
                        "*",
                        "~",
                        "\\x41",
                        KeyText.parse("鍵"),
                        allBytes)) {
            String line = commands.object(key, 0, false).orElseThrow();
            assertThat(line).doesNotContainPattern("\\p{Cntrl}");
            assertThat(words(line)).containsExactly("etcdctl", "get", key);
            String own = commands.object("/registry/" + key, 0, false).orElseThrow();
            assertThat(KeyText.parse(Utf8.text(words(own).get(2)))).isEqualTo("/registry/" + key);
            assertThat(KeyText.parse(KeyText.of(key))).isEqualTo(key);
        }
    }

    @Test
    void aKeyNeverBecomesAFlagOrAProgram() {
        assertThat(commands.object("--prefix", 5, false))
                .hasValue("words etcdctl get --rev=5 -- --prefix");
        assertThat(commands.history("--prefix", 1)).isEmpty();
        assertThat(commands.object("a\0b", 0, false)).isEmpty();
        assertThat(commands.diff("/registry/pods/a/b", 5, false))
                .hasValue("words registry diff /registry/pods/a/b 4 5 '--data-dir=my data'");
    }

    @Test
    void onlyVisibleCharactersAreShownAsTheyAre() {
        assertThat(KeyText.of(KeyText.parse("鍵" + Character.toString(0x202e))))
                .isEqualTo("鍵\\xe2\\x80\\xae");
    }
}
