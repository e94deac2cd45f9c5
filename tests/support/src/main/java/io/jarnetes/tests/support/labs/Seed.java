package io.jarnetes.tests.support.labs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands of a text that teaches etcd, with their expected output.
 *
 * <p>{@code $ 9 etcdctl get foo} is the text's ninth command, and the lines below it are its
 * complete output. In the output, {@code ...} stands for any lines, {@code <>} for any words,
 * {@code <n>} for a number, {@code <id>} for the ID of a member or lease, which etcdctl may pad
 * with spaces, and {@code <t>} for a time. {@code = 1} is an exit status other than 0. Further
 * marks:
 *
 * <ul>
 *   <li>{@code ?} instead of {@code $}: the command is repeated until it prints the expected
 *       output;
 *   <li>{@code &}: the command runs in the background until {@code ! 9}, which is followed by its
 *       complete output;
 *   <li>{@code -} instead of a number: the text leaves this command to its readers;
 *   <li>{@code x 3-10 network: cfssl}: these commands aren't run, with the reason.
 * </ul>
 */
public record Seed(List<Step> steps, List<Left> left) {

    private static final Pattern STEP = Pattern.compile("([$?&!]) ([0-9]+|-)(?: (.*))?");
    private static final Pattern LEFT = Pattern.compile("x ([0-9]+)(?:-([0-9]+))? (\\w+): (.*)");

    /**
     * A command.
     *
     * @param number {@code -} if the text doesn't contain it
     */
    record Step(char kind, String number, String command, List<String> printed, int status) {

        boolean fits(String output) {
            StringBuilder pattern = new StringBuilder();
            for (String line : printed) {
                pattern.append(line.equals("...") ? "(?:.*\n)*?" : regex(line) + "\n");
            }
            return Pattern.matches(pattern.toString(), output);
        }

        private static String regex(String line) {
            return Pattern.quote(line)
                    .replace("<>", "\\E.*\\Q")
                    .replace("<n>", "\\E[0-9]+\\Q")
                    .replace("<id>", "\\E *[0-9a-f]{8,16}\\Q")
                    .replace("<t>", "\\E[0-9.]+[mµn]?s\\Q");
        }
    }

    /** Commands that aren't run. */
    public record Left(int first, int last, String reason) {}

    public static Seed read(Path file) throws IOException {
        List<Step> steps = new ArrayList<>();
        List<Left> left = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            Matcher step = STEP.matcher(line);
            Matcher unplayed = LEFT.matcher(line);
            if (step.matches()) {
                String command = step.group(3) == null ? "" : step.group(3);
                char kind = step.group(1).charAt(0);
                steps.add(new Step(kind, step.group(2), command, List.of(), 0));
            } else if (unplayed.matches()) {
                int first = Integer.parseInt(unplayed.group(1));
                String last = unplayed.group(2);
                int end = last == null ? first : Integer.parseInt(last);
                left.add(new Left(first, end, unplayed.group(3)));
            } else if (!line.startsWith("#")) {
                steps.add(with(steps.removeLast(), line));
            }
        }
        return new Seed(List.copyOf(steps), List.copyOf(left));
    }

    private static Step with(Step step, String line) {
        if (line.matches("= [0-9]+")) {
            int status = Integer.parseInt(line.substring(2));
            return new Step(step.kind, step.number, step.command, step.printed, status);
        }
        List<String> printed = new ArrayList<>(step.printed);
        printed.add(line);
        return new Step(step.kind, step.number, step.command, List.copyOf(printed), step.status);
    }

    /** The numbers of the text's commands that are run, in order. */
    public List<Integer> played() {
        return steps.stream()
                .filter(step -> step.kind != '!' && !step.number.equals("-"))
                .map(step -> Integer.valueOf(step.number))
                .sorted()
                .toList();
    }
}
