package io.jarnetes.base;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** How much slower than usual work goes, because other processes want the processors, too. */
public final class Load {

    /** A container sees the load of the whole host, so the figure can be far too high. */
    private static final double MOST_SLOWDOWN = 20;

    private Load() {}

    /** A time limit for an idle machine, made longer in proportion to the present load. */
    public static Duration stretch(Duration limit) {
        return Duration.ofSeconds(Math.round(limit.toSeconds() * slowdown()));
    }

    /** From 1, for a machine with a processor to spare, up to 20. */
    public static double slowdown() {
        return Math.clamp(
                runnable() / Runtime.getRuntime().availableProcessors(), 1, MOST_SLOWDOWN);
    }

    private static double runnable() {
        try {
            return runnable(Files.readString(Path.of("/proc/loadavg")));
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            // This isn't Linux.
            return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        }
    }

    /** The average takes a minute to show a new load, so the present number counts, too. */
    static double runnable(String loadavg) {
        String[] fields = loadavg.split("[ /]", -1);
        return Math.max(Double.parseDouble(fields[0]), Double.parseDouble(fields[3]));
    }
}
