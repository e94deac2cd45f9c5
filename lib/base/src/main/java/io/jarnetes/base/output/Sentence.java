package io.jarnetes.base.output;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/** Describes a failure in one line for a person. */
public final class Sentence {

    private Sentence() {}

    public static String of(Throwable failure) {
        return switch (failure) {
            case AccessDeniedException e -> e.getFile() + ": permission denied";
            case NoSuchFileException e -> e.getFile() + ": no such file or directory";
            case FileAlreadyExistsException e -> e.getFile() + ": file exists";
            case NotDirectoryException e -> e.getFile() + ": not a directory";
            case DirectoryNotEmptyException e -> e.getFile() + ": directory not empty";
            case FileSystemException e -> e.getFile() + ": " + e.getReason();
            case InvalidPathException e ->
                    e.getInput() + ": not a valid file name: " + e.getReason();
            case IOException e when e.getMessage() != null -> String.valueOf(e.getMessage());
            default -> withCause(failure);
        };
    }

    /** The message, followed by that of the cause if it adds something. */
    private static String withCause(Throwable failure) {
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        if (cause == null) {
            return message == null ? failure.getClass().getSimpleName() : message;
        }
        String why = of(cause);
        if (message == null || message.equals(cause.toString())) {
            return why;
        }
        return message.contains(why) ? message : message + ": " + why;
    }
}
