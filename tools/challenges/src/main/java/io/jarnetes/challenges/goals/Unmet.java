package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Text;

/** Ends a check that doesn't hold. */
final class Unmet extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final transient Text reason;

    /** True if the check is known to be false; false if an error prevented an answer. */
    final boolean certain;

    Unmet(Text reason, boolean certain) {
        super(reason.english(), null, false, false);
        this.reason = reason;
        this.certain = certain;
    }
}
