package io.jarnetes.benchmarks.measure;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Runs other programs, and waits for them. */
public final class Processes {
    private static final int MAX_OUTPUT_BYTES = 16 << 20;

    private Processes() {}

    public static List<String> plus(List<String> command, String... more) {
        return Stream.concat(command.stream(), Stream.of(more)).toList();
    }

    /** Runs a program that must succeed, and returns its standard output and error. */
    public static String output(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text;
        try (InputStream out = process.getInputStream()) {
            text = new String(out.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8).strip();
        }
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " has failed:\n" + text);
        }
        return text;
    }

    /** Kills all processes that this one has started. */
    public static void killDescendants() {
        List<ProcessHandle> children = ProcessHandle.current().children().toList();
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        children.forEach(child -> child.onExit().join());
    }

    /** The time since a value of {@link System#nanoTime}. */
    public static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }

    /** What survives a full collection in a JVM. */
    public static double liveHeapMib(long pid) throws IOException, InterruptedException {
        return HeapHistogram.of(pid).mib();
    }
}
