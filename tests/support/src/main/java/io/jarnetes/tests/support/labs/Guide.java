package io.jarnetes.tests.support.labs;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The README or a guide. Its {@code console} blocks are those of a {@link Lesson}, except that
 * {@code ...} in an output stands for any number of lines.
 */
public record Guide(Path file) {

    public static final Guide README = new Guide(Checkout.path("README.md"));
    public static final Guide RUNNING = new Guide(Checkout.path("docs/guide/running.md"));
    public static final Guide WRITING_CHALLENGES =
            new Guide(Checkout.path("docs/guide/writing-challenges.md"));
    public static final Guide INSTALL = new Guide(Checkout.path("docs/guide/install.md"));
    public static final Guide STATIC_PODS = new Guide(Checkout.path("docs/guide/static-pods.md"));
    public static final Guide MEMBERS = new Guide(Checkout.path("docs/guide/members.md"));
    public static final Guide CHALLENGES = new Guide(Checkout.path("docs/guide/challenges.md"));
    public static final Guide COURSES = new Guide(Checkout.path("docs/guide/courses.md"));
    public static final Guide EMBEDDING = new Guide(Checkout.path("docs/guide/embedding.md"));
    public static final Guide FAULTS = new Guide(Checkout.path("docs/guide/faults.md"));
    public static final Guide BACKUPS = new Guide(Checkout.path("docs/guide/backups.md"));
    public static final Guide TROUBLESHOOTING =
            new Guide(Checkout.path("docs/guide/troubleshooting.md"));

    private static final String GAP = "...";

    /** The commands between a heading of the second level and the next one. */
    public List<String> commands(String heading) throws IOException {
        List<String> lines = Files.readAllLines(file);
        assertThat(lines).contains("## " + heading);
        int from = lines.indexOf("## " + heading) + 1;
        long length = lines.stream().skip(from).takeWhile(line -> !line.startsWith("## ")).count();
        return Lesson.read(file).steps().stream()
                .filter(step -> step.at() >= from && step.at() < from + length)
                .map(Lesson.Step::command)
                .toList();
    }

    /** Fails unless the page has this command with this output. */
    public void assertShows(String command, String printed) throws IOException {
        assertThat(Lesson.read(file).steps())
                .filteredOn(step -> step.command().equals(command))
                .as("%s must show:\n$ %s\n%s", file, command, printed)
                .anyMatch(step -> fits(step.output(), printed.lines().toList()));
    }

    /** Whether two outputs differ only in gaps, and in the parts that differ between runs. */
    public static boolean fits(List<String> shown, List<String> printed) {
        return matches(Varying.plain(shown), Varying.plain(printed));
    }

    private static boolean matches(List<String> shown, List<String> printed) {
        if (shown.isEmpty()) {
            return printed.isEmpty();
        }
        List<String> rest = shown.subList(1, shown.size());
        if (shown.getFirst().equals(GAP)) {
            return IntStream.rangeClosed(0, printed.size())
                    .anyMatch(skipped -> matches(rest, printed.subList(skipped, printed.size())));
        }
        return !printed.isEmpty()
                && shown.getFirst().equals(printed.getFirst())
                && matches(rest, printed.subList(1, printed.size()));
    }
}
