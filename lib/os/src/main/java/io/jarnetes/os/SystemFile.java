package io.jarnetes.os;

import java.io.IOException;

/** The operations on an open file that Java's channels lack. */
public interface SystemFile extends AutoCloseable {

    /** Extends the file to a larger size; the new part reads as zeros. */
    void extend(long size) throws IOException;

    /** Reserves disk space up to this size; returns false if the system doesn't support that. */
    boolean allocate(long size) throws IOException;

    /** Locks the file until it is closed; returns false if somebody else holds the lock. */
    boolean tryLock(LockKind kind) throws IOException;

    @Override
    void close();
}
