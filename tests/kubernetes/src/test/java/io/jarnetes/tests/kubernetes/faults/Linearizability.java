package io.jarnetes.tests.kubernetes.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.faults.Operation.Kind;
import io.jarnetes.tests.kubernetes.faults.Operation.Result;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Has Porcupine check a history against the model of etcd in {@code tests/tools/porcupine}.
 *
 * <p>That model knows no other writers, so the history's changes are numbered anew, from revision 2
 * on. It also wants the store's revision in each response, which the API doesn't give for a GET or
 * a refused write. These get the earliest revision that explains them and isn't older than an
 * operation that ended before their call. That choice fits whenever any does, and it can't hide a
 * bug, because Porcupine checks it.
 */
final class Linearizability {
    /** For a response that no revision explains. The model refuses it. */
    private static final int NONE = -1;

    record Entry(String key, String value, long create, long mod, long version) {}

    record Request(Kind kind, String key, String value, long expected) {}

    record Response(int revision, boolean changed, List<Entry> found) {}

    record Step(String member, long call, long end, Request request, @Nullable Response response) {}

    record History(List<Step> operations, List<Entry> events) {}

    private final List<Entry> events = new ArrayList<>();

    /** The store at each of the model's revisions, which begin with 1. */
    private final List<Map<String, Entry>> states = new ArrayList<>(List.of(Map.of(), Map.of()));

    /** The model's revisions by etcd's. */
    private final TreeMap<Long, Integer> revisions = new TreeMap<>(Map.of(0L, 1));

    /** The model's revision at which each UID was deleted. */
    private final Map<String, Integer> deletions = new HashMap<>();

    private Linearizability(List<Change> changes) {
        for (Change change : changes) {
            int revision = states.size();
            Map<String, Entry> state = new TreeMap<>(states.getLast());
            Entry old = state.remove(change.name());
            Entry event = new Entry(change.name(), "", 0, revision, 0);
            if (change.deletes()) {
                deletions.put(change.uid(), revision);
            } else {
                long create = old == null ? revision : old.create;
                long version = old == null ? 1 : old.version + 1;
                event = new Entry(change.name(), change.value(), create, revision, version);
                state.put(change.name(), event);
            }
            events.add(event);
            states.add(state);
            revisions.put(change.revision(), revision);
        }
    }

    /**
     * @param changes all that etcd has stored of the history
     * @param file gets Porcupine's input
     */
    static void verify(List<Operation> operations, List<Change> changes, Path file)
            throws IOException {
        JsonMapper.shared().writeValue(file, new Linearizability(changes).history(operations));
        String program = UpstreamPrograms.path("porcupine/usr/bin/porcupine").toString();
        ProcessBuilder checker = new ProcessBuilder(program).redirectErrorStream(true);
        byte[] output =
                checker.redirectInput(file.toFile()).start().getInputStream().readAllBytes();
        String verdict = new String(output, UTF_8);
        if (!verdict.equals("linearizable\n")) {
            throw new AssertionError(verdict);
        }
    }

    private History history(List<Operation> operations) {
        List<Step> steps = new ArrayList<>();
        PriorityQueue<Step> open = new PriorityQueue<>(Comparator.comparingLong(Step::end));
        int oldest = 1;
        for (Operation op :
                operations.stream().sorted(Comparator.comparingLong(Operation::call)).toList()) {
            while (!open.isEmpty() && open.element().end < op.call()) {
                if (open.remove().response instanceof Response ended) {
                    oldest = Math.max(oldest, ended.revision);
                }
            }
            long expected = op.expected() == 0 ? 0 : exactly(op.expected());
            Request request = new Request(op.kind(), op.name(), op.value(), expected);
            Response response = op.answered() ? response(op, expected, oldest) : null;
            steps.add(new Step(op.client(), op.call(), op.end(), request, response));
            open.add(steps.getLast());
        }
        return new History(steps, events);
    }

    private Response response(Operation op, long expected, int oldest) {
        if (op.result() == Result.NOT_FOUND) {
            return earliest(op, oldest, List::isEmpty);
        }
        if (op.result() == Result.CONFLICT) {
            return earliest(
                    op, oldest, found -> found.stream().anyMatch(each -> each.mod != expected));
        }
        return switch (op.kind()) {
            case GET -> earliest(op, oldest, List.of(entry(Change.of(op.body())))::equals);
            case LIST -> {
                var at = Objects.requireNonNull(revisions.floorEntry(Change.revisionOf(op.body())));
                List<Entry> found = Trees.all(op.body().path("items"), o -> entry(Change.of(o)));
                yield new Response(at.getValue(), false, found);
            }
            case SWAP -> new Response(exactly(Change.revisionOf(op.body())), true, List.of());
            case DELETE ->
                    new Response(deletions.getOrDefault(op.deletedUid(), NONE), true, List.of());
        };
    }

    private Response earliest(Operation op, int oldest, Predicate<List<Entry>> explains) {
        for (int revision = oldest; revision < states.size(); revision++) {
            Entry entry = states.get(revision).get(op.name());
            List<Entry> found = entry == null ? List.of() : List.of(entry);
            if (explains.test(found)) {
                return new Response(revision, false, found);
            }
        }
        return new Response(NONE, false, List.of());
    }

    private int exactly(long etcdRevision) {
        return revisions.getOrDefault(etcdRevision, NONE);
    }

    /** The API shows neither the revision of an object's creation nor its number of changes. */
    private Entry entry(Change read) {
        int mod = exactly(read.revision());
        Entry stored = mod < 2 ? new Entry("", "", 0, 0, 0) : events.get(mod - 2);
        return new Entry(read.name(), read.value(), stored.create, mod, stored.version);
    }
}
