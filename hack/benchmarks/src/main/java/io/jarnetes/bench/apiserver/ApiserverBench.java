package io.jarnetes.bench.apiserver;

import static io.jarnetes.bench.apiserver.ApiObjects.PROTOBUF;
import static io.jarnetes.bench.apiserver.ApiObjects.TABLE;
import static io.jarnetes.bench.apiserver.ApiObjects.bytes;
import static io.jarnetes.bench.apiserver.ApiObjects.collection;
import static io.jarnetes.bench.apiserver.ApiObjects.configMaps;
import static io.jarnetes.bench.apiserver.ApiObjects.customCollection;
import static io.jarnetes.bench.apiserver.ApiObjects.customResources;
import static io.jarnetes.bench.apiserver.ApiObjects.pods;

import io.jarnetes.bench.measure.Figures;
import io.jarnetes.bench.measure.Histogram;
import io.jarnetes.bench.measure.Make;
import io.jarnetes.bench.measure.Progress;
import io.jarnetes.bench.measure.Sample;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * {@code hack/bench apiserver}: measures typical requests of Go's clients and {@code kubectl get},
 * on our API server and, if available, upstream's, which share one etcd.
 */
public final class ApiserverBench {
    /** The number of objects in each listed resource; the property sets fewer for a quick look. */
    private static final int OBJECTS = Integer.getInteger("bench.objects", 10_000);

    private static final int ROUNDS = 3;

    /** A round of requests takes about a second, so a short disturbance can spoil one. */
    private static final int REQUEST_ROUNDS = 5;

    /**
     * The number of creations in a round. Creating the objects for the lists has already warmed up
     * the compilers.
     */
    private static final int CREATIONS = OBJECTS / 5;

    private static final int READS = OBJECTS;
    private static final int LISTS = 5;
    private static final int WATCHERS = 1_000;
    private static final int WATCHED = 50;
    private static final int CHANGES_A_SECOND = 50;
    private static final int CHANGES = 10 * CHANGES_A_SECOND;

    private static final List<String> PARTS = List.of("requests", "lists", "watches");

    private final Figures figures;
    private final Path work;
    private final Path pki;
    private final EventLoopGroup loops;
    private final Make ours;
    private final List<Make> peers;
    private final Make etcd;

    /**
     * @param pki the result of {@code pki init}
     * @param peers none or one
     */
    public ApiserverBench(
            Figures figures,
            Path work,
            Path pki,
            EventLoopGroup loops,
            Make ours,
            List<Make> peers,
            Make etcd) {
        this.figures = figures;
        this.work = work;
        this.pki = pki;
        this.loops = loops;
        this.ours = ours;
        this.peers = List.copyOf(peers);
        this.etcd = etcd;
    }

    /** A server with its objects. */
    private record Side(ApiProcess server, boolean our) {}

    /**
     * @param chosen the parts to run; empty for all
     */
    public void run(List<String> chosen) throws IOException, InterruptedException {
        List<String> parts = chosen.isEmpty() ? PARTS : chosen;
        List<Side> sides = new ArrayList<>();
        try (ApiStore store = ApiStore.start(etcd, work.resolve("etcd"))) {
            sides.add(new Side(store.serve(ours, work.resolve("ours"), pki, loops), true));
            for (Make peer : peers) {
                sides.add(new Side(store.serve(peer, work.resolve("theirs"), pki, loops), false));
            }
            fill(sides);
            for (String part : parts) {
                Progress.say("measuring " + part);
                switch (part) {
                    case "requests" -> requests(sides);
                    case "lists" -> lists(sides);
                    case "watches" -> watches(sides);
                    default ->
                            throw new IllegalArgumentException(
                                    "unknown part " + part + "; the parts are " + PARTS);
                }
            }
        } finally {
            for (Side side : sides) {
                side.server.close();
            }
        }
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
                    clients.run(form, 0, OBJECTS, side.server::cpuMicros);
                }
            }
        }
    }

    private void requests(List<Side> sides) throws IOException, InterruptedException {
        rounds(
                CREATIONS,
                sides,
                new Kind("create.configmap", configMaps("requests")),
                new Kind("create.custom", customResources("requests")),
                new Kind("create.pod", pods("requests")));
        rounds(
                READS,
                sides,
                new Kind("get.configmap", get(collection("lists", "configmaps/settings-"))),
                new Kind("get.custom", get(customCollection("lists") + "/settings-")),
                new Kind("get.pod", get(collection("lists", "pods/web-"))));
        for (String verb : List.of("apiserver.create.", "apiserver.get.")) {
            figures.addQuotient(
                    verb + "custom.cost",
                    "times a ConfigMap's CPU",
                    verb + "custom.cpu",
                    verb + "configmap.cpu");
        }
    }

    /** A kind of request, with the name of its figures. */
    private record Kind(String name, ApiRequests.Form form) {}

    /**
     * Alternates between the kinds in every round. The machine's speed drifts, which would distort
     * their ratios if each kind were measured in one block.
     */
    private void rounds(int count, List<Side> sides, Kind... kinds)
            throws IOException, InterruptedException {
        for (int round = 0; round <= REQUEST_ROUNDS; round++) {
            for (Side side : sides) {
                for (Kind kind : kinds) {
                    round(kind, round, count, side);
                }
            }
        }
    }

    private void round(Kind kind, int round, int count, Side side)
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
    private static ApiRequests.Form get(String path) {
        return new ApiRequests.Form("GET", 200, number -> path + number % OBJECTS, number -> null);
    }

    private void lists(List<Side> sides) throws IOException, InterruptedException {
        for (String resource : List.of("configmaps", "pods")) {
            list(resource, "json", "application/json", sides);
            list(resource, "protobuf", PROTOBUF, sides);
            list(resource, "table", TABLE, sides);
        }
        for (Side side : sides) {
            figures.add("apiserver.rss", "MiB", side.our, side.server.rssMib());
        }
    }

    private void list(String resource, String form, String accept, List<Side> sides)
            throws IOException, InterruptedException {
        String name = "apiserver.list." + resource + "." + form;
        for (int round = 0; round <= ROUNDS; round++) {
            for (Side side : sides) {
                try (ApiConnection connection = side.server.connect()) {
                    double cpu = side.server.cpuMicros();
                    for (int i = 0; i < LISTS; i++) {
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
                        double used = (side.server.cpuMicros() - cpu) / 1e3 / LISTS;
                        figures.add(name + ".cpu", "ms", side.our, used);
                    }
                }
            }
        }
    }

    private void watches(List<Side> sides) throws IOException, InterruptedException {
        String path = collection("watches", "configmaps");
        for (Side side : sides) {
            try (ApiConnection connection = side.server.connect()) {
                for (int i = 0; i < WATCHED; i++) {
                    side.server.create(connection, path, changed(i));
                }
            }
        }
        for (int round = 0; round <= ROUNDS; round++) {
            for (Side side : sides) {
                watch(side, path, round > 0);
            }
        }
    }

    private void watch(Side side, String path, boolean counts)
            throws IOException, InterruptedException {
        try (ApiWatchers watchers =
                        ApiWatchers.start(side.server, path, WATCHERS, WATCHED, CHANGES);
                ApiConnection writer = side.server.connect()) {
            if (side.our && watchers.refusals() > 0) {
                throw new IllegalStateException(
                        "our server refused " + watchers.refusals() + " watches");
            }
            double cpu = side.server.cpuMicros();
            long began = System.nanoTime();
            for (int i = 0; i < CHANGES; i++) {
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
            long all = (long) WATCHERS * CHANGES;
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
