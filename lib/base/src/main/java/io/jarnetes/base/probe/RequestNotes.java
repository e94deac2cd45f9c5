package io.jarnetes.base.probe;

import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The API server's recent refusals and skipped webhooks, for the report on a failed Java test.
 * Everything is found by its time, so that a test needn't announce its start. Thread-safe.
 */
public final class RequestNotes {

    static final int MAX_NOTES = 1_000;
    static final int MAX_WARNINGS = 100;
    private static final int MAX_WRITES = 10_000;
    private static final int MAX_TEXT_CHARS = 1_000;

    /** What happened to a request. */
    public enum Kind {
        DENIED,
        SKIPPED
    }

    /**
     * No part contains a tab or a line break.
     *
     * @param namespace empty for a request at the cluster scope
     * @param request such as {@code get pods web in shop}
     */
    public record Note(Kind kind, String namespace, String user, String request, String text) {
        public Note {
            namespace = oneLine(namespace);
            user = oneLine(user);
            request = oneLine(request);
            text = oneLine(text);
        }
    }

    private final InstantSource clock;
    private final Consumer<String> warnings;
    private final SequencedMap<Note, Instant> notes = new LinkedHashMap<>();
    private final NavigableMap<Instant, Long> writes = new TreeMap<>();
    private final Set<String> warned = new HashSet<>();

    /**
     * @param clock the machine's, not the cluster's, which tests move
     * @param warnings gets each warning as one line, on the thread of its request
     */
    public RequestNotes(InstantSource clock, Consumer<String> warnings) {
        this.clock = clock;
        this.warnings = warnings;
    }

    /** A repeated note only gets a new time, so that a client's retries don't displace others. */
    public synchronized void add(Note note) {
        notes.putLast(note, clock.instant());
        if (notes.size() > MAX_NOTES) {
            notes.pollFirstEntry();
        }
    }

    /** Passes on the first warning about each topic. */
    public void warn(String topic, String text) {
        synchronized (warned) {
            if (warned.size() <= MAX_WARNINGS && warned.add(oneLine(topic))) {
                warnings.accept(
                        warned.size() > MAX_WARNINGS
                                ? "further warnings are left out"
                                : oneLine(text));
            }
        }
    }

    /** A request has written this revision. */
    public synchronized void stored(long revision) {
        writes.merge(clock.instant(), revision, Math::min);
        if (writes.size() > MAX_WRITES) {
            writes.pollFirstEntry();
        }
    }

    /** The oldest note comes first. */
    public synchronized List<Note> since(Instant start) {
        return notes.entrySet().stream()
                .filter(entry -> !entry.getValue().isBefore(start))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns {@link Long#MAX_VALUE} if no request has written anything since then. */
    public synchronized long firstRevisionSince(Instant start) {
        return writes.tailMap(start).values().stream().reduce(Long.MAX_VALUE, Math::min);
    }

    private static String oneLine(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS))
                .replaceAll("\\p{Cc}", " ");
    }
}
