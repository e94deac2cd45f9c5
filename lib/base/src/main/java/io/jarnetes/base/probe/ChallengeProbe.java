package io.jarnetes.base.probe;

import java.util.List;

/**
 * The challenge of a cluster in this process, as the console sees it. It offers neither the
 * solution nor a hint that the student hasn't asked for.
 *
 * <p>A method that fails throws a runtime exception with a sentence for the user.
 */
public interface ChallengeProbe {

    /** A text in both languages. Without a translation, both are English. */
    record Words(String english, String chinese) {
        public static final Words NONE = new Words("", "");
    }

    /**
     * @param story Markdown without the title
     * @param hints Markdown without headings; only those that have been revealed
     * @param hintCount how many there are in all
     * @param connect the command that connects the student's shell
     * @param solution the command that shows the solution
     * @param start the command that continues after a stop, and prints the console's address
     */
    record Task(
            Words title,
            Words story,
            List<Words> hints,
            int hintCount,
            String connect,
            String solution,
            String start) {}

    /**
     * @param reason why it isn't met; {@link Words#NONE} if it is
     */
    record Goal(Words text, boolean met, Words reason) {}

    /** Doesn't wait for the cluster, and sees the hints that the command line has revealed. */
    Task task();

    /**
     * Checks the cluster and records a success, as {@code challenge check} does. May take seconds.
     *
     * @return empty until the set-up has finished
     */
    List<Goal> goals();

    /**
     * Waits until the cluster has reacted to everything that was done to it, as far as its damage
     * allows. Work that waits for a timer may still follow.
     */
    void awaitRest();

    /** Reveals the first {@code count} hints, and never hides one. */
    void revealHints(int count);
}
