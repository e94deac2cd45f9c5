package io.jarnetes.etcd.storage.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/**
 * The reason why a system call failed, in the words that Go programs print and that people search
 * for. Java only provides a text with a capital letter, or nothing.
 */
final class Reasons {
    private Reasons() {}

    /** The reason in a Java exception, without the name of the file. */
    static String of(IOException failure) {
        return switch (failure) {
            case NoSuchFileException e -> "no such file or directory";
            case AccessDeniedException e -> "permission denied";
            case FileAlreadyExistsException e -> "file exists";
            case NotDirectoryException e -> "not a directory";
            case DirectoryNotEmptyException e -> "directory not empty";
            case FileSystemException e when e.getReason() != null -> small(e.getReason());
            default -> small(String.valueOf(failure.getMessage()));
        };
    }

    private static String small(String text) {
        return text.isEmpty() ? text : Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }
}
