package io.jarnetes.tests.kubernetes.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.tests.kubernetes.faults.Installation.Server;
import io.jarnetes.tests.kubernetes.faults.Operation.Kind;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** One history: two clients and a watcher for each API server, and a watcher that moves around. */
final class Load {
    private static final Duration PAUSE = Duration.ofMillis(30);

    /**
     * One client gives up early, and the other outwaits etcd's time-outs, so it gets late answers.
     */
    private static final List<Duration> LIMITS =
            List.of(Duration.ofSeconds(2), Duration.ofSeconds(20));

    /** This many writes through each API server count as progress. */
    private static final int WRITES = 3;

    private final Installation cluster;
    private final Keys keys;
    private final long began = System.nanoTime();
    private final long firstRevision;
    private final List<Client> clients = new ArrayList<>();
    private final List<Loop> loops = new ArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();

    Load(Installation cluster, long seed) {
        this.cluster = cluster;
        Random random = new Random(seed);
        keys = new Keys("h" + Long.toHexString(seed));
        List<ApiClient> all = cluster.servers().stream().map(Server::client).toList();
        String path = keys.all();
        firstRevision =
                Change.revisionOf(
                        Eventually.value("the first list", () -> all.getFirst().get(path)));
        watchers.add(new Watcher("of all servers", all, keys, firstRevision));
        for (Server server : cluster.servers()) {
            String of = "of " + server.machine();
            watchers.add(new Watcher(of, List.of(server.client()), keys, firstRevision));
            for (Duration limit : LIMITS) {
                String id = server.machine() + "-" + limit.toSeconds() + "s";
                ApiClient api = server.client().withTimeout(limit);
                Client client = new Client(id, api, keys, random.nextLong());
                clients.add(client);
                loops.add(new Loop(PAUSE, client::sendAny));
            }
        }
    }

    /** Waits until each API server has made new changes, and all watchers have got that far. */
    void awaitProgress() {
        long since = System.nanoTime();
        for (int i = 0; i < clients.size(); i += LIMITS.size()) {
            List<Client> ofServer = clients.subList(i, i + LIMITS.size());
            Eventually.until(
                    WRITES + " writes by " + ofServer,
                    () -> since(ofServer, since).stream().filter(Load::swapped).count() >= WRITES);
        }
        awaitWatchers();
    }

    /**
     * Waits until the last requests of each client have all been answered, and all watchers have
     * got that far.
     *
     * @return how long after this call the last request that failed was sent
     */
    Duration awaitRun(int length) {
        long since = System.nanoTime();
        for (Client client : clients) {
            Eventually.until(
                    length + " answers in a row for the client " + client,
                    () ->
                            client.since(since).reversed().stream()
                                            .takeWhile(Operation::answered)
                                            .count()
                                    >= length);
        }
        awaitWatchers();
        return Duration.ofNanos(
                since(clients, since).stream()
                        .filter(op -> !op.answered())
                        .mapToLong(op -> op.call() - since)
                        .max()
                        .orElse(0));
    }

    private void awaitWatchers() {
        long revision = lastWrite();
        for (Watcher watcher : watchers) {
            Eventually.until(
                    "the silent watcher " + watcher + " to reach revision " + revision,
                    () -> watcher.revision() >= revision);
        }
    }

    private long lastWrite() {
        return since(clients, began).stream()
                .filter(Load::swapped)
                .mapToLong(op -> Change.revisionOf(op.body()))
                .max()
                .orElse(firstRevision);
    }

    private static boolean swapped(Operation op) {
        return op.changed() && op.kind() == Kind.SWAP;
    }

    private static List<Operation> since(List<Client> clients, long time) {
        return clients.stream().flatMap(client -> client.since(time).stream()).toList();
    }

    /** Ends the history on a healthy cluster, and checks it. */
    void verify(Tally tally) throws IOException {
        loops.forEach(Loop::stop);
        // An unanswered write that takes effect after this one concerns nobody.
        Eventually.until(
                "the last write",
                () ->
                        clients.getLast()
                                .send(Kind.SWAP, keys.name("" + System.nanoTime()))
                                .changed());
        awaitWatchers();
        watchers.forEach(Watcher::stop);
        List<Change> stored = StoredChanges.read(cluster, keys, firstRevision, lastWrite());
        for (Watcher watcher : watchers) {
            watcher.verify(stored, tally);
            assertThat(watcher.seen()).as("events of the watcher %s", watcher).isPositive();
        }
        List<Operation> operations = since(clients, began);
        Linearizability.verify(operations, stored, cluster.logs().resolve("history.json"));
        operations.forEach(op -> tally.add(op.answered() ? "answers" : "requests that failed", 1));
        long answered = operations.stream().filter(Operation::changed).count();
        tally.add("changes", stored.size());
        tally.add("changes by requests that failed", stored.size() - answered);
    }
}
