package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.Optional;

/** The value of a key can't be decrypted or decoded. Only a person can repair it. */
public final class UnreadableValueException extends StorageException {
    private static final long serialVersionUID = 1;

    private final String key;
    private final boolean undecryptable;
    private final String detail;

    UnreadableValueException(String key, boolean undecryptable, RuntimeException cause) {
        super(
                Kind.CORRUPT,
                "unable to %s key \"%s\": %s"
                        .formatted(undecryptable ? "transform" : "decode", key, cause.getMessage()),
                cause);
        this.key = key;
        this.undecryptable = undecryptable;
        this.detail = String.valueOf(cause.getMessage());
    }

    /** Searches an error and its causes. */
    public static Optional<UnreadableValueException> in(Throwable error) {
        return error instanceof UnreadableValueException e
                ? Optional.of(e)
                : Optional.ofNullable(error.getCause()).flatMap(UnreadableValueException::in);
    }

    public String key() {
        return key;
    }

    public boolean undecryptable() {
        return undecryptable;
    }

    public String detail() {
        return detail;
    }
}
