package io.jarnetes.os;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** The few functions of 64-bit Windows that Java does not offer. */
final class Kernel32 {

    static final int STD_OUTPUT_HANDLE = -11;
    static final int STD_ERROR_HANDLE = -12;

    private static final int STD_INPUT_HANDLE = -10;
    private static final int CURRENT_PROCESS = -1;
    private static final int IDLE_PRIORITY_CLASS = 0x40;
    private static final int ENABLE_ECHO_INPUT = 4;
    private static final int PHYSICAL_DNS_HOSTNAME = 5;
    private static final int HOST_NAME_CHARS = 256;

    /** CONSOLE_SCREEN_BUFFER_INFO has eleven shorts; these are the window's edges. */
    private static final int INFO_SHORTS = 11;

    private static final int LEFT = 5;
    private static final int RIGHT = 7;

    /** One signature for all, as in {@link Libc}. */
    private static final MethodHandle CALL =
            Linker.nativeLinker()
                    .downcallHandle(
                            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));

    private Kernel32() {}

    private static long call(String library, String name, long first, long second) {
        return call(library, name, first, second, 0);
    }

    private static long call(String library, String name, long first, long second, long third) {
        MemorySegment function =
                SymbolLookup.libraryLookup(library, Arena.global()).findOrThrow(name);
        try {
            return (long) CALL.invokeExact(function, first, second, third);
        } catch (Throwable e) {
            throw new IllegalStateException("can't call " + name, e);
        }
    }

    private static boolean console(String function, int standard, long argument) {
        long handle = call("kernel32", "GetStdHandle", standard, 0);
        return (int) call("kernel32", function, handle, argument) != 0;
    }

    /** All words of the process's command line, split by the rules of C programs. */
    static List<String> commandLine() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment count = arena.allocate(JAVA_INT);
            long line = call("kernel32", "GetCommandLineW", 0, 0);
            MemorySegment words = at(call("shell32", "CommandLineToArgvW", line, count.address()));
            return IntStream.range(0, count.get(JAVA_INT, 0))
                    .mapToObj(i ->
                            at(words.getAtIndex(JAVA_LONG, i))
                                    .getString(0, StandardCharsets.UTF_16LE))
                    .toList();
        }
    }

    private static MemorySegment at(long address) {
        return MemorySegment.ofAddress(address).reinterpret(Integer.MAX_VALUE);
    }

    static boolean isConsole(int standard) {
        try (Arena arena = Arena.ofConfined()) {
            return console("GetConsoleMode", standard, arena.allocate(JAVA_INT).address());
        }
    }

    static String hostName() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment name = arena.allocate(JAVA_SHORT, HOST_NAME_CHARS);
            long size = arena.allocateFrom(JAVA_INT, HOST_NAME_CHARS).address();
            long known =
                    call(
                            "kernel32",
                            "GetComputerNameExW",
                            PHYSICAL_DNS_HOSTNAME,
                            name.address(),
                            size);
            return (int) known != 0 ? name.getString(0, StandardCharsets.UTF_16LE) : "localhost";
        }
    }

    static void lowerPriority() {
        call("kernel32", "SetPriorityClass", CURRENT_PROCESS, IDLE_PRIORITY_CLASS);
    }

    static OptionalInt columns() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(JAVA_SHORT, INFO_SHORTS);
            return console("GetConsoleScreenBufferInfo", STD_OUTPUT_HANDLE, info.address())
                    ? OptionalInt.of(
                            info.getAtIndex(JAVA_SHORT, RIGHT)
                                    - info.getAtIndex(JAVA_SHORT, LEFT)
                                    + 1)
                    : OptionalInt.empty();
        }
    }

    static boolean echo(boolean shown) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment mode = arena.allocate(JAVA_INT);
            if (!console("GetConsoleMode", STD_INPUT_HANDLE, mode.address())) {
                return false;
            }
            int others = mode.get(JAVA_INT, 0) & ~ENABLE_ECHO_INPUT;
            return console(
                    "SetConsoleMode", STD_INPUT_HANDLE, others | (shown ? ENABLE_ECHO_INPUT : 0));
        }
    }
}
