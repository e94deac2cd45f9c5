package io.jarnetes.base.probe;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What can be done to a member. Doing it twice changes nothing. */
public enum MemberAction {
    STOP,
    KILL,
    START,
    PAUSE,
    UNPAUSE,
    CUT,
    CONNECT,
    SLOW,
    UNSLOW,
    /** Undoes all others, for all members. */
    MEND;

    /** Its name in commands and in JSON. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<MemberAction> of(String word) {
        return Stream.of(values()).filter(action -> action.word().equals(word)).findFirst();
    }
}
