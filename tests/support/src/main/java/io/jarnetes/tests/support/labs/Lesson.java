package io.jarnetes.tests.support.labs;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/**
 * A page of {@code docs/labs}, or a {@link Guide}: text and {@code console} blocks. In these, a
 * command follows {@code $ }, its further lines follow {@code > } or a backslash, and its output
 * comes after it.
 */
public final class Lesson {

    public static final Path ENGLISH = Checkout.path("docs/labs");
    public static final Path CHINESE = ENGLISH.resolve("zh-TW");

    private static final String BEGIN = "```console";

    /**
     * Marks blocks that are only for Docker Compose. Their commands and output are tested only
     * there.
     */
    private static final String BEGIN_DOCKER = "```console docker";

    private static final String SHELL = "```sh";
    private static final String END = "```";
    private static final String PROMPT = "$ ";
    private static final String MORE = "> ";

    private final Path file;
    private final List<String> lines;

    /**
     * A command and the lines that it prints.
     *
     * @param at the index of its first line on the page
     * @param length of the command, in lines
     */
    public record Step(int at, int length, String command, List<String> output) {}

    private Lesson(Path file, List<String> lines) {
        this.file = file;
        this.lines = lines;
    }

    public static Lesson read(Path file) throws IOException {
        return new Lesson(file, Files.readAllLines(file));
    }

    /** The pages of a folder, in order. */
    static List<Path> pages(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().matches("\\d\\d-.*\\.md"))
                    .sorted()
                    .toList();
        }
    }

    /** The pages that need no worker. */
    public static Stream<Named<Path>> withoutWorkers() throws IOException {
        return pages(ENGLISH).stream().filter(page -> !needsWorkers(page)).map(Lesson::named);
    }

    /** The pages that run real Pods. */
    public static Stream<Named<Path>> withWorkers() throws IOException {
        return pages(ENGLISH).stream().filter(Lesson::needsWorkers).map(Lesson::named);
    }

    private static Named<Path> named(Path page) {
        String name = page.getFileName().toString().replace(".md", "");
        return Named.of(name, page);
    }

    private static boolean needsWorkers(Path page) {
        try {
            return Files.readString(page).contains("This lesson needs Docker Compose.");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String name() {
        return file.getFileName().toString().replace(".md", "");
    }

    /** The name of the first lab that the page starts. */
    public String lab() {
        String cd = "cd compose/";
        return lines.stream()
                .filter(line -> line.startsWith(cd))
                .findFirst()
                .orElseThrow()
                .substring(cd.length());
    }

    /**
     * Describes each command whose output differs by more than what varies between runs. It is
     * empty if there is none. The other commands are left out, because a run's summary cuts long
     * messages.
     */
    public static String differences(
            List<Step> steps, List<List<String>> shown, List<List<String>> printed) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < steps.size(); i++) {
            if (!Varying.plain(shown.get(i)).equals(Varying.plain(printed.get(i)))) {
                text.append(
                        "$ %s\nprinted:\n%s\nbut the page shows:\n%s\n"
                                .formatted(
                                        steps.get(i).command(),
                                        String.join("\n", printed.get(i)),
                                        String.join("\n", shown.get(i))));
            }
        }
        return text.toString();
    }

    /**
     * The steps for Docker Compose: the {@code sh} blocks, and all {@code console} blocks but those
     * that the page introduces with "Without Docker".
     */
    public List<Step> stepsWithContainers() {
        List<Step> steps = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).equals(SHELL)) {
                int end = i + 1 + lines.subList(i + 1, lines.size()).indexOf(END);
                // The page doesn't show Docker's own progress messages.
                String command =
                        "{\n%s\n} >/dev/null 2>&1"
                                .formatted(String.join("\n", lines.subList(i + 1, end)));
                steps.add(new Step(i + 1, end - i - 1, command, List.of()));
            } else if (lines.get(i).startsWith("Without Docker")) {
                steps.addAll(steps(from, i, true));
                from = i + lines.subList(i, lines.size()).indexOf(END) + 1;
            }
        }
        steps.addAll(steps(from, lines.size(), true));
        steps.sort(Comparator.comparingInt(Step::at));
        return steps;
    }

    /** The commands of all {@code console} blocks, except those that need Docker. */
    public List<Step> steps() {
        return steps(0, lines.size(), false);
    }

    private List<Step> steps(int from, int to, boolean docker) {
        List<Step> steps = new ArrayList<>();
        boolean inside = false;
        for (int i = from; i < to; i++) {
            String line = lines.get(i);
            if (line.equals(inside ? END : BEGIN)
                    || docker && !inside && line.equals(BEGIN_DOCKER)) {
                inside = !inside;
            } else if (inside && line.startsWith(PROMPT)) {
                StringBuilder command = new StringBuilder(line.substring(PROMPT.length()));
                int next = i + 1;
                while (lines.get(next).startsWith(MORE) || lines.get(next - 1).endsWith("\\")) {
                    command.append('\n').append(lines.get(next).replaceFirst("^" + MORE, ""));
                    next++;
                }
                steps.add(new Step(i, next - i, command.toString(), new ArrayList<>()));
                i = next - 1;
            } else if (inside) {
                steps.getLast().output().add(line);
            }
        }
        return steps;
    }

    /** The contents of all blocks, which are the same in all languages. */
    List<String> blocks() {
        List<String> blocks = new ArrayList<>();
        boolean inside = false;
        for (String line : lines) {
            inside |= line.startsWith(BEGIN);
            if (inside) {
                blocks.add(line);
            }
            inside &= !line.equals(END);
        }
        return blocks;
    }

    /** Replaces the outputs on the page. */
    public void rewrite(List<List<String>> outputs) throws IOException {
        List<String> written = new ArrayList<>();
        int copied = 0;
        List<Step> steps = steps();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            int end = step.at() + step.length();
            written.addAll(lines.subList(copied, end));
            written.addAll(outputs.get(i));
            copied = end + step.output().size();
        }
        written.addAll(lines.subList(copied, lines.size()));
        Files.write(file, written);
    }
}
