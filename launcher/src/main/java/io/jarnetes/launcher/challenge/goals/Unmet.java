package io.jarnetes.launcher.challenge.goals;

import io.jarnetes.launcher.challenge.format.Text;

/** Ends a check that doesn't hold. */
final class Unmet extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final transient Text reason;

    /** False if an error kept the check from being judged. */
    final boolean certain;

    Unmet(Text reason, boolean certain) {
        super(reason.english(), null, false, false);
        this.reason = reason;
        this.certain = certain;
    }
}
