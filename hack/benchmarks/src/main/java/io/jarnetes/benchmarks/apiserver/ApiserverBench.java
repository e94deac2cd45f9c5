package io.jarnetes.benchmarks.apiserver;

import static io.jarnetes.benchmarks.apiserver.ApiObjects.PROTOBUF;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.TABLE;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.bytes;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.collection;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.configMaps;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.customCollection;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.customResources;
import static io.jarnetes.benchmarks.apiserver.ApiObjects.pods;

import io.jarnetes.benchmarks.measure.Contender;
import io.jarnetes.benchmarks.measure.Histogram;
import io.jarnetes.benchmarks.measure.Programs;
import io.jarnetes.benchmarks.measure.Run;
import io.jarnetes.benchmarks.measure.Sample;
import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Section;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * {@code hack/bench apiserver}: measures typical requests of Go's clients and {@code kubectl get},
 * on our API server and upstream's, which share one etcd.
 */
public final class ApiserverBench {

    private static final int WATCHED = 50;
    private static final int CHANGES_A_SECOND = 50;

    private final Run run;
    private final int objects;
    private final int requestRounds;
    private final int creations;
    private final int reads;
    private final int rounds;
    private final int lists;
    private final int watcherCount;
    private final int changes;

    public ApiserverBench(Run run) {
        this.run = run;
        objects = run.options().number("--objects", run.size(10_000, 10_000, 100));
        // A round of requests takes about a second, so a short disturbance can spoil one.
        requestRounds = run.rounds(5, 3);
        creations = objects / run.size(5, 10, 1);
        reads = objects / run.size(1, 5, 1);
        rounds = run.rounds(3, 1);
        lists = run.size(5, 2, 1);
        watcherCount = run.size(1_000, 1_000, 20);
        changes = run.size(10, 3, 1) * CHANGES_A_SECOND;
    }

    /** A server with its objects. */
    private record Side(ApiProcess server, boolean our) {}

    public void run() throws IOException, InterruptedException {
        Programs programs = run.programs();
        try (ApiStore store = ApiStore.start(programs.theirs("etcd"), run.work().resolve("etcd"));
                ApiProcess ours = serve(store, programs.ours("kube-apiserver"), "ours");
                ApiProcess theirs = serve(store, programs.theirs("kube-apiserver"), "theirs")) {
            List<Side> sides = List.of(new Side(ours, true), new Side(theirs, false));
            // This also warms up the compilers.
            fill(sides);
            String load = "%,d creations or %,d reads by 64 clients".formatted(creations, reads);
            run.measure(
                    Section.REQUESTS,
                    theirs.name(),
                    method(load, requestRounds),
                    figures -> requests(figures, sides));
            load = "%d lists of %,d objects".formatted(lists, objects);
            run.measure(
                    Section.LISTS,
                    theirs.name(),
                    method(load, rounds),
                    figures -> lists(figures, sides));
            load =
                    "%d changes, %d a second, for %,d watchers"
                            .formatted(changes, CHANGES_A_SECOND, watcherCount);
            run.measure(
                    Section.WATCHES,
                    theirs.name(),
                    method(load, rounds),
                    figures -> watches(figures, sides));
        }
    }

    private ApiProcess serve(ApiStore store, Contender contender, String side)
            throws IOException, InterruptedException {
        return store.serve(contender, run.work().resolve(side), run.pki(), run.loops());
    }

    private static String method(String load, int rounds) {
        return """
        Both servers share one member of upstream's etcd, whose CPU time isn't counted.
        A round is %s. Rounds: %d, after one to warm up.
        """
                .formatted(load, rounds);
    }

    private void fill(List<Side> sides) throws IOException, InterruptedException {
        for (Side side : sides) {
            for (String namespace : List.of("lists", "requests", "watches")) {
                ApiObjects.createNamespace(side.server, namespace);
            }
            ApiObjects.define(side.server);
            List<ApiRequests.Form> forms =
                    List.of(configMaps("lists"), pods("lists"), customResources("lists"));
            for (ApiRequests.Form form : forms) {
                try (ApiRequests clients = new ApiRequests(side.server)) {
                    clients.run(form, 0, objects, side.server::cpuMicros);
                }
            }
        }
    }

    private void requests(Figures figures, List<Side> sides)
            throws IOException, InterruptedException {
        rounds(
                figures,
                creations,
                sides,
                new Kind("create.configmap", configMaps("requests")),
                new Kind("create.custom", customResources("requests")),
                new Kind("create.pod", pods("requests")));
        rounds(
                figures,
                reads,
                sides,
                new Kind("get.configmap", get(collection("lists", "configmaps/settings-"))),
                new Kind("get.custom", get(customCollection("lists") + "/settings-")),
                new Kind("get.pod", get(collection("lists", "pods/web-"))));
        for (String verb : List.of("apiserver.create.", "apiserver.get.")) {
            figures.addQuotient(verb + "custom.cost", verb + "custom.cpu", verb + "configmap.cpu");
        }
    }

    /** A kind of request, with the name of its figures. */
    private record Kind(String name, ApiRequests.Form form) {}

