package io.jarnetes.launcher.directory;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code jarnetes.faults} of a data directory, by which {@code status} learns what was done to
 * members on purpose. Each such member has a line: its name, a tab, and its faults in words.
 */
public final class FaultFile {
    private static final String FILE = "jarnetes.faults";

    private FaultFile() {}

    public static void write(Path dir, Map<String, String> faults) throws IOException {
        StringBuilder text = new StringBuilder();
        faults.forEach((name, words) -> text.append(name + "\t" + words + "\n"));
        PrivateFile.write(dir.resolve(FILE), text.toString());
    }

    public static Map<String, String> read(Path dir) {
        Map<String, String> faults = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(dir.resolve(FILE))) {
                String[] fields = line.split("\t", 2);
                faults.put(fields[0], fields[fields.length - 1]);
            }
            return faults;
        } catch (NoSuchFileException e) {
            return faults;
        } catch (IOException e) {
            throw new UserException(dir.resolve(FILE) + " can't be read: " + Sentence.of(e), e);
        }
    }

    static void delete(Path dir) throws IOException {
        Files.deleteIfExists(dir.resolve(FILE));
    }
}
