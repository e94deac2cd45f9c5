package io.jarnetes.apiserver.server.webhook;

import io.jarnetes.apiserver.schema.codec.ValueCount;
import io.jarnetes.net.client.BodyLimit;
import java.io.IOException;
import java.time.Duration;

/**
 * Limits one webhook's answer in bytes and in values. An answer that is much larger than its
 * question waits for its turn among the {@link LargeAnswers}, and has it until this is closed.
 */
public final class AnswerLimits implements AutoCloseable {

    private static final int SMALL_BYTES = 64 * 1024;
    private static final int SMALL_VALUES = 4 * 1024;

    /** Twice the largest request. No larger patch leaves an object that etcd takes. */
    private static final int MAX_PATCH_BYTES = 6 << 20;

    private final LargeAnswers.Turn turn;
    private final byte[] question;
    private final Duration patience;

    /**
     * @param time the limit of the call
     */
    public AnswerLimits(LargeAnswers others, byte[] question, Duration time) {
        this.turn = others.new Turn();
        this.question = question;
        // The wait must end before the call's time does, which would count as the webhook's
        // failure.
        this.patience = time.dividedBy(2);
    }

    public BodyLimit bytes(int maxBytes) {
        int smallBytes = (int) Math.min(maxBytes, SMALL_BYTES + 2L * question.length);
        return new BodyLimit(smallBytes, () -> turn.take(patience), maxBytes);
    }

    /**
     * Checks an answer before it is decoded. It may repeat the values of its question.
     *
     * @throws IOException if it has too many values
     */
    public void checkAnswer(byte[] answer) throws IOException {
        long values = ValueCount.of(answer).expanded();
        if (values > SMALL_VALUES) {
            long asked = ValueCount.of(question).written();
            admit("response", values, asked, ValueCount.MAX_VALUES + asked);
        }
    }

    /**
     * Checks a patch before it is decoded. It adds to the object in the question, so a chain of
     * webhooks shares one limit.
     *
     * @throws IOException if it has too many bytes or values
     */
    public void checkPatch(byte[] patch) throws IOException {
        if (patch.length > MAX_PATCH_BYTES) {
            throw new IOException("the patch is longer than " + MAX_PATCH_BYTES + " bytes");
        }
        long values = ValueCount.of(patch).written();
        if (values > SMALL_VALUES) {
            long asked = ValueCount.of(question).written();
            admit("patch", values, asked, Math.max(SMALL_VALUES, ValueCount.MAX_VALUES - asked));
        }
    }

    private void admit(String what, long values, long asked, long maxValues) throws IOException {
        if (values > maxValues) {
            throw tooMany(what, values, maxValues);
        }
        if (values > SMALL_VALUES + 2 * asked) {
            turn.take(patience);
        }
    }

    /**
     * Checks a document that needs no turn, because one thread reads all of its kind.
     *
     * @throws IOException if it has too many values
     */
    public static byte[] checked(byte[] json) throws IOException {
        long values = ValueCount.of(json).written();
        if (values > ValueCount.MAX_VALUES) {
            throw tooMany("response", values, ValueCount.MAX_VALUES);
        }
        return json;
    }

    private static IOException tooMany(String what, long values, long maxValues) {
        return new IOException(
                "the %s has about %d values, and the server's heap allows %d"
                        .formatted(what, values, maxValues));
    }

    @Override
    public void close() {
        turn.close();
    }
}
