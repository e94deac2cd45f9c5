package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.LogFile;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.text.UserException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** {@code jarnetes logs}: prints the components' logs, whether they are running or not. */
public final class LogsCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes logs [COMPONENT ...] [-f] [--tail LINES] [--data-dir DIR]

            Prints the logs of components such as etcd-1 and kube-apiserver, or of all of them, with
            the component's name before each line. `etcd` means all members of etcd, and `worker` all
            workers of `up --workers`.
            """;

    private static final long LOOK_NANOS = 100_000_000;

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");
    private final Flag<Boolean> follow =
            flags.bool("follow", false, "Keep printing new lines, until Ctrl-C.");
    private final Flag<Integer> tail =
            flags.number(
                    "tail",
                    0,
                    0,
                    Integer.MAX_VALUE,
                    "Number of lines to print from the end of each log; 0 for all.");

    public LogsCommand() {
        super("logs", USAGE);
        flags.shorthand('f', follow);
        flags.shorthand('n', tail);
    }

    @Override
    public List<String> words() {
        return List.of(
                "etcd",
                "kube-apiserver",
                "kube-controller-manager",
                "kube-scheduler",
                "node",
                "worker",
                "worker-support");
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws IOException {
        Logs logs = new Logs(DataDirectory.logs(OwnFlags.directory(dataDir)));
        List<String> names = chosen(logs, words);
        List<LogFile> files = new ArrayList<>();
        try {
            for (String name : names) {
                Path file = logs.file(name);
                files.add(LogFile.open(file, names.size() == 1 ? "" : name + " | ", tail.get()));
            }
            boolean printed = true;
            while (printed || follow.get()) {
                printed = false;
                for (LogFile file : files) {
                    printed |= file.print(invocation.out());
                }
                // The reader has gone, as after `| head`, or the user pressed Ctrl-C.
                if (invocation.out().checkError() || invocation.stop().isDone()) {
                    return 0;
                }
                if (!printed && follow.get()) {
                    LockSupport.parkNanos(LOOK_NANOS);
                }
            }
        } finally {
            for (LogFile file : files) {
                file.close();
            }
        }
        return 0;
    }

    /** The components that the arguments name; all of them without arguments. */
    private static List<String> chosen(Logs logs, List<String> words) throws IOException {
        List<String> known = components(logs);
        if (words.isEmpty()) {
            return known;
        }
        List<String> chosen = new ArrayList<>();
        for (String word : words) {
            List<String> meant =
                    known.stream()
                            .filter(name -> name.equals(word) || name.matches(group(word)))
                            .toList();
            if (meant.isEmpty()) {
                String close = Suggestion.of(word, known);
                throw new UserException(
                        "no component \"%s\"%s"
                                .formatted(
                                        word,
                                        close.isEmpty()
                                                ? "; there are " + String.join(", ", known)
                                                : close));
            }
            chosen.addAll(meant);
        }
        return chosen.stream().distinct().toList();
    }

    /** The prefix that {@code etcd} stands for, which matches {@code etcd-1} and so on. */
    private static String group(String word) {
        return java.util.regex.Pattern.quote(word) + "-[0-9]+";
    }

    private static List<String> components(Logs logs) throws IOException {
        List<String> names = logs.components();
        if (names.isEmpty()) {
            throw new UserException(
                    "no logs in %s; --data-dir names the directory that was given to `up`"
                            .formatted(logs.folder()));
        }
        return names;
    }
}
