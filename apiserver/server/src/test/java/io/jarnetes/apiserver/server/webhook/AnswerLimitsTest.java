package io.jarnetes.apiserver.server.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.formats.errors.ApiException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class AnswerLimitsTest {

    private static final byte[] LARGE = values(10_000);

    private final LargeAnswers answers = new LargeAnswers();

    private static byte[] values(int count) {
        return ("[" + "{},".repeat(count / 2) + "1]").getBytes(UTF_8);
    }

    private AnswerLimits call(byte[] question) {
        return new AnswerLimits(answers, question, Duration.ZERO);
    }

    private void takeTurn() {
        try (AnswerLimits limits = call(new byte[0])) {
            limits.bytes(1 << 20).whenLarge().run();
        }
    }

    @Test
    void onlyAnAnswerThatIsMuchLargerThanItsQuestionWaits() throws IOException {
        try (AnswerLimits first = call(new byte[0]);
                AnswerLimits second = call(new byte[0]);
                AnswerLimits echo = call(LARGE)) {
            first.checkAnswer(LARGE);
            first.checkPatch(LARGE);
            echo.checkAnswer(LARGE);
            second.checkAnswer(values(4_000));
            assertThatThrownBy(() -> second.checkAnswer(LARGE)).isInstanceOf(ApiException.class);
            assertThatThrownBy(() -> second.checkPatch(LARGE)).isInstanceOf(ApiException.class);
        }
        takeTurn();
    }

    @Test
    void aWriteKeepsItsTurnToItsEnd() {
        LargeAnswers.keptDuring(() -> {
            takeTurn();
            takeTurn();
            assertThatThrownBy(() -> LargeAnswers.keptDuring(this::takeTurn))
                    .hasMessageContaining("large answers of webhooks");
        });
        takeTurn();
    }

    @Test
    void aWriteLendsItsTurnToItsParallelCalls() {
        LargeAnswers.keptDuring(() -> {
            takeTurn();
            CompletableFuture.runAsync(
                            LargeAnswers.inherited(this::takeTurn), Thread::startVirtualThread)
                    .join();
            assertThatThrownBy(() -> LargeAnswers.keptDuring(this::takeTurn))
                    .hasMessageContaining("large answers of webhooks");
        });
    }

    @Test
    void aLongPatchIsRefused() {
        try (AnswerLimits limits = call(new byte[0])) {
            assertThatThrownBy(() -> limits.checkPatch(new byte[7 << 20]))
                    .hasMessage("the patch is longer than 6291456 bytes");
        }
    }
}
