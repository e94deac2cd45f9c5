package io.jarnetes.tests.kubernetes.repair;

import io.jarnetes.tests.support.Cases;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Runs several cases at once, because they spend most of their time waiting. */
final class SideBySide {

    private static final int THREADS = Integer.getInteger("clusters", 3);

    private SideBySide() {}

    static Stream<Named<Future<?>>> start(Stream<Named<Callable<?>>> cases) {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        List<Named<Future<?>>> started = new ArrayList<>();
        for (Named<Callable<?>> each : Cases.of(cases).toList()) {
            started.add(Named.of(each.getName(), threads.submit(each.getPayload())));
        }
        return started.stream().onClose(threads::close);
    }
}
