package io.jarnetes.kubemodel.simulated;

import io.jarnetes.kubemodel.simulated.ScriptWords.Command;
import io.jarnetes.text.GoQuote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What reading a command line reveals about its run; pure. It knows plain sequences of {@code
 * echo}, {@code sleep}, {@code true}, {@code false} and {@code exit}. Any other command counts as
 * an instant success, and is named in {@link #notRun}.
 */
public final class Script {

    /** The time of a script that never ends. */
    public static final Duration FOREVER = Duration.ofSeconds(Integer.MAX_VALUE);

    private static final int NAMED_PROGRAMS = 5;
    private static final Pattern SHELL = Pattern.compile("(ba|a|da)?sh");
    private static final Pattern OPTIONS = Pattern.compile("-[a-z]+|pipefail");
    private static final Pattern PROGRAM = Pattern.compile("[\\w./-]{1,60}");
    private static final Pattern TIME = Pattern.compile("(\\d+(?:\\.\\d+)?|\\.\\d+)([smhd]?)");
    private static final Map<String, Integer> UNIT_SECONDS = Map.of("m", 60, "h", 3600, "d", 86400);
    private static final Pattern LOOP =
            Pattern.compile("(?m)(^|;|&&) *while +(true|:|sleep +\\w+) *[;\n]\\s*do\\b");
    private static final Pattern REDIRECTION = Pattern.compile("[<>]++(?! ?/dev/null)");
    private static final Pattern WAY_OUT = Pattern.compile("\\b(break|exit|exec|kill|done *&)");
    private static final Pattern EXIT = Pattern.compile("exit +(\\d{1,9})");

    /** What may end a script early, or keep its last command from running. */
    private static final Pattern AVOIDS_LAST =
            Pattern.compile("\\b(exit|exec|return|trap)\\b|<<|#[^#\n]*+\\z|[|&\\\\]\\s*+\\z");

    /** A line that the script prints, so long after its start. */
    public record Output(Duration after, String text) {}

    private final List<Output> output = new ArrayList<>();
    private final Set<String> notRun = new LinkedHashSet<>();
    private Duration time = Duration.ZERO;
    private int exitCode;
    private boolean understood = true;
    private boolean branchesOnGuess;
    private boolean redirects;
    private boolean loops;
    private boolean stopsAtErrors;
    private boolean ended;

    /**
     * @param line a program and its arguments; empty for the image's own
     */
    Script(List<String> line) {
        if (line.isEmpty()) {
            unknown("the image's own command");
            return;
        }
        int script = 1;
        while (script < line.size() && OPTIONS.matcher(line.get(script)).matches()) {
            script++;
        }
        List<String> options = line.subList(1, script);
        if (SHELL.matcher(fileName(line.getFirst())).matches()
                && script < line.size()
                && has(options, 'c')) {
            stopsAtErrors = has(options, 'e');
            read(line.get(script));
        } else {
            // The kubelet replaces $(NAME) with a variable.
            boolean literal = line.stream().noneMatch(word -> word.contains("$("));
            program(new Command(line, false, literal, true));
        }
    }

    /** The sum of its sleeps, or {@link #FOREVER}. */
    public Duration time() {
        return time;
    }

    public int exitCode() {
        return exitCode;
    }

    /** Whether its time and exit code are known, and not just assumed. */
    public boolean understood() {
        return understood;
    }

    /** Whether a command ran only because an unknown one was assumed to succeed. */
    boolean branchesOnGuess() {
        return branchesOnGuess;
    }

    /** Whether a command opens a file, which may fail whatever the command is. */
    boolean redirects() {
        return redirects;
    }

    /** Whether the line is a shell without a script. */
    static boolean isShell(List<String> line) {
        return line.size() == 1 && SHELL.matcher(fileName(line.getFirst())).matches();
    }

    /** Whether it has a loop that nothing ends. */
    public boolean loops() {
        return loops;
    }

    /** What it prints before the first command whose effect isn't known. */
    public List<Output> output() {
        return output;
    }

    /** The parts whose effects aren't known. Arguments are left out: they may be passwords. */
    public List<String> notRun() {
        return List.copyOf(notRun);
    }

    private static boolean has(List<String> options, char letter) {
        return options.stream().anyMatch(word -> word.startsWith("-") && word.indexOf(letter) > 0);
    }

    /** A program in any other folder is somebody's own. */
    private static String fileName(String path) {
        return path.replaceFirst("^((/usr)?/bin)?/", "");
    }

    private void read(String script) {
        List<Command> commands = ScriptWords.of(script).orElse(null);
        if (commands == null) {
            loops = LOOP.matcher(script).find() && !WAY_OUT.matcher(script).find();
            unknown(loops ? "its endless loop" : "its shell script");
            exitCode = lastExit(script.strip());
            return;
        }
        for (int i = 0; i < commands.size() && !ended; i++) {
            Command command = commands.get(i);
            if (command.conditional() && exitCode != 0) {
                continue;
            }
            branchesOnGuess |= command.conditional() && !understood;
            redirects |=
                    !command.literal()
                            && REDIRECTION.matcher(String.join(" ", command.words())).find();
            builtIn(command);
            boolean tested = i + 1 < commands.size() && commands.get(i + 1).conditional();
            ended |= stopsAtErrors && exitCode != 0 && !tested;
        }
    }

    /** The code of a final {@code exit} that no branch of the script can avoid; otherwise 0. */
    private static int lastExit(String script) {
        int last = Math.max(script.lastIndexOf(';'), script.lastIndexOf('\n')) + 1;
        Matcher exit = EXIT.matcher(script.substring(last).strip());
        return exit.matches() && !AVOIDS_LAST.matcher(script.substring(0, last)).find()
                ? Integer.parseInt(exit.group(1)) % 256
                : 0;
    }

    private void builtIn(Command command) {
        List<String> words = command.words();
        List<String> rest = words.subList(1, words.size());
        String name = command.alone() && command.literal() ? words.getFirst() : "";
        if (name.equals("exit") && String.join(" ", rest).matches("\\d{0,9}")) {
            exitCode = rest.isEmpty() ? exitCode : Integer.parseInt("0" + rest.getFirst()) % 256;
            ended = true;
        } else if (name.equals("set") && rest.stream().allMatch(OPTIONS.asMatchPredicate())) {
            stopsAtErrors |= has(rest, 'e');
            exitCode = 0;
        } else if (name.equals(":")) {
            exitCode = 0;
        } else if (words.getFirst().equals("exec")
                && !rest.isEmpty()
                && !rest.getFirst().matches("\\d?[<>].*")) {
            program(new Command(rest, false, command.literal(), command.alone()));
            ended = true;
        } else {
            program(command);
        }
    }

    private void program(Command command) {
        List<String> words = command.words();
        String name = command.alone() ? fileName(words.getFirst()) : "";
        List<String> arguments = words.subList(1, words.size());
        String rest = String.join(" ", arguments);
        exitCode = 0;
        if (name.equals("echo")) {
            echo(rest, command.literal());
        } else if (name.equals("true") || name.equals("false")) {
            exitCode = name.equals("true") ? 0 : 1;
        } else if (name.equals("sleep") && rest.matches("inf(inity)?")
                || name.equals("pause") && rest.isEmpty()) {
            sleep(FOREVER.toSeconds());
        } else if (name.equals("sleep")
                && TIME.matcher(rest) instanceof Matcher found
                && found.matches()) {
            sleep(
                    Double.parseDouble(found.group(1))
                            * UNIT_SECONDS.getOrDefault(found.group(2), 1));
        } else {
            loops |= name.equals("tail") && rest.equalsIgnoreCase("-f /dev/null");
            ended |= loops;
            String first = words.getFirst();
            unknown(
                    command.alone() && PROGRAM.matcher(first).matches()
                            ? "the command " + GoQuote.of(first)
                            : "its command");
        }
    }

    private void echo(String text, boolean literal) {
        // Shells disagree on options and backslashes.
        if (!literal || text.matches("(?s)-[neE].*") || text.contains("\\")) {
            notRun.add("an echo with variables, options or a redirection");
        } else if (notRun.isEmpty()) {
            for (String line : text.split("\n", -1)) {
                output.add(new Output(time, line));
            }
        }
    }

    private void sleep(double seconds) {
        double millis = Math.min(time.toMillis() + seconds * 1000, FOREVER.toMillis());
        time = Duration.ofMillis(Math.round(millis));
        ended |= time.equals(FOREVER);
    }

    private void unknown(String what) {
        understood = false;
        notRun.add(
                notRun.size() < NAMED_PROGRAMS || notRun.contains(what) ? what : "other commands");
    }
}
