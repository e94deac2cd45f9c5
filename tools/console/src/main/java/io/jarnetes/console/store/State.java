package io.jarnetes.console.store;

import io.jarnetes.base.probe.Consensus;
import org.jspecify.annotations.Nullable;

/**
 * How the store is doing.
 *
 * @param status {@link #LOADING}, {@link #UNREADABLE}, or a {@link #word}
 * @param message why it can't be read
 * @param compacted 0 if it never was
 * @param oldest the first revision that can be read
 * @param epoch changes when everything was loaded anew
 * @param caughtUp whether the writes from before the loading have been read
 * @param cluster differs for a new cluster, but not after a restore; empty while it is loading
 */
public record State(
        String status,
        @Nullable String message,
        long revision,
        long compacted,
        long oldest,
        int keys,
        long epoch,
        boolean caughtUp,
        String cluster) {

    static final String LOADING = "loading";
    public static final String UNREADABLE = "unreadable";

    /** What the page calls it. */
    public static String word(Consensus consensus) {
        return switch (consensus) {
            case AWAY -> "away";
            case NO_QUORUM -> "no-quorum";
            case ELECTING -> "electing";
            case LED -> "ok";
        };
    }

    /** What all members say goes before what the one that is read has said a while ago. */
    public State judgedBy(Consensus members) {
        boolean unread = status.equals(LOADING) || status.equals(UNREADABLE);
        return members == Consensus.LED && unread
                ? this
                : new State(
                        word(members),
                        message,
                        revision,
                        compacted,
                        oldest,
                        keys,
                        epoch,
                        caughtUp,
                        cluster);
    }
}
