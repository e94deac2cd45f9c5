package io.jarnetes.apiserver.server.storage.etcd;

import io.jarnetes.etcd.client.EtcdException;
import io.jarnetes.etcd.rpc.wire.Code;

/** A failed operation of the storage; {@code registry} converts it to a Status. */
public class StorageException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** The kind of failure. */
    public enum Kind {
        /** The key doesn't exist. */
        NOT_FOUND,
        /** The key exists already. */
        EXISTS,
        /** A precondition on uid or resourceVersion does not hold. */
        CONFLICT,
        /** The revision has been compacted, or is older than the cache's history. */
        EXPIRED,
        /** The revision wasn't reached within the waiting time. */
        TOO_LARGE_REVISION,
        /** A continue token, resourceVersion or similar value is malformed. */
        INVALID,
        /** etcd didn't respond in time. */
        TIMEOUT,
        /** etcd can't be reached. */
        UNAVAILABLE,
        /** etcd refused the request: the value is too large, or there is no space for it. */
        REFUSED,
        /** The stored value can't be decoded. */
        CORRUPT
    }

    private final Kind kind;

    public StorageException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    public StorageException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** A token with which the client can list the rest at the current revision; empty for none. */
    public String continueToken() {
        return "";
    }

    /** Whether etcd has answered, but doesn't accept the client or its request. */
    public final boolean isRefusal() {
        return kind == Kind.REFUSED
                || (getCause() instanceof EtcdException e && e.code() == Code.PERMISSION_DENIED);
    }

    /** Whether a write that has failed in this way may still have been applied, or be so later. */
    public final boolean isOutcomeUnknown() {
        return (kind == Kind.TIMEOUT || kind == Kind.UNAVAILABLE) && !isRefusal();
    }

    public final Kind kind() {
        return kind;
    }

    public static StorageException tooLarge(long wanted, long current) {
        return new StorageException(
                Kind.TOO_LARGE_REVISION,
                "Too large resource version: " + wanted + ", current: " + current);
    }
}
