package io.jarnetes.cluster.directory;

import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * {@code jarnetes.faults} of a data directory, by which {@code status} learns what was done to
 * members on purpose. Each such member has a line: its name, a tab, and its faults.
 */
public final class FaultFile {
    private static final String FILE = "jarnetes.faults";

    private static final String SEPARATOR = " and ";

    private FaultFile() {}

    /** Every release writes these codes, so they stay even if the messages change. */
    private static String code(Fault fault) {
        return switch (fault) {
            case STOPPED -> "stopped";
            case PAUSED -> "paused";
            case KILLED -> "killed";
            case CUT_OFF -> "cut off";
            case SLOWED -> "slowed by 200 ms";
        };
    }

    public static void write(Path dir, Map<String, Set<Fault>> faults) throws IOException {
        StringBuilder text = new StringBuilder();
        faults.forEach((name, own) -> {
            List<String> codes = own.stream().map(FaultFile::code).toList();
            text.append(name + "\t" + String.join(SEPARATOR, codes) + "\n");
        });
        PrivateFile.write(dir.resolve(FILE), text.toString());
    }

    public static Map<String, Set<Fault>> faults(Path dir) {
        Map<String, Set<Fault>> faults = new TreeMap<>();
        try {
            for (String line : Files.readAllLines(dir.resolve(FILE))) {
                String[] fields = line.split("\t", 2);
                List<String> codes = List.of(fields[fields.length - 1].split(SEPARATOR));
                Set<Fault> own = EnumSet.allOf(Fault.class);
                own.removeIf(fault -> !codes.contains(code(fault)));
                faults.put(fields[0], own);
            }
            return faults;
        } catch (NoSuchFileException e) {
            return faults;
        } catch (IOException e) {
            throw UserException.because(dir.resolve(FILE) + " can't be read", e);
        }
    }

    static void delete(Path dir) throws IOException {
        Files.deleteIfExists(dir.resolve(FILE));
    }
}
