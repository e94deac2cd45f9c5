package io.jarnetes.benchmarks.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What survives a full collection in a JVM.
 *
 * @param objects how many there are of each class
 */
public record HeapHistogram(Map<String, Long> objects, double mib) {

    public static HeapHistogram of(long pid) throws IOException, InterruptedException {
        return parse(text(pid));
    }

    /** Also keeps the JVM's own table in a file. */
    public static HeapHistogram of(long pid, Path file) throws IOException, InterruptedException {
        String text = text(pid);
        Files.writeString(file, text);
        return parse(text);
    }

    private static String text(long pid) throws IOException, InterruptedException {
        String jcmd = Path.of(Programs.JAVA).resolveSibling("jcmd").toString();
        return Processes.output(List.of(jcmd, String.valueOf(pid), "GC.class_histogram"));
    }

    /** A class's line has its rank, objects, bytes and name. */
    static HeapHistogram parse(String text) {
        Map<String, Long> objects = new HashMap<>();
        long bytes = 0;
        for (String line : text.lines().toList()) {
            String[] cells = line.strip().split(" +", -1);
            if (cells.length >= 4 && cells[0].endsWith(":")) {
                objects.merge(cells[3], Long.parseLong(cells[1]), Long::sum);
                bytes += Long.parseLong(cells[2]);
            }
        }
        return new HeapHistogram(objects, (double) bytes / (1 << 20));
    }

    /**
     * A line for each class that has gained at least this many objects, the greatest gain first.
     */
    public List<String> gainsSince(HeapHistogram earlier, long least) {
        Map<String, Long> gains = new HashMap<>(objects);
        earlier.objects.forEach((name, count) -> gains.merge(name, -count, Long::sum));
        return gains.entrySet().stream()
                .filter(gain -> gain.getValue() >= least)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(gain -> "+" + gain.getValue() + " " + gain.getKey())
                .toList();
    }
}
