package io.jarnetes.os;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** The few system calls that Java does not offer, for 64-bit Linux and macOS. */
final class Libc {

    private static final int LOCK_SH = 1;
    private static final int LOCK_EX = 2;
    private static final int LOCK_NB = 4;
    private static final int LOCK_UN = 8;
    private static final int F_OFD_SETLK = 37;
    private static final short F_WRLCK = 1;
    private static final short F_UNLCK = 2;
    private static final int FLOCK_STRUCT_BYTES = 32;
    private static final int HOST_NAME_BYTES = 256;

    private static final Linker LINKER = Linker.nativeLinker();
    private static final long ERRNO_OFFSET =
            Linker.Option.captureStateLayout()
                    .byteOffset(MemoryLayout.PathElement.groupElement("errno"));

    /**
     * One method handle for all functions here. Every named argument that isn't a floating-point
     * number has its own register. A function ignores registers beyond its parameters, and the
     * upper half of a register that holds an int. So all functions can share one signature. That
     * shortens the start, because Java generates about ten classes for each signature. Variadic
     * arguments are on the stack on Apple's processors, so only calls for Linux may have any.
     */
    private static final MethodHandle CALL =
            LINKER.downcallHandle(
                    FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.captureCallState("errno"));

    private record Result(int value, int errno) {

        int orThrow(String what) throws IOException {
            if (value < 0) {
                throw Errno.failure(what, errno);
            }
            return value;
        }

        boolean locked() throws IOException {
            return !(value < 0 && Errno.heldByAnother(errno)) && orThrow("lock") == 0;
        }
    }

    private Libc() {}

    private static Result call(String name, long first, long second, long third) {
        MemorySegment function = LINKER.defaultLookup().findOrThrow(name);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            int value = (int) CALL.invokeExact(function, state, first, second, third);
            return new Result(value, state.get(JAVA_INT, ERRNO_OFFSET));
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("can't call " + name, e);
        }
    }

    static int open(Path path, int flags) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            return call("open", arena.allocateFrom(path.toString()).address(), flags, 0)
                    .orThrow("open");
        }
    }

    static void close(int descriptor) {
        call("close", descriptor, 0, 0);
    }

    static String hostName() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocate(HOST_NAME_BYTES + 1);
            boolean known = call("gethostname", name.address(), HOST_NAME_BYTES, 0).value == 0;
            return known ? name.getString(0) : "localhost";
        }
    }

    static void newSession() throws IOException {
        call("setsid", 0, 0, 0).orThrow("setsid");
    }

    /** Does nothing if the process has ended. */
    static void kill(long pid, int signal) {
        call("kill", pid, signal, 0);
    }

    static void truncate(int descriptor, long size) throws IOException {
        call("ftruncate", descriptor, size, 0).orThrow("ftruncate");
    }

    static boolean flock(int descriptor, boolean shared) throws IOException {
        return call("flock", descriptor, (shared ? LOCK_SH : LOCK_EX) | LOCK_NB, 0).locked();
    }

    /** Does nothing if the descriptor has no such lock. */
    static void releaseFlock(int descriptor) {
        call("flock", descriptor, LOCK_UN, 0);
    }

    /** Linux only. */
    static boolean lockDescription(int descriptor) throws IOException {
        return setDescriptionLock(descriptor, F_WRLCK).locked();
    }

    /** Linux only. Does nothing if the descriptor has no such lock. */
    static void releaseDescription(int descriptor) {
        setDescriptionLock(descriptor, F_UNLCK);
    }

    private static Result setDescriptionLock(int descriptor, short type) {
        try (Arena arena = Arena.ofConfined()) {
            // struct flock: type, whence, then start, length and pid as zeros, which means the
            // whole file.
            MemorySegment lock = arena.allocate(FLOCK_STRUCT_BYTES, 8);
            lock.set(JAVA_SHORT, 0, type);
            return call("fcntl", descriptor, F_OFD_SETLK, lock.address());
        }
    }

    /** Linux only. Returns false if the file system has no way to reserve blocks. */
    static boolean allocate(int descriptor, long size) throws IOException {
        int error;
        do {
            // Unlike the other functions, this one returns the error instead of setting errno.
            error = call("posix_fallocate", descriptor, 0, size).value;
        } while (error == Errno.INTERRUPTED);
        if (error != 0 && !Errno.unsupported(error)) {
            throw Errno.failure("posix_fallocate", error);
        }
        return error == 0;
    }
}
