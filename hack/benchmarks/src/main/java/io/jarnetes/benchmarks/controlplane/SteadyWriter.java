package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.measure.Histogram;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Writes one ConfigMap five times a second, one write at a time, to see how long a user waits. */
final class SteadyWriter implements AutoCloseable {
    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
    private static final long PERIOD_NANOS = 200_000_000;

    private final Thread thread;
    private volatile boolean closed;

    static void prepare(PatientClient api) throws IOException, InterruptedException {
        api.require("POST", CONFIG_MAPS, "{\"metadata\": {\"name\": \"steady\"}}");
    }

    /**
     * @param waits may be read once this is closed
     */
    SteadyWriter(PatientClient api, Histogram waits) {
        thread = Thread.startVirtualThread(() -> write(api, waits));
    }

    private void write(PatientClient api, Histogram waits) {
        try {
            do {
                long began = System.nanoTime();
                api.call(
                        "PATCH",
                        CONFIG_MAPS + "/steady",
                        "{\"data\": {\"at\": \"" + began + "\"}}");
                waits.add(System.nanoTime() - began);
                TimeUnit.NANOSECONDS.sleep(began + PERIOD_NANOS - System.nanoTime());
            } while (!closed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the last write, which may be the slowest. */
    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
