package io.jarnetes.etcd.ctl.transcript;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.ctl.exchange.Ctl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a file of command lines with an etcdctl and records its output.
 *
 * <p>A line is a call of etcdctl, with variables before it as in a shell, double quotes that may
 * have escapes, and single quotes. The text after {@code <<<} is its input. {@code L= lease grant
 * 60} stores the first printed id for {@code $L} in later lines. {@code W& watch a} runs in the
 * background until {@code W! 3} has seen three lines and interrupts it; {@code W. 3} waits for its
 * end. {@code #} begins a comment, and {@code @3.6} a line for that version and newer ones.
 */
public final class Play {
    private static final Pattern WORD =
            Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"|'([^']*)'|(\\S+)");
    private static final Pattern ID = Pattern.compile("\\b[0-9a-f]{12,16}\\b");
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Ctl ctl;
    private final Map<String, String> variables;
    private final Plain plain;
    private final Map<String, Ctl.Running> beside = new HashMap<>();
    private final StringBuilder transcript = new StringBuilder();

    /**
     * @param variables values for {@code $NAME}, in addition to stored ids
     */
    public Play(Ctl ctl, Map<String, String> variables, Plain plain) {
        this.ctl = ctl;
        this.variables = new HashMap<>(variables);
        this.plain = plain;
    }

    /** The commands of a file, for one version. */
    public static List<String> commands(Path file, String version) {
        try {
            return Files.readAllLines(file, UTF_8).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .filter(line -> !line.startsWith("@") || isFor(line, version))
                    .map(line -> line.startsWith("@") ? line.substring(5) : line)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFor(String line, String version) {
        return version.compareTo(line.substring(1, line.indexOf(' '))) >= 0;
    }

    /** Runs all lines; returns the output, with varying values replaced. */
    public String all(List<String> lines) {
        for (String line : lines) {
            transcript.append("$ ").append(line).append('\n');
            if (line.matches("[A-Z][!.] \\d+")) {
                end(line.substring(0, 1), line.charAt(1) == '!', line.substring(3));
            } else if (line.matches("[A-Z]& .*")) {
                beside.put(line.substring(0, 1), start(line.substring(3)));
            } else if (line.matches("[A-Z]= .*")) {
                Ctl.Running done = start(line.substring(3));
                done.await();
                Matcher id = ID.matcher(done.out());
                variables.put(line.substring(0, 1), id.find() ? id.group() : "");
                say(done);
            } else {
                say(start(line));
            }
        }
        return transcript.toString();
    }

    private void end(String name, boolean interrupt, String lines) {
        Ctl.Running running = Objects.requireNonNull(beside.remove(name), name);
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (running.out().lines().count() < Integer.parseInt(lines)) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError(name + " printed only\n" + running.out() + running.err());
            }
            LockSupport.parkNanos(5_000_000);
        }
        if (interrupt) {
            running.interrupt();
        }
        say(running);
    }

    private Ctl.Running start(String line) {
        Map<String, String> env = new LinkedHashMap<>();
        env.put("ETCDCTL_ENDPOINTS", Objects.requireNonNull(variables.get("ENDPOINT")));
        String[] parts = line.split(" <<< ", 2);
        List<String> words = new ArrayList<>(words(parts[0]));
        while (!words.isEmpty() && words.getFirst().matches("[A-Z_]+=.*")) {
            String[] pair = words.removeFirst().split("=", 2);
            env.put(pair[0], pair[1]);
        }
        if (words.stream().anyMatch(word -> word.startsWith("--endpoints"))
                && !parts[0].startsWith("ETCDCTL_ENDPOINTS")) {
            env.remove("ETCDCTL_ENDPOINTS");
        }
        String input = parts.length < 2 ? "" : words(parts[1]).getFirst();
        return ctl.start(words, env, input);
    }

    private List<String> words(String text) {
        List<String> words = new ArrayList<>();
        Matcher matcher = WORD.matcher(text);
        while (matcher.find()) {
            if (matcher.group(1) != null) {
                words.add(substituted(matcher.group(1)).translateEscapes());
            } else if (matcher.group(2) != null) {
                words.add(matcher.group(2));
            } else {
                words.add(substituted(matcher.group(3)));
            }
        }
        return words;
    }

    private String substituted(String word) {
        String text = word;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            text = text.replace("$" + variable.getKey(), variable.getValue());
        }
        return text;
    }

    private void say(Ctl.Running done) {
        int status = done.await();
        plain.of(done.out()).lines().forEach(line -> transcript.append(line).append('\n'));
        plain.of(done.err())
                .lines()
                .forEach(line -> transcript.append("2> ").append(line).append('\n'));
        if (status != 0) {
            transcript.append("= ").append(status).append('\n');
        }
    }
}
