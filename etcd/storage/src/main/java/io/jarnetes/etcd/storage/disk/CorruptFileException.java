package io.jarnetes.etcd.storage.disk;

import java.nio.file.Path;

/** A file whose contents break its format: truncated, damaged or of another kind. */
public final class CorruptFileException extends DiskException {
    private static final long serialVersionUID = 1L;

    private final String found;

    /**
     * @param offset the byte in the file at which the damage was seen
     * @param found what was found and, if helpful, what was expected
     * @param advice what the operator can do
     */
    public CorruptFileException(Path path, long offset, String found, String advice) {
        super(path.toString(), "corrupt at offset " + offset + ": " + found, advice);
        this.found = found;
    }

    /** What was found, without the advice, which is meant for the operator of a member. */
    public String found() {
        return found;
    }
}
