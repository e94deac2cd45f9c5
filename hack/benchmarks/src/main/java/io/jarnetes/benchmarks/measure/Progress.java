package io.jarnetes.benchmarks.measure;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;

/** Reports progress on standard error, since a whole area takes minutes. */
public final class Progress {
    private Progress() {}

    public static void fail(String what, Throwable why) {
        say(what + " has failed");
        why.printStackTrace();
    }

    public static void say(String what) {
        long millis = ManagementFactory.getRuntimeMXBean().getUptime();
        System.err.println(TimeUnit.MILLISECONDS.toSeconds(millis) + " s: " + what);
    }
}
