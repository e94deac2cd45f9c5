package io.jarnetes.os;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Locale;

/**
 * Why a system call failed. Java has no error numbers, so most are known only by the system's text.
 * That text is compared as a whole, so a file's name can't pass for it.
 */
public enum SystemError {
    /** The disk is full, over its quota, or read-only. */
    UNWRITABLE,
    /** A file is missing, is of the wrong type, or lies on a broken part of the disk. */
    BAD_FILE,
    DENIED,
    ADDRESS_IN_USE,
    OTHER;

    /** The name of the call, as {@link Errno}, Netty and the JDK on Windows add it. */
    private static final String CALL = "^\\w+(\\(\\.\\.\\) failed[^:]*)?: |: bind$";

    /** Looks only at the root cause, because the exceptions around it add paths. */
    public static SystemError of(Throwable failure) {
        Throwable cause = failure.getCause();
        if (cause != null) {
            return of(cause);
        }
        return switch (failure) {
            case AccessDeniedException _ -> DENIED;
            case NoSuchFileException _, NotDirectoryException _ -> BAD_FILE;
            case FileAlreadyExistsException _, DirectoryNotEmptyException _ -> BAD_FILE;
            case FileSystemException e -> named(String.valueOf(e.getReason()));
            case IOException e -> named(String.valueOf(e.getMessage()).replaceAll(CALL, ""));
            default -> OTHER;
        };
    }

    /** For the output of a foreign program, whose errors end with a colon and the system's text. */
    public static SystemError printedIn(String output) {
        return output.lines()
                .map(line ->
                        named(line.replaceFirst("(: unknown)?\\.?$", "").replaceFirst(".*: ", "")))
                .filter(error -> error != OTHER)
                .findFirst()
                .orElse(OTHER);
    }

    private static SystemError named(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "no space left on device",
                    "disk quota exceeded",
                    "disc quota exceeded",
                    "read-only file system",
                    "there is not enough space on the disk" ->
                    UNWRITABLE;
            case "no such file or directory",
                    "not a directory",
                    "is a directory",
                    "directory not empty",
                    "input/output error" ->
                    BAD_FILE;
            case "permission denied" -> DENIED;
            case "address already in use" -> ADDRESS_IN_USE;
            default -> OTHER;
        };
    }
}
