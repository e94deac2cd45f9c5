package io.jarnetes.benchmarks.measure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a process's figures from Linux's /proc. */
public final class Proc {
    /** The kernel's USER_HZ, which is 100 wherever Linux runs Java. */
    private static final double MICROS_A_TICK = 1e6 / 100;

    private static final int UTIME = 11;
    private static final int STIME = 12;

    private Proc() {}

    /** The user and system time of all threads since the start, in microseconds. */
    public static double cpuMicros(long pid) {
        return cpuMicros(read(pid, "stat"));
    }

    /** The same for a JVM, less the time of its running compiler threads. */
    public static double cpuMicrosWithoutCompilers(long pid) throws IOException {
        double micros = cpuMicros(pid);
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            for (Path thread : threads.toList()) {
                try {
                    String stat = Files.readString(thread.resolve("stat"));
                    micros -= stat.contains(" CompilerThre)") ? cpuMicros(stat) : 0;
                } catch (IOException e) {
                    // This thread has just ended.
                }
            }
        }
        return micros;
    }

    private static double cpuMicros(String stat) {
        // The name is in parentheses and may contain anything, so look for the last one.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[UTIME]) + Long.parseLong(fields[STIME])) * MICROS_A_TICK;
    }

    /** Resident memory in MiB, mapped files included. */
    public static double rssMib(long pid) {
        return mib(pid, "VmRSS");
    }

    /** Resident memory in MiB without mapped files, which the kernel can take back at any time. */
    public static double anonymousMib(long pid) {
        return mib(pid, "RssAnon");
    }

    private static double mib(long pid, String field) {
        return read(pid, "status")
                        .lines()
                        .filter(line -> line.startsWith(field + ":"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalStateException("process " + pid + " has no " + field))
                / 1024.0;
    }

    /**
     * The number of a process's threads or descriptors.
     *
     * @param folder {@code task} or {@code fd}
     */
    public static long count(long pid, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc", Long.toString(pid), folder))) {
            return entries.count();
        }
    }

    /** The processors, the memory, the JDK and the kernel. */
    public static String machine() throws IOException {
        return "%d processors (%s), %.0f GiB of memory, JDK %s, Linux %s"
                .formatted(
                        Runtime.getRuntime().availableProcessors(),
                        field("cpuinfo", "model name").orElse(System.getProperty("os.arch")),
                        Double.parseDouble(
                                        field("meminfo", "MemTotal")
                                                .orElseThrow()
                                                .replace("kB", ""))
                                / (1 << 20),
                        Runtime.version(),
                        System.getProperty("os.version").split("-", 2)[0]);
    }

    private static Optional<String> field(String file, String name) throws IOException {
        return Files.readAllLines(Path.of("/proc", file)).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.split(":", 2)[1].strip())
                .findFirst();
    }

    private static String read(long pid, String name) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), name));
        } catch (IOException e) {
            throw new UncheckedIOException("process " + pid + " is not there", e);
        }
    }
}
