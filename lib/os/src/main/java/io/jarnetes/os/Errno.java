package io.jarnetes.os;

import java.io.IOException;

/** The errors of system calls. Numbers up to 34 mean the same on Linux and macOS, except 11. */
final class Errno {

    static final int INTERRUPTED = 4;

    private Errno() {}

    /** EAGAIN of Linux, EACCES, or EAGAIN of macOS. */
    static boolean heldByAnother(int errno) {
        return errno == 11 || errno == 13 || errno == 35;
    }

    /** EINVAL, ENOSYS or EOPNOTSUPP of Linux. */
    static boolean unsupported(int errno) {
        return errno == 22 || errno == 38 || errno == 95;
    }

    static IOException failure(String call, int errno) {
        return new IOException(call + ": " + text(errno));
    }

    /** The words that Go programs print on Linux, and that people search for. */
    static String text(int errno) {
        return switch (errno) {
            case 1 -> "operation not permitted";
            case 2 -> "no such file or directory";
            case 4 -> "interrupted system call";
            case 5 -> "input/output error";
            case 9 -> "bad file descriptor";
            case 11 -> "resource temporarily unavailable";
            case 12 -> "cannot allocate memory";
            case 13 -> "permission denied";
            case 16 -> "device or resource busy";
            case 17 -> "file exists";
            case 19 -> "no such device";
            case 20 -> "not a directory";
            case 21 -> "is a directory";
            case 22 -> "invalid argument";
            case 23 -> "too many open files in system";
            case 24 -> "too many open files";
            case 26 -> "text file busy";
            case 27 -> "file too large";
            case 28 -> "no space left on device";
            case 30 -> "read-only file system";
            case 36 -> "file name too long";
            case 37 -> "no locks available";
            case 38 -> "function not implemented";
            case 40 -> "too many levels of symbolic links";
            case 95 -> "operation not supported";
            case 116 -> "stale file handle";
            case 122 -> "disk quota exceeded";
            default -> "errno " + errno;
        };
    }
}
