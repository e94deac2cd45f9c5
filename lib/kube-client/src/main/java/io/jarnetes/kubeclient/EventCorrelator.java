package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.parts.ObjectReference;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which occurrences become new Events, as client-go's correlator does: equal ones increase
 * the count of an existing event; more than ten different messages of one reason within ten minutes
 * become one combined event; an object may have a burst of 25 events, then one every five minutes.
 */
final class EventCorrelator {

    private static final int REMEMBERED = 4096;
    private static final int SIMILAR = 10;
    private static final Duration SIMILAR_INTERVAL = Duration.ofMinutes(10);
    private static final int BURST = 25;
    private static final double TOKENS_PER_SECOND = 1.0 / 300;
    private static final String COMBINED = "(combined from similar events): ";

    /**
     * @param key identifies the event that equal occurrences share
     * @param message the message to write
     * @param count how often it has occurred; 1 for a new event
     * @param name the existing event whose count increases, if there is one
     * @param dropped whether nothing is to be written
     */
    record Decision(
            String key, String message, int count, @Nullable String name, boolean dropped) {}

    private record Written(int count, @Nullable String name) {}

    private record Similar(Set<String> messages, Instant last) {
        boolean hasExpired(Instant now) {
            return last.plus(SIMILAR_INTERVAL).isBefore(now);
        }
    }

    private record Bucket(double tokens, Instant at) {
        double tokensAt(Instant now) {
            double seconds = Duration.between(at, now).toMillis() / 1000.0;
            return Math.min(BURST, tokens + seconds * TOKENS_PER_SECOND);
        }
    }

    private final Clock clock;
    private final Map<String, Written> written = remembering();
    private final Map<String, Similar> similar = remembering();
    private final Map<String, Bucket> buckets = remembering();

    /**
     * @param clock measures durations
     */
    EventCorrelator(Clock clock) {
        this.clock = clock;
    }

    private static <V> Map<String, V> remembering() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1;

            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > REMEMBERED;
            }
        };
    }

    synchronized Decision observe(
            String source, ObjectNode regarding, String type, String reason, String message) {
        forgetExpired();
        String object = source + '\0' + identity(regarding);
        if (!token(object)) {
            return new Decision("", message, 0, null, true);
        }
        String group = object + '\0' + type + '\0' + reason;
        boolean combined = combined(group, message);
        String text = combined ? COMBINED + message : message;
        String key = combined ? group : group + '\0' + message;
        Written before = written.get(key);
        Written now =
                new Written(
                        before == null ? 1 : before.count() + 1,
                        before == null ? null : before.name());
        written.put(key, now);
        return new Decision(key, text, now.count(), now.name(), false);
    }

    /** Drops the least recently used entries, as far as they no longer change any decision. */
    private void forgetExpired() {
        Instant now = clock.instant();
        dropWhile(similar, known -> known.hasExpired(now));
        dropWhile(buckets, bucket -> bucket.tokensAt(now) >= BURST);
    }

    private static <V> void dropWhile(Map<String, V> entries, Predicate<V> expired) {
        for (Iterator<V> all = entries.values().iterator();
                all.hasNext() && expired.test(all.next()); ) {
            all.remove();
        }
    }

    /** Remembers the name under which an event was written. */
    synchronized void written(Decision decision, String name) {
        written.put(decision.key(), new Written(1, name));
    }

    private static String identity(ObjectNode regarding) {
        ObjectReference about = new ObjectReference(regarding);
        return about.kind()
                + '/'
                + about.namespace()
                + '/'
                + about.name()
                + '/'
                + about.uid()
                + '/'
                + about.fieldPath();
    }

    private boolean combined(String group, String message) {
        Instant now = clock.instant();
        Similar known = similar.get(group);
        if (known == null || known.hasExpired(now)) {
            known = new Similar(new HashSet<>(), now);
        }
        known.messages().add(message);
        similar.put(group, new Similar(known.messages(), now));
        return known.messages().size() >= SIMILAR;
    }

    private boolean token(String object) {
        Instant now = clock.instant();
        double tokens = buckets.getOrDefault(object, new Bucket(BURST, now)).tokensAt(now);
        boolean granted = tokens >= 1;
        buckets.put(object, new Bucket(granted ? tokens - 1 : tokens, now));
        return granted;
    }
}
