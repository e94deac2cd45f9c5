package io.jarnetes.challenges;

import io.jarnetes.cluster.text.UserException;
import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A challenge with one damaged file is read, or refused with a message for its author. */
@Tag("random")
class RandomChallengesTest {

    private static final List<String> TOKENS =
            List.of(
                    "[",
                    "{",
                    "~",
                    "9",
                    "-",
                    ": ",
                    "\n",
                    "\t",
                    " ",
                    "${",
                    "${random:a}",
                    "```",
                    "## ",
                    "/",
                    ".");

    @ParameterizedTest
    @ValueSource(strings = {"challenge.yaml", "sign.yaml", "hints.md", "solution.md"})
    void damagedFiles(String file) {
        RandomInput.ofText(
                        file + " of challenges", List.of(new Example().files().get(file)), TOKENS)
                .refusedWith(UserException.class)
                // The search for a mistake's line decodes an object up to 300 times.
                .allocatingUpToMib(2048)
                .feedText(
                        300,
                        text -> {
                            Map<String, String> files = new Example().files();
                            files.put(file, text);
                            Challenge.read(Example.folder("a", files));
                        });
    }
}
