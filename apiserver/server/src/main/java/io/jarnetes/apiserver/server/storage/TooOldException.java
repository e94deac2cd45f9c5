package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;

/** The cache no longer has the events that a watch needs, although etcd may. */
public final class TooOldException extends StorageException {
    private static final long serialVersionUID = 1;

    TooOldException(String detail) {
        super(Kind.EXPIRED, "too old resource version: " + detail);
    }
}
