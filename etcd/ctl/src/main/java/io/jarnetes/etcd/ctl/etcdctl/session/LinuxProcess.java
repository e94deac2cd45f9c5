package io.jarnetes.etcd.ctl.etcdctl.session;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.os.Platform;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Runs a program through the C library. Java's own API reports both {@code exit 143} and a SIGTERM
 * as 143, and can't pass words that aren't text. Strings here hold one byte in each character.
 */
final class LinuxProcess {

    private static final Path ENVIRONMENT = Path.of("/proc/self/environ");

    /** More than any of the opaque structures of posix_spawn needs. */
    private static final int STRUCTURE_BYTES = 1024;

    private static final FunctionDescriptor SIX_WORDS =
            FunctionDescriptor.of(
                    JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);

    private static final int NO_SUCH_FILE = 2;
    private static final int NO_PERMISSION = 13;
    private static final int SET_SIGNAL_MASK = 0x08;
    private static final int SIGNAL_BITS = 0x7f;
    private static final int CORE_DUMPED = 0x80;

    /** Go's exit code of a signalled process is -1. */
    private static final int SIGNALLED = 255;

    private final Arena arena;

    private LinuxProcess(Arena arena) {
        this.arena = arena;
    }

    static boolean isAvailable() {
        return Platform.current().name().equals("linux") && Files.isReadable(ENVIRONMENT);
    }

    /**
     * Waits for the program, which writes to our output and has no input.
     *
     * @param changes edits a copy of our environment
     */
    static ChildExit run(List<String> words, Consumer<Map<String, String>> changes) {
        try (Arena arena = Arena.ofConfined()) {
            Map<String, String> environment = new LinkedHashMap<>();
            for (String entry : Files.readString(ENVIRONMENT, ISO_8859_1).split("\0", -1)) {
                int equals = entry.indexOf('=');
                if (equals > 0) {
                    environment.put(entry.substring(0, equals), entry.substring(equals + 1));
                }
            }
            changes.accept(environment);
            return new LinuxProcess(arena)
                    .spawn(
                            words,
                            environment.entrySet().stream()
                                    .map(each -> each.getKey() + "=" + each.getValue())
                                    .toList());
        } catch (IOException e) {
            return new ChildExit(1, "can't read " + ENVIRONMENT + ": " + e.getMessage());
        }
    }

    private ChildExit spawn(List<String> words, List<String> environment) {
        String program = words.getFirst();
        MemorySegment pid = arena.allocate(JAVA_INT);
        long files = files();
        int error =
                (int)
                        call(
                                "posix_spawnp",
                                pid.address(),
                                string(program),
                                files,
                                attributes(),
                                strings(words),
                                strings(environment));
        call("posix_spawn_file_actions_destroy", files);
        if (error == 0) {
            return await(pid.get(JAVA_INT, 0));
        }
        return program.contains("/") || (error != NO_SUCH_FILE && error != NO_PERMISSION)
                ? new ChildExit(1, "fork/exec " + program + ": " + message("strerror", error))
                : ChildExit.notFound(program);
    }

    /** The JVM's files and sockets aren't closed by exec. */
    private long files() {
        long actions = structure();
        call("posix_spawn_file_actions_init", actions);
        call("posix_spawn_file_actions_addopen", actions, 0, string("/dev/null"), 0, 0);
        for (String name : Objects.requireNonNull(new File("/proc/self/fd").list())) {
            if (Integer.parseInt(name) > 2) {
                call("posix_spawn_file_actions_addclose", actions, Integer.parseInt(name));
            }
        }
        return actions;
    }

    /** The JVM's threads block SIGQUIT, which the program would inherit. */
    private long attributes() {
        long attributes = structure();
        call("posix_spawnattr_init", attributes);
        call("posix_spawnattr_setsigmask", attributes, structure());
        call("posix_spawnattr_setflags", attributes, SET_SIGNAL_MASK);
        return attributes;
    }

    private ChildExit await(int pid) {
        MemorySegment result = arena.allocate(JAVA_INT);
        // The JVM's signal handlers restart system calls.
        if ((int) call("waitpid", pid, result.address(), 0) != pid) {
            return new ChildExit(1, "wait: no child processes");
        }
        int status = result.get(JAVA_INT, 0);
        int signal = status & SIGNAL_BITS;
        return signal == 0
                ? ChildExit.exited(status >> 8)
                : new ChildExit(
                        SIGNALLED,
                        "signal: "
                                + message("strsignal", signal)
                                + ((status & CORE_DUMPED) == 0 ? "" : " (core dumped)"));
    }

    /** Go's texts are those of the C library, in lower case. */
    private static String message(String function, int number) {
        return MemorySegment.ofAddress(call(function, number))
                .reinterpret(Integer.MAX_VALUE)
                .getString(0, ISO_8859_1)
                .toLowerCase(Locale.ROOT);
    }

    private long structure() {
        return arena.allocate(STRUCTURE_BYTES, Long.BYTES).address();
    }

    private long string(String bytes) {
        return arena.allocateFrom(bytes, ISO_8859_1).address();
    }

    private long strings(List<String> all) {
        long[] pointers = all.stream().mapToLong(this::string).toArray();
        return arena.allocateFrom(JAVA_LONG, Arrays.copyOf(pointers, pointers.length + 1))
                .address();
    }

    /** On 64-bit Linux, up to six integers and pointers are passed in the same registers. */
    private static long call(String function, long... arguments) {
        Linker linker = Linker.nativeLinker();
        MethodHandle handle =
                linker.downcallHandle(linker.defaultLookup().findOrThrow(function), SIX_WORDS);
        long[] all = Arrays.copyOf(arguments, 6);
        try {
            return (long) handle.invokeExact(all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable e) {
            throw new IllegalStateException("can't call " + function, e);
        }
    }
}
