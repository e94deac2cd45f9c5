package io.jarnetes.kubemodel.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.RandomInput;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Any command of a container can be simulated. */
@Tag("random")
class RandomScriptsTest {

    @Test
    void commands() {
        RandomInput.ofText(
                        "containers' commands",
                        List.of(
                                "set -e; echo 'a' \"$B\" >&2 && sleep 1.5m # c\nexec /bin/false; exit 3",
                                "while true; do tail -f /dev/null | a $(b); done &"),
                        List.of(
                                " ", ";", "\n", "&&", "'", "\\", "$(", "9", "sleep ", "exec ",
                                "while :"))
                .feedText(
                        2000,
                        text -> {
                            assertThat(new Script(List.of("sh", "-c", text)).time())
                                    .isBetween(Duration.ZERO, Script.FOREVER);
                            assertThat(new Script(List.of(text.split(" "))).exitCode())
                                    .isBetween(0, 255);
                        });
    }
}
