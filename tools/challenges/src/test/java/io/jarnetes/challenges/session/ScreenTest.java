package io.jarnetes.challenges.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.console.lessons.Language;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScreenTest {

    @Test
    void proseIsWrappedAndCommandsStayCopyable() {
        String markdown =
                """
                ## Cause
                Ask **the cluster** with `jarnetes status -o json`, or [read](x.md).
                ```sh
                # It's **stopped**.
                true && jarnetes member start etcd-2 # jarnetes does it
                ```
                1. Then:
                   ```sh
                   cat <<EOF
                     a
                   EOF
                   ```
                """;
        assertThat(new PlainMarkdown(new CommandName("$run"), 25).render(markdown))
                .isEqualTo(
                        """
                        Cause
                        Ask the cluster with
                        `$run status -o json`, or
                        read (x.md).

                          # It's **stopped**.
                          true && $run member start etcd-2 # jarnetes does it

                        1. Then:

                        cat <<EOF
                          a
                        EOF\
                        """);
    }

    @Test
    void otherMarkupStaysAsWritten() {
        String text = "- <https://x> <host:port> __init__ *a* \\* &lt; <b>\n    > b\n---\n[a]: b";
        assertThat(new PlainMarkdown(new CommandName("run"), 80).render(text)).isEqualTo(text);
    }

    @Test
    void theShellsLocaleWinsOverTheSystemsAndTheLaunchers() {
        assertThat(Screen.languageOf(Map.of(), Locale.TAIWAN)).isEqualTo(Language.CHINESE);
        assertThat(Screen.languageOf(Map.of("LC_ALL", "C", "LANG", "zh_TW"), Locale.TAIWAN))
                .isEqualTo(Language.ENGLISH);
        for (String callers : List.of("", "=zh_TW.UTF-8")) {
            var env =
                    Map.of(
                            "LC_ALL",
                            "C.UTF-8",
                            "JARNETES_CALLERS_LC_ALL",
                            callers,
                            "LANG",
                            "zh_TW");
            assertThat(Screen.languageOf(env, Locale.US)).isEqualTo(Language.CHINESE);
        }
    }
}
