package io.jarnetes.launcher.install;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.os.Platform;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * One JVM's start-up caches beside a jar.
 *
 * <p>A cache holds the classes of the jar with which it was trained. Some JVMs don't check whether
 * that is still the same jar, and dates can't tell: copies keep, round or reset them. So a jar ends
 * with a digest of its contents, and each cache ends with a mark: the JVM's build, {@code date=}
 * with the jar's date as twelve digits of seconds, and the jar's last 128 bytes. Those include the
 * zip format's end record, which changes if a tool edits the jar and keeps the digest. {@code
 * launch.sh} and the library for Java tests read the mark from {@code date=} on.
 */
record Caches(Path jar, Jvm jvm) {

    private static final int DATE_DIGITS = 12;
    private static final int END_BYTES = 128;

    Path file(String cache) {
        return ofJvm(ending(cache));
    }

    static String ending(String cache) {
        return cache.equals("up") ? ".aot" : "-" + cache + ".aot";
    }

    /**
     * A file beside the jar for this version of Java, such as {@code jarnetes-jdk27.aot}. If all
     * versions shared their files, every switch between two JDKs would start a training.
     */
    Path ofJvm(String ending) {
        return beside(jvm.tuning() == Jvm.Tuning.ALWAYS ? ending : "-jdk" + jvm.feature() + ending);
    }

    /** A file whose name is that of the jar, with another ending. */
    Path beside(String ending) {
        return Path.of(jar.toString().replaceFirst("\\.jar$", "") + ending);
    }

    /**
     * The lines that name the JVM in the record of a trial or a failure, with one character for
     * each byte. {@code jvm=} gives its identity. {@code home=} gives its folder, because a wrapper
     * script has the same identity as the JVM that it starts. A JVM inside a package gets no {@code
     * home=}, so that the package can be moved.
     */
    String jvmLines() throws IOException {
        Path home = jvm.home().toRealPath();
        String lines = "jvm=" + jvm.identity() + "\n";
        return home.equals(jar.toRealPath().resolveSibling("java"))
                ? lines
                : lines + "home=" + new String(home.toString().getBytes(UTF_8), ISO_8859_1) + "\n";
    }

    /** The mark for this JVM and for the jar as it is now. */
    String mark() throws IOException {
        return mark(jar.toFile().lastModified() / 1000);
    }

    private String mark(long seconds) throws IOException {
        return String.format(
                Locale.ROOT,
                "%s %d date=%012d%s",
                System.getProperty("java.vm.version"),
                Files.size(Path.of(System.getProperty("java.home"), "lib", "modules")),
                seconds,
                lastBytes(jar, END_BYTES));
    }

    /**
     * Whether a cache belongs to the jar and to this JVM. Some JVMs refuse a cache if the jar's
     * date has changed, so a copied jar gets its date back.
     */
    boolean isCurrent(String cache) {
        try {
            String date = lastBytes(file(cache), DATE_DIGITS + END_BYTES);
            long seconds = Long.parseLong(date, 0, DATE_DIGITS, 10);
            String mark = mark(seconds);
            boolean current = mark.equals(lastBytes(file(cache), mark.length()));
            if (current && !mark.equals(mark())) {
                // If the jar belongs to somebody else, the JVM decides.
                var _ = jar.toFile().setLastModified(seconds * 1000);
            }
            return current;
        } catch (IOException | NumberFormatException e) {
            return false;
        }
    }

    /**
     * Makes a file that the JVM has written one of the caches.
     *
     * @param mark from before the training
     */
    void keep(String cache, Path trained, String mark) throws IOException {
        if (!mark.equals(mark())) {
            throw new IOException(jar + " was replaced during the training");
        }
        // The JVM's files are read-only.
        if (!trained.toFile().setWritable(true)) {
            throw new IOException("the JVM has written no cache");
        }
        try (RandomAccessFile out = new RandomAccessFile(trained.toFile(), "rw")) {
            out.seek(out.length());
            out.writeBytes(mark);
            // A laptop that loses power must not be left with half a cache.
            out.getFD().sync();
        }
        Platform.current().rename(trained, file(cache));
    }

    static String lastBytes(Path file, int count) throws IOException {
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[count];
            in.seek(in.length() - count);
            in.readFully(bytes);
            return new String(bytes, ISO_8859_1);
        }
    }
}
