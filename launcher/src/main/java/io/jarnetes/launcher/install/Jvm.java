package io.jarnetes.launcher.install;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the file {@code release} says about a JVM. {@code launch.sh}, the batch files of {@link
 * Scripts} and the library for Java tests read that file in the same way.
 *
 * @param feature the first number of the version
 * @param identity the vendor, the version and the build, which change with an update in place
 */
record Jvm(Path home, Tuning tuning, String feature, String identity) {

    /** When a JVM gets our flags and caches. */
    enum Tuning {
        /** The flags were measured on this version. */
        ALWAYS,
        AFTER_TRIAL,
        /** It isn't HotSpot, or doesn't say what it is. */
        NEVER
    }

    static Jvm at(Path home) throws IOException {
        JvmFlags flags = new JvmFlags();
        Path file = home.resolve("release");
        String release =
                Files.isReadable(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        String version = value(release, "JAVA_VERSION");
        String feature = version.replaceFirst("\\D.*", "");
        Tuning tuning;
        if (feature.isEmpty() || flags.get("foreign").stream().anyMatch(release::contains)) {
            tuning = Tuning.NEVER;
        } else {
            tuning = feature.equals(flags.line("version")) ? Tuning.ALWAYS : Tuning.AFTER_TRIAL;
        }
        String vendor = value(release, "IMPLEMENTOR");
        String build = value(release, "JAVA_RUNTIME_VERSION");
        return new Jvm(home, tuning, feature, String.join("/", vendor, version, build));
    }

    private static String value(String release, String key) {
        Matcher line = Pattern.compile("(?m)^" + key + "=\"(.*)\"").matcher(release);
        return line.find() ? line.group(1) : "";
    }

    String program() {
        return home.resolve("bin/java").toString();
    }
}
