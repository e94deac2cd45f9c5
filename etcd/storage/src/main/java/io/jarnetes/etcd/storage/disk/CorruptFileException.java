package io.jarnetes.etcd.storage.disk;

import java.nio.file.Path;

/** A file whose contents break its format: truncated, damaged or of another kind. */
public final class CorruptFileException extends DiskException {
    private static final long serialVersionUID = 1L;

    public enum Damage {
        TRUNCATED,
        /** A sound bbolt file of another program. */
        FOREIGN,
        OTHER
    }

    private final Damage damage;
    private final String found;

    /**
     * @param offset the byte in the file at which the damage was seen
     * @param found what was found and, if helpful, what was expected
     * @param advice what the operator can do
     */
    public CorruptFileException(Path path, long offset, String found, String advice) {
        this(Damage.OTHER, path, offset, found, advice);
    }

    public CorruptFileException(
            Damage damage, Path path, long offset, String found, String advice) {
        super(path.toString(), "corrupt at offset " + offset + ": " + found, advice);
        this.damage = damage;
        this.found = found;
    }

    public Damage damage() {
        return damage;
    }

    /** What was found, without the advice, which is meant for the operator of a member. */
    public String found() {
        return found;
    }
}
