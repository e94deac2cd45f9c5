package io.jarnetes.backup.files;

/** A fault that salvage could get past. {@link Backup} adds the advice that fits the command. */
final class DamageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DamageException(String message) {
        super(message);
    }

    static DamageException cut(String name) {
        return new DamageException(
                name
                        + " is cut short (truncated): its end is missing; copy or save it again if you can");
    }

    /** The cause may quote the file, so it is kept from controlling the terminal. */
    static DamageException damaged(String name, String cause) {
        return new DamageException(name + " is damaged: " + cause.replaceAll("[^ -~]", "?"));
    }
}