    /**
     * Alternates between the kinds in every round. The machine's speed drifts, which would distort
     * their ratios if each kind were measured in one block.
     */
    private void rounds(Figures figures, int count, List<Side> sides, Kind... kinds)
            throws IOException, InterruptedException {
        for (int round = 0; round <= requestRounds; round++) {
            for (Side side : sides) {
                for (Kind kind : kinds) {
                    round(figures, kind, round, count, side);
                }
            }
        }
    }

    private void round(Figures figures, Kind kind, int round, int count, Side side)
            throws IOException, InterruptedException {
        try (ApiRequests clients = new ApiRequests(side.server)) {
            Sample sample =
                    clients.run(kind.form, (long) round * count, count, side.server::cpuMicros);
            if (round > 0) {
                String figure = "apiserver." + kind.name;
                figures.add(figure + ".rate", "/s", side.our, sample.rate());
                figures.add(figure + ".p99", "ms", side.our, sample.p99());
                figures.add(figure + ".cpu", "µs per request", side.our, sample.cpu());
            }
        }
    }

    /**
     * @param path of an object, without the number at its end
     */
    private ApiRequests.Form get(String path) {
        return new ApiRequests.Form("GET", 200, number -> path + number % objects, number -> null);
    }

    private void lists(Figures figures, List<Side> sides) throws IOException, InterruptedException {
        for (String resource : List.of("configmaps", "pods")) {
            list(figures, resource, "json", "application/json", sides);
            list(figures, resource, "protobuf", PROTOBUF, sides);
            list(figures, resource, "table", TABLE, sides);
        }
        for (Side side : sides) {
            figures.add("apiserver.rss", "MiB", side.our, side.server.rssMib());
        }
    }

    private void list(
            Figures figures, String resource, String form, String accept, List<Side> sides)
            throws IOException, InterruptedException {
        String name = "apiserver.list." + resource + "." + form;
        for (int round = 0; round <= rounds; round++) {
            for (Side side : sides) {
                try (ApiConnection connection = side.server.connect()) {
                    double cpu = side.server.cpuMicros();
                    for (int i = 0; i < lists; i++) {
                        long began = System.nanoTime();
                        int status =
                                ApiProcess.get(connection, collection("lists", resource), accept);
                        if (status != 200) {
                            throw new IllegalStateException("a list ended with " + status);
                        }
                        if (round > 0) {
                            double millis = (System.nanoTime() - began) / 1e6;
                            figures.add(name + ".time", "ms", side.our, millis);
                        }
                    }
                    if (round > 0) {
                        double used = (side.server.cpuMicros() - cpu) / 1e3 / lists;
                        figures.add(name + ".cpu", "ms", side.our, used);
                    }
                }
            }
        }
    }

    private void watches(Figures figures, List<Side> sides)
            throws IOException, InterruptedException {
        String path = collection("watches", "configmaps");
        for (Side side : sides) {
            try (ApiConnection connection = side.server.connect()) {
                for (int i = 0; i < WATCHED; i++) {
                    side.server.create(connection, path, changed(i));
                }
            }
        }
        for (int round = 0; round <= rounds; round++) {
            for (Side side : sides) {
                watch(figures, side, path, round > 0);
            }
        }
    }

    private void watch(Figures figures, Side side, String path, boolean counts)
            throws IOException, InterruptedException {
        try (ApiWatchers watchers =
                        ApiWatchers.start(side.server, path, watcherCount, WATCHED, changes);
                ApiConnection writer = side.server.connect()) {
            if (side.our && watchers.refusals() > 0) {
                throw new IllegalStateException(
                        "our server refused " + watchers.refusals() + " watches");
            }
            double cpu = side.server.cpuMicros();
            long began = System.nanoTime();
            for (int i = 0; i < changes; i++) {
                long due = began + i * TimeUnit.SECONDS.toNanos(1) / CHANGES_A_SECOND;
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                int number = i % WATCHED;
                writer.send(
                        "PUT",
                        path + "/watched-" + number,
                        "application/json",
                        changed(number),
                        // Ignore the answer: if a write failed, the watchers would miss its events
                        // below.
                        status -> {});
            }
            long all = (long) watcherCount * changes;
            long events = watchers.await();
            // The events that an ended watch misses would be the late ones, so leaving them out
            // flatters the latency. Only the peer gets that advantage.
            if (side.our && events < all) {
                throw new IllegalStateException(
                        "our server ended watches: of " + all + " events " + events + " came");
            }
            if (counts) {
                Histogram latencies = watchers.latencies();
                figures.add("apiserver.watch.p50", "ms", side.our, latencies.percentile(50));
                figures.add("apiserver.watch.p99", "ms", side.our, latencies.percentile(99));
                double used = (side.server.cpuMicros() - cpu) / events;
                figures.add("apiserver.watch.cpu", "µs per event", side.our, used);
                figures.add("apiserver.watch.delivered", "%", side.our, 100.0 * events / all);
            }
        }
    }

    private static byte[] changed(int number) {
        return bytes(
                "{\"metadata\":{\"name\":\"watched-"
                        + number
                        + "\"},\"data\":{\"time\":\""
                        + ApiWatcher.MARK
                        + String.format(
                                Locale.ROOT, "%0" + ApiWatcher.DIGITS + "d", System.nanoTime())
                        + "\"}}");
    }
}
