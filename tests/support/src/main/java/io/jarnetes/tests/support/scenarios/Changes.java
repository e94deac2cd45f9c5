package io.jarnetes.tests.support.scenarios;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How the checkout differs from an earlier commit. Paths begin at its top, and have slashes. */
public final class Changes {

    private final List<String> files;
    private final Path before;
    private final Path now;

    /**
     * @param before has the earlier versions of the changed files, unless they are new
     */
    Changes(List<String> files, Path before, Path now) {
        this.files = files;
        this.before = before;
        this.now = now;
    }

    /** Reads the folder that {@code hack/test} has written. Without one, nothing has changed. */
    static Changes ofThisRun() {
        String folder = System.getProperty("scenarios.changes");
        return folder == null
                ? new Changes(List.of(), Checkout.root(), Checkout.root())
                : new Changes(
                        lines(Path.of(folder, "files")),
                        Path.of(folder, "before"),
                        Checkout.root());
    }

    /** Whether this file has changed, or anything in this folder. */
    public boolean touch(String path) {
        return files.stream().anyMatch(file -> (file + "/").startsWith(path + "/"));
    }

    public boolean touch(Class<?> type) {
        return touchClass(type.getName());
    }

    /** The name may lack its package. */
    boolean touchClass(String name) {
        String source = "/" + name.replace('.', '/') + ".java";
        return files.stream().anyMatch(file -> file.endsWith(source));
    }

    /**
     * The names of the new and changed sections of a file that defines many cases. Empty lines and
     * lines that begin with {@code #} don't count.
     *
     * @param heading matches the first line of a section; its first group is the name
     */
    public Set<String> sections(String file, String heading) {
        if (!touch(file)) {
            return Set.of();
        }
        Map<String, String> earlier = split(before.resolve(file), heading);
        return split(now.resolve(file), heading).entrySet().stream()
                .filter(section -> !section.getValue().equals(earlier.get(section.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Whether the commands call a changed function of a shell script, directly or not. */
    public boolean touchFunctions(String script, String commands) {
        String heading = "(\\w+)\\(\\) .*";
        Set<String> changed = sections(script, heading);
        return !changed.isEmpty() && calls(commands, changed, split(now.resolve(script), heading));
    }

    private static boolean calls(String text, Set<String> wanted, Map<String, String> unvisited) {
        for (String word : text.split("\\W+", -1)) {
            String body = unvisited.remove(word);
            if (body != null && (wanted.contains(word) || calls(body, wanted, unvisited))) {
                return true;
            }
        }
        return false;
    }

    private static Map<String, String> split(Path file, String heading) {
        Map<String, String> sections = new HashMap<>();
        Matcher matcher = Pattern.compile(heading).matcher("");
        String name = null;
        for (String line : Files.exists(file) ? lines(file) : List.<String>of()) {
            if (matcher.reset(line).matches()) {
                name = matcher.group(1);
            }
            if (name != null && !line.isBlank() && !line.startsWith("#")) {
                sections.merge(name, line + "\n", String::concat);
            }
        }
        return sections;
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
