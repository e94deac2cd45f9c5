package io.jarnetes.testing;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * A control plane in a process of its own, {@code jarnetes up --temporary}. It reads commands from
 * its standard input and ends when that is closed, which happens even if this JVM is killed.
 */
final class ServerProcess implements AutoCloseable {

    /** The control plane limits its stop itself, and a kill would leave its data behind. */
    private static final Duration STOP_LIMIT = Duration.ofMinutes(3);

    private static final String READY = "ready in ";

    /** Begins each line of a command's result. A result may be secret, so no error quotes it. */
    private static final String RESULT = "| ";

    /** How many of its last lines an error contains if it ends by itself. */
    private static final int LAST_LINES = 40;

    /** Environment variables with JVM options for the tests, which another Java may refuse. */
    private static final List<String> NOT_INHERITED =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "CLASSPATH");

    private final Process process;
    private final OutputStream commands;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Deque<String> last = new ArrayDeque<>();
    private final AtomicInteger openStreams = new AtomicInteger(2);

    /** Commands whose answers haven't been read, because their callers gave up. */
    private final Deque<String> unanswered = new ArrayDeque<>();

    private boolean ready;
    private boolean kept;

    private ServerProcess(Process process) {
        this.process = process;
        this.commands = process.getOutputStream();
    }

    /**
     * Starts the process and waits until its keys exist. Its components are only starting then,
     * which takes much longer.
     *
     * @param command the whole command line
     * @throws JarnetesException with its last lines if it ends before that
     */
    static ServerProcess start(List<String> command, Duration limit) {
        List<String> words = File.separatorChar == '\\' ? WindowsWords.quoted(command) : command;
        ProcessBuilder builder = new ProcessBuilder(words);
        Map<String, String> env = builder.environment();
        NOT_INHERITED.forEach(env::remove);
        Process process;
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new JarnetesException("the control plane can't be started: " + e.getMessage(), e);
        }
        ServerProcess server = new ServerProcess(process);
        // The JVM writes its warnings in pieces. In one shared pipe, an answer could land between
        // them.
        for (InputStream stream : List.of(process.getInputStream(), process.getErrorStream())) {
            Thread reader = new Thread(() -> server.read(stream), "jarnetes-output");
            reader.setDaemon(true);
            reader.start();
        }
        try {
            server.ready = server.await(limit, "waiting for ", READY).startsWith(READY);
        } catch (RuntimeException e) {
            server.close();
            throw e;
        }
        return server;
    }

    /**
     * Waits until everything is ready.
     *
     * @throws JarnetesException with its last lines if it doesn't become ready
     */
    void awaitReady(Duration limit) {
        if (!ready) {
            await(limit, READY);
            ready = true;
        }
    }

    private void read(InputStream stream) {
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                synchronized (last) {
                    if (!line.startsWith(RESULT)) {
                        last.addLast(line);
                    }
                    if (last.size() > LAST_LINES) {
                        last.removeFirst();
                    }
                }
                ServerNotes.showWarning(line);
                lines.add(line);
            }
        } catch (IOException e) {
            // The process was killed, which closes its output.
        }
        if (openStreams.decrementAndGet() == 0) {
            lines.add(END);
        }
    }

    /** Marks the end of the output: no line of it contains a line feed. */
    private static final String END = "\n";

    /**
     * Waits for a line that begins with one of these words.
     *
     * @param limit for each line: a start that reports its progress may take any time
     */
    private String await(Duration limit, String... beginnings) {
        try {
            while (true) {
                String line = lines.poll(limit.toNanos(), TimeUnit.NANOSECONDS);
                if (line == null) {
                    throw new JarnetesException(
                            "time ran out waiting for \"%s\": the control plane has printed nothing for %d s; its last output:%n%s"
                                    .formatted(
                                            beginnings[0].strip(), limit.toSeconds(), lastLines()));
                }
                if (line.equals(END)) {
                    lines.add(END);
                    throw new JarnetesException(
                            "the control plane has ended; its last output:%n%s"
                                    .formatted(lastLines()));
                }
                if (Stream.of(beginnings).anyMatch(line::startsWith)) {
                    return line;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JarnetesException(
                    "interrupted while waiting for the control plane; its last output:%n%s"
                            .formatted(lastLines()),
                    e);
        }
    }

    private String lastLines() {
        synchronized (last) {
            return "  " + String.join("\n  ", last);
        }
    }

    /**
     * Sends a command and waits for its answer.
     *
     * @return the lines of its result; most commands have none
     * @throws JarnetesException if the command is refused
     */
    synchronized List<String> command(String command, Duration limit) {
        try {
            commands.write((command + "\n").getBytes(StandardCharsets.UTF_8));
            commands.flush();
        } catch (IOException e) {
            throw new JarnetesException(
                    "the control plane has ended; its last output:%n%s".formatted(lastLines()), e);
        }
        unanswered.add(command);
        String answer = "";
        List<String> result = new ArrayList<>();
        while (!unanswered.isEmpty()) {
            String oldest = unanswered.element();
            answer = await(limit, "ok " + oldest, "error " + oldest, RESULT);
            if (!answer.startsWith(RESULT)) {
                unanswered.remove();
            } else if (unanswered.size() == 1) {
                result.add(answer.substring(RESULT.length()));
            }
        }
        if (answer.startsWith("error " + command + ": unknown command")) {
            throw new JarnetesException(
                    command
                            + ": the control plane is older than this library, and can't do that;"
                            + " update the runtime that jarnetes.runtime, JARNETES_RUNTIME or the"
                            + " dependency io.jarnetes:runtime names, or the one on the PATH");
        }
        if (answer.startsWith("error ")) {
            throw new JarnetesException(answer.substring("error ".length()));
        }
        return result;
    }

    /** Keeps the process running when this JVM ends, until somebody stops it. */
    synchronized void keep() {
        command("keep", STOP_LIMIT);
        kept = true;
    }

    synchronized boolean isKept() {
        return kept;
    }

    long pid() {
        return process.pid();
    }

    /** Ends the process, unless it is to be kept, and waits until it has removed its data. */
    @Override
    public synchronized void close() {
        try {
            commands.close();
        } catch (IOException e) {
            // The process has ended already.
        }
        if (kept) {
            return;
        }
        try {
            if (process.waitFor(STOP_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly().onExit().join();
    }
}
