package io.jarnetes.base;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.os.SystemError;
import io.jarnetes.text.flags.FlagException;
import java.io.Serializable;
import java.nio.file.FileSystemException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Why a program has ended, or can't start. Upstream's exit statuses don't tell causes apart. Decide
 * by the kind and the subject; the texts are only for people.
 *
 * @param subject the file, or the flag with its dashes; empty if it isn't known
 * @param cure what the user can do; may be empty
 */
public record Failure(Kind kind, String subject, String cause, String cure)
        implements Serializable {

    /** The names are stored in files. */
    public enum Kind {
        /** Nothing more is known, so it never justifies a repair that loses data. */
        OTHER,
        /** The program has no such flag. */
        FLAG,
        FLAG_VALUE,
        PORT_IN_USE,
        /** The disk is full or read-only. */
        DISK_UNWRITABLE,
        /** A member's files are locked or not permitted, and may be intact. */
        DATA_INACCESSIBLE,
        DATA_DAMAGED,
        DATA_MISSING,
        /** A member that had started found that files or entries of its WAL are gone. */
        DATA_VANISHED,
        /** The members' folders don't form one cluster. */
        SPLIT,
        /** etcd's cluster doesn't take this member, or can't be asked. */
        CANNOT_JOIN,
        REMOVED,
        /** Another component was unavailable: etcd can't be reached, or a Lease was lost. */
        NO_ANSWER,
        /** etcd answers, but refuses the API server's requests. */
        REFUSED_BY_ETCD,
        /** Any other error after a successful start. */
        CRASH;

        /** Whether a member needs other data than it has. */
        public boolean isAboutData() {
            return this == DATA_DAMAGED
                    || this == DATA_MISSING
                    || this == DATA_VANISHED
                    || this == SPLIT;
        }

        /** {@link #OTHER} for a name that only another release knows. */
        public static Kind named(String name) {
            try {
                return valueOf(name);
            } catch (IllegalArgumentException e) {
                return OTHER;
            }
        }

        public static Kind of(SystemError error) {
            return switch (error) {
                case UNWRITABLE -> DISK_UNWRITABLE;
                case ADDRESS_IN_USE -> PORT_IN_USE;
                case BAD_FILE, DENIED, OTHER -> OTHER;
            };
        }
    }

    /** An exception that may know its failure. */
    public interface Source {
        @Nullable Failure failure();
    }

    public Failure(Kind kind, String cause) {
        this(kind, "", cause, "");
    }

    /** What the types of an exception and its causes show. */
    public static Failure of(Throwable error) {
        String text = Sentence.of(error);
        String file = "";
        for (Throwable each = error; each != null; each = each.getCause()) {
            if (each instanceof Source source && source.failure() instanceof Failure known) {
                return known.worded(text);
            } else if (each instanceof FlagException e) {
                boolean unknown = e.kind() == FlagException.Kind.UNKNOWN_FLAG;
                return new Failure(unknown ? Kind.FLAG : Kind.FLAG_VALUE, e.flag(), text, "");
            } else if (each instanceof FileSystemException e) {
                file = Objects.requireNonNullElse(e.getFile(), "");
            }
        }
        return new Failure(Kind.of(SystemError.of(error)), file, text, "");
    }

    /** The same failure with another {@link #text}, such as a log's line that quotes it. */
    public Failure worded(String text) {
        String end = "; " + cure;
        return !cure.isEmpty() && text.endsWith(end)
                ? new Failure(kind, subject, text.substring(0, text.length() - end.length()), cure)
                : new Failure(kind, subject, text, "");
    }

    /** The same failure in a program that had accepted its flags, files and ports. */
    public Failure afterStart() {
        Kind later =
                switch (kind) {
                    case DISK_UNWRITABLE, DATA_DAMAGED, REMOVED -> kind;
                    case DATA_MISSING -> Kind.DATA_VANISHED;
                    default -> Kind.CRASH;
                };
        return new Failure(later, subject, cause, cure);
    }

    public String text() {
        return cure.isEmpty() ? cause : cause + "; " + cure;
    }
}
