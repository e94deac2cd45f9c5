package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.parts.ObjectReference;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which occurrences become new Events, as client-go's correlator does: equal ones increase
 * the count of an existing event; more than ten different messages of one reason within ten minutes
 * become one combined event; an object may have a burst of 25 events of each type, then one every
 * five minutes.
 *
 * <p>It keeps 64-bit fingerprints instead of texts, which would take more memory than the Pods that
 * they are about. A collision would only count two events as one.
 */
final class EventCorrelator {

    /** In place of the number of an event that isn't written yet. */
    static final long UNWRITTEN = Long.MIN_VALUE;

    private static final int SIMILAR = 10;
    private static final Duration SIMILAR_INTERVAL = Duration.ofMinutes(10);

    /** By default, the server deletes an Event this long after its last write. */
    private static final Duration EVENT_TTL = Duration.ofHours(1);

    private static final int BURST = 25;
    private static final double TOKENS_PER_SECOND = 1.0 / 300;
    private static final String COMBINED = "(combined from similar events): ";

    /** The most entries of a map that are looked at for each deleted object. */
    private static final int ENTRIES_PER_DELETION = 32;

    /** Fingerprints of an object, and of what is said about it. */
    record Key(long object, long detail) {
        static Key of(ObjectNode regarding) {
            ObjectReference about = new ObjectReference(regarding);
            return new Key(
                    fingerprint(0, about.kind(), about.namespace(), about.name(), about.uid()),
                    fingerprint(0, about.fieldPath()));
        }

        Key with(String... more) {
            return new Key(object, fingerprint(detail, more));
        }
    }

    /**
     * @param key identifies the event that equal occurrences share
     * @param message the message to write
     * @param count how often it has occurred; 1 for a new event
     * @param number of the existing event whose count increases, or {@link #UNWRITTEN}
     */
    record Decision(Key key, String message, int count, long number) {}

    private record Written(int count, long number, long lastMillis) {}

    private static final class Similar {
        long[] messages = {};
        long lastMillis;
    }

    private record Bucket(double tokens, long atMillis) {
        double tokensAt(long nowMillis) {
            return Math.min(BURST, tokens + (nowMillis - atMillis) / 1000.0 * TOKENS_PER_SECOND);
        }
    }

    private final Clock clock;
    private final int capacity;
    private final Map<Key, Written> written = remembering();
    private final Map<Key, Similar> similar = remembering();
    private final Map<Key, Bucket> buckets = remembering();

    /** Fingerprints of deleted objects whose entries haven't been removed yet. */
    private final Set<Long> deleted = new HashSet<>();

    /**
     * @param clock measures durations
     * @param capacity how many events it remembers
     */
    EventCorrelator(Clock clock, int capacity) {
        this.clock = clock;
        this.capacity = capacity;
    }

    private <V> Map<Key, V> remembering() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Key, V> eldest) {
                return size() > capacity;
            }
        };
    }

    /** Whether the object may have another event of this type, which then counts. */
    synchronized boolean admit(ObjectNode regarding, String type) {
        Key object = Key.of(regarding).with(type);
        long now = clock.millis();
        double tokens = buckets.getOrDefault(object, new Bucket(BURST, now)).tokensAt(now);
        boolean granted = tokens >= 1;
        buckets.put(object, new Bucket(granted ? tokens - 1 : tokens, now));
        return granted;
    }

    synchronized Decision observe(
            ObjectNode regarding, String type, String reason, String message) {
        forgetExpired();
        Key group = Key.of(regarding).with(type, reason);
        boolean combined = combined(group, fingerprint(0, message));
        Key key = combined ? group : group.with(message);
        Written before = written.getOrDefault(key, new Written(0, UNWRITTEN, 0));
        Written now = new Written(before.count() + 1, before.number(), clock.millis());
        written.put(key, now);
        return new Decision(
                key, combined ? COMBINED + message : message, now.count(), now.number());
    }

    /** Remembers the number in the name under which an event was written. */
    synchronized void written(Decision decision, long number) {
        written.put(decision.key(), new Written(1, number, clock.millis()));
    }

    /**
     * Drops all entries of an object and its parts. This scans all entries, so deletions are
     * batched when the maps are large.
     */
    synchronized void forget(ObjectNode regarding) {
        deleted.add(Key.of(regarding).object());
        if (deleted.size() * ENTRIES_PER_DELETION < Math.max(written.size(), buckets.size())) {
            return;
        }
        for (Map<Key, ?> entries : List.of(written, similar, buckets)) {
            entries.keySet().removeIf(key -> deleted.contains(key.object()));
        }
        deleted.clear();
    }

    /** Drops the least recently used entries, as far as they no longer change any decision. */
    synchronized void forgetExpired() {
        long now = clock.millis();
        dropWhile(written, known -> now - known.lastMillis() > EVENT_TTL.toMillis());
        dropWhile(similar, known -> now - known.lastMillis > SIMILAR_INTERVAL.toMillis());
        dropWhile(buckets, bucket -> bucket.tokensAt(now) >= BURST);
    }

    private static <V> void dropWhile(Map<Key, V> entries, Predicate<V> expired) {
        for (Iterator<V> all = entries.values().iterator();
                all.hasNext() && expired.test(all.next()); ) {
            all.remove();
        }
    }

    private boolean combined(Key group, long message) {
        Similar known = similar.computeIfAbsent(group, _ -> new Similar());
        known.lastMillis = clock.millis();
        int count = known.messages.length;
        if (count < SIMILAR && Arrays.stream(known.messages).noneMatch(each -> each == message)) {
            known.messages = Arrays.copyOf(known.messages, count + 1);
            known.messages[count] = message;
        }
        return known.messages.length == SIMILAR;
    }

    /** Continues a hash in the manner of FNV-1a. A value that no char has precedes each text. */
    private static long fingerprint(long start, String... texts) {
        long prime = 0x100000001b3L;
        long hash = start;
        for (String text : texts) {
            hash = (hash ^ 0xcbf29ce484222325L) * prime;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * prime;
            }
        }
        return hash;
    }
}
