package io.jarnetes.launcher.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tries our flags and caches on a JVM of another version than the one that they were measured on.
 * With them, {@code jarnetes version} must succeed, and print nothing that it doesn't print without
 * them. A mere warning fails the trial, because it would end up in the output of etcdctl.
 *
 * <p>A success is recorded in a file beside the jar. It begins with {@link Caches#jvmLines}, and
 * each further line is {@code LIST=FLAGS}. The launchers and the library for Java tests take such a
 * JVM's flags from that file, so it never gets a flag that wasn't tried on it.
 */
final class Trial {

    /** The JVM doesn't work with our flags, or with a cache. The programs still run without. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        private RefusedException(String message) {
            super(message);
        }
    }

    private static final String WITH_CACHE = "with_cache";

    private final JvmFlags flags = new JvmFlags();
    private final Caches caches;

    /** {@code launch.sh} reads only as far as it must, so the lists for etcdctl come first. */
    private final Map<String, List<String>> lists = new LinkedHashMap<>();

    /** What {@code jarnetes version} prints without our flags; null until it has run. */
    private @Nullable List<String> usualOutput;

    Trial(Caches caches) throws IOException {
        this.caches = caches;
        List<String> names = new ArrayList<>(List.of(WITH_CACHE));
        flags.rules().forEach(rule -> names.add(rule.list()));
        names.add("testing");
        names.forEach(name -> lists.put(name, flags.forTrial(name)));
    }

    /** Whether the JVM needs a trial, and hasn't passed one with the flags of this jar. */
    boolean isDue() throws IOException {
        return isNeeded()
                && !(Files.isReadable(file())
                        && Files.readString(file(), ISO_8859_1).equals(text()));
    }

    private boolean isNeeded() {
        return caches.jvm().tuning() == Jvm.Tuning.AFTER_TRIAL;
    }

    private Path file() {
        return caches.ofJvm(".flags");
    }

    private String text() throws IOException {
        StringBuilder text = new StringBuilder(caches.jvmLines());
        lists.forEach((name, words) -> text.append(name + "=" + String.join(" ", words) + "\n"));
        return text.toString();
    }

    /** Tries every list of flags, and records the success. */
    void tryFlags(Jobs jobs) throws IOException, InterruptedException {
        // An existing record and its caches were made with another JVM, or with other flags.
        Files.deleteIfExists(file());
        for (String cache : Recipes.ALL) {
            Files.deleteIfExists(caches.file(cache));
        }
        for (Map.Entry<String, List<String>> list : lists.entrySet()) {
            // The flags for a cache only ever follow those of a command.
            List<String> options =
                    list.getKey().equals(WITH_CACHE) ? withCache("cli") : list.getValue();
            expect(jobs, options, "the flags of `" + list.getKey() + "`", "untuned");
        }
        Scripts.replace(file(), text().getBytes(ISO_8859_1), false);
    }

    /** Checks that the JVM really uses a cache that it has just written, if it needs a trial. */
    void tryCache(Jobs jobs, String cache, Path trained) throws IOException, InterruptedException {
        if (isNeeded()) {
            List<String> options = withCache(cache.replace("-tls", ""));
            options.addAll(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + trained));
            String what = "its new cache of `" + cache + "`";
            expect(jobs, options, what, "without it");
        }
    }

    private List<String> withCache(String list) {
        List<String> options = new ArrayList<>(flags.forTrial(list));
        options.addAll(flags.forTrial(WITH_CACHE));
        return options;
    }

    private void expect(Jobs jobs, List<String> options, String what, String instead)
            throws IOException, InterruptedException {
        if (usualOutput == null) {
            usualOutput = version(jobs, List.of());
        }
        String problem;
        try {
            if (isAsUsual(version(jobs, options), usualOutput)) {
                return;
            }
            problem = "prints a warning";
        } catch (Jobs.FailedException e) {
            problem = "fails";
        }
        throw new RefusedException(
                "the Java in %s %s with %s, so the programs run %s"
                        .formatted(caches.jvm().home(), problem, what, instead));
    }

    /** The lines of HotSpot's log may be missing, because the flags for a cache hide them. */
    private static boolean isAsUsual(List<String> lines, List<String> usual) {
        return usual.containsAll(lines)
                && usual.stream().allMatch(line -> line.startsWith("[") || lines.contains(line));
    }

    /** Returns the lines of the output, without the uptime with which HotSpot's log begins them. */
    private List<String> version(Jobs jobs, List<String> options)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of("-jar", caches.jar().toString(), "version"));
        return jobs.output("jarnetes version", arguments)
                .lines()
                .map(line -> line.replaceFirst("^\\[[0-9.,]+s]", ""))
                .toList();
    }
}
