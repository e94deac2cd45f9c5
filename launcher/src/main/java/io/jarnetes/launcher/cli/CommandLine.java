package io.jarnetes.launcher.cli;

import io.jarnetes.base.Load;
import io.jarnetes.base.Program;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.cluster.text.UserException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The program that a command line calls, and its arguments.
 *
 * @param program {@code help} for the general help text
 */
public record CommandLine(String program, List<String> args) {

    public static final String HELP = "help";

    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final List<String> HELP_WORDS = List.of(HELP, "-h", "-help", "--help");
    private static final List<String> VERSION_WORDS = List.of("-version", "--version");

    /**
     * Parses a command line. Flags without a command belong to {@code up}, and {@code help COMMAND}
     * is the same as {@code COMMAND --help}.
     */
    public static CommandLine of(List<String> words) {
        if (words.isEmpty()) {
            return new CommandLine(HELP, List.of());
        }
        String first = words.getFirst();
        List<String> rest = words.subList(1, words.size());
        if (HELP_WORDS.contains(first)) {
            if (rest.isEmpty() || HELP_WORDS.contains(rest.getFirst())) {
                return new CommandLine(HELP, List.of());
            }
            // Upstream's programs also accept --help, after their subcommands.
            List<String> args = new ArrayList<>(rest.subList(1, rest.size()));
            args.add("--help");
            return new CommandLine(rest.getFirst(), args);
        }
        if (VERSION_WORDS.contains(first)) {
            return new CommandLine("version", rest);
        }
        return first.startsWith("-") ? new CommandLine("up", words) : new CommandLine(first, rest);
    }

    /** Only these are worth a training; a command that ends at once leaves no process behind. */
    public boolean startsServer() {
        return program.matches("up|etcd|node|kube-.*")
                && args.stream()
                        .noneMatch(word -> word.matches("--?(h|help|version|print-commands)"));
    }

    /**
     * How long the program may take to clean up after Ctrl-C. Empty for servers and for programs
     * that run them, because they stop in order, and limit that themselves.
     */
    public Optional<Duration> graceAfterSignal() {
        if (program.matches("up|etcd|etcdctl|node|kube-.*|worker-support|challenge")) {
            return Optional.empty();
        }
        return Optional.of(
                switch (program) {
                    case "status" -> Duration.ZERO;
                    // They have work to undo, which takes longer on a busy machine.
                    case "snapshot", "load" -> Load.stretch(GRACE);
                    default -> GRACE;
                });
    }

    /**
     * Finds the program, without running it.
     *
     * @throws UserException if there is none of that name
     */
    public Program find() {
        // The table of all commands loads their classes, which would slow each etcdctl down.
        Map<String, Supplier<Program>> standalone = Programs.standalone();
        Map<String, Supplier<Program>> programs =
                standalone.containsKey(program) ? standalone : Programs.all();
        Supplier<Program> found = programs.get(program);
        if (found != null) {
            return found.get();
        }
        if (program.equals("down")) {
            throw new UserException(
                    "unknown command \"down\"; `jarnetes stop` stops the control plane and keeps"
                            + " its data");
        }
        String close = Suggestion.of(program, programs.keySet());
        throw new UserException(
                "unknown command \"%s\"%s"
                        .formatted(
                                program,
                                close.isEmpty() ? "; `jarnetes --help` lists them" : close));
    }
}
