package io.jarnetes.apiserver.formats.regexp;

import java.time.Duration;

/** A text that can be read only for some time. RE2/J has no other way to end a search. */
final class TimedText implements CharSequence {
    private static final int READS_PER_CHECK = 256;

    private final String text;
    private final long deadline;
    private int reads;

    TimedText(String text, Duration time) {
        this.text = text;
        this.deadline = System.nanoTime() + time.toNanos();
    }

    @Override
    public char charAt(int index) {
        if (reads++ % READS_PER_CHECK == 0
                && (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted())) {
            throw RegexpException.tooSlow();
        }
        return text.charAt(index);
    }

    @Override
    public int length() {
        return text.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
        return text.substring(start, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
