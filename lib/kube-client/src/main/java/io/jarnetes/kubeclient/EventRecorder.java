package io.jarnetes.kubeclient;

import io.jarnetes.base.MonotonicClock;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.http.WriteLoad;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.ObjectReference;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes Events about objects in the background, without a guarantee: when a queue is full ({@link
 * EventLimits}), or the server refuses, an event is lost. For an event that occurs again, only the
 * count of the existing one increases ({@link EventCorrelator}).
 *
 * <p>Most writes of a new Pod are Events, and nothing depends on them. So they wait while the
 * program has a backlog of other writes ({@link WriteLoad}), and keep the time at which they
 * occurred. The wait ends for a warning, after half a minute, and when many wait for one writer.
 * 3,000 Pods are therefore ready in a quarter less time, although the total cost with all their
 * Events is the same.
 */
public final class EventRecorder implements AutoCloseable {

    /** Which of the two Event APIs is written. */
    public enum Style {
        /** core/v1, with count and lastTimestamp; used by all controllers and kubelets. */
        CORE,
        /** events.k8s.io/v1, with a series; used by the scheduler. */
        EVENTS_V1
    }

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /** How long after a backlog {@link #close} waits for Events. All recorders share this time. */
    private static final Duration LAST_CHANCE = Duration.ofSeconds(5);

    private static final Duration CLOSE_POLL = Duration.ofMillis(10);

    /** How often an idle recorder gives back what has expired. */
    private static final Duration TIDY_PERIOD = Duration.ofMinutes(5);

    private sealed interface Item {
        default boolean urgent() {
            return false;
        }
    }

    private record Deletion(ObjectNode regarding) implements Item {}

    private record Occurrence(
            ObjectNode regarding,
            String type,
            String reason,
            String action,
            String message,
            Instant time)
            implements Item {
        @Override
        public boolean urgent() {
            return !type.equals("Normal");
        }
    }

    /** All events about one object go to the same writer, which keeps them in order. */
    private record Writer(BlockingQueue<Item> queue, Thread thread) {}

    private final ApiClient client;
    private final Style style;
    private final EventLimits limits;
    private final String component;
    private final String host;
    private final Clock clock;
    private final Log log;
    private final EventCorrelator correlator;
    private final Supervisor supervisor;
    private final Tasks unwritten;
    private final List<Writer> writers = new ArrayList<>();

    /** The number of unwritten warnings. */
    private final AtomicInteger urgent = new AtomicInteger();

    private volatile boolean closing;

    /**
     * @param component who reports, such as {@code deployment-controller}
     * @param host the reporting node, or the instance; may be empty
     * @param supervisor ends the program if writing fails with an {@link Error}
     */
    public EventRecorder(
            ApiClient client,
            Style style,
            String component,
            String host,
            Clock clock,
            Log log,
            Supervisor supervisor) {
        this.client = client.forEvents();
        this.style = style;
        this.limits = EventLimits.of(style, Runtime.getRuntime().maxMemory());
        this.component = component;
        this.host = host;
        this.clock = clock;
        this.log = log;
        this.supervisor = supervisor;
        this.unwritten = Tasks.of("events of " + component, supervisor);
        this.correlator = new EventCorrelator(new MonotonicClock(), limits.remembered());
        Thread.Builder threads = Thread.ofVirtual().name("events-" + component);
        for (int i = 0; i < limits.writers(); i++) {
            BlockingQueue<Item> queue = new LinkedBlockingQueue<>(limits.queueLength());
            writers.add(new Writer(queue, threads.start(supervisor.vital(() -> write(queue)))));
        }
    }

    public void normal(KubeObject about, String reason, String message) {
        record(reference(about, ""), "Normal", reason, "", message);
    }

    public void warning(KubeObject about, String reason, String message) {
        record(reference(about, ""), "Warning", reason, "", message);
    }

    /**
     * @param regarding an ObjectReference
     * @param action what was done or tried; only events.k8s.io/v1 has it
     */
    public void record(
            ObjectNode regarding, String type, String reason, String action, String message) {
        // The many events of one busy ReplicaSet mustn't take the places of others in the queue.
        if (!correlator.admit(regarding, type)) {
            return;
        }
        if (!enqueue(
                regarding,
                new Occurrence(regarding, type, reason, action, message, clock.instant()))) {
            log.debug(
                    "Event dropped, because the queue is full",
                    "reason",
                    reason,
                    "message",
                    message);
        }
    }

    /** Gives back the memory for a deleted object, after its waiting Events are written. */
    public void forget(KubeObject deleted) {
        ObjectNode regarding = reference(deleted, "");
        // Leave room in the queue for Events. If we skip this, the entries expire by themselves.
        if (queueFor(regarding).size() < limits.queueLength() / 2) {
            var _ = enqueue(regarding, new Deletion(regarding));
        }
    }

    private BlockingQueue<Item> queueFor(ObjectNode regarding) {
        return writers.get(Math.floorMod(Trees.text(regarding, "name").hashCode(), writers.size()))
                .queue;
    }

    private boolean enqueue(ObjectNode regarding, Item item) {
        unwritten.begin();
        urgent.addAndGet(item.urgent() ? 1 : 0);
        boolean taken = queueFor(regarding).offer(item);
        if (!taken) {
            done(item);
        }
        return taken;
    }

    private void done(Item item) {
        urgent.addAndGet(item.urgent() ? -1 : 0);
        unwritten.end();
    }

    /**
     * @param fieldPath such as {@code spec.containers{nginx}}; may be empty
     */
    public static ObjectNode reference(KubeObject about, String fieldPath) {
        ObjectNode reference = Trees.object();
        reference.put("kind", about.kind());
        Trees.putUnlessEmpty(reference, "namespace", about.namespace());
        reference.put("name", about.name());
        reference.put("uid", about.uid());
        reference.put("apiVersion", about.apiVersion());
        reference.put("resourceVersion", about.resourceVersion());
        Trees.putUnlessEmpty(reference, "fieldPath", fieldPath);
        return reference;
    }

    private void write(BlockingQueue<Item> queue) {
        try {
            while (true) {
                Item next = queue.poll(TIDY_PERIOD.toSeconds(), TimeUnit.SECONDS);
                if (next == null) {
                    correlator.forgetExpired();
                    continue;
                }
                switch (next) {
                    case Deletion deletion -> correlator.forget(deletion.regarding());
                    case Occurrence occurrence -> {
                        awaitBacklog(occurrence, queue);
                        one(occurrence);
                    }
                }
                done(next);
            }
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitBacklog(Occurrence next, BlockingQueue<Item> behind)
            throws InterruptedException {
        while (mayWait(next, behind)) {
            if (!unwritten.defer(WriteLoad.GAP)) {
                // Somebody waits for the program to come to rest, as a start does.
                return;
            }
        }
    }

    private boolean mayWait(Occurrence next, BlockingQueue<Item> behind) {
        return client.writes().isBusy()
                && !closing
                && Duration.between(next.time(), clock.instant()).abs().compareTo(LONGEST_WAIT) < 0
                && behind.size() < limits.waiting()
                && urgent.get() == 0;
    }

    private void one(Occurrence occurrence) {
        EventCorrelator.Decision decision =
                correlator.observe(
                        occurrence.regarding(),
                        occurrence.type(),
                        occurrence.reason(),
                        occurrence.message());
        try {
            if (decision.count() == 1 || !again(occurrence, decision)) {
                create(occurrence, decision);
            }
        } catch (StoppedException e) {
            throw e;
        } catch (RuntimeException e) {
            log.debug("Can't write an event", "reason", occurrence.reason(), "err", e.getMessage());
        }
    }

    /** Increases the count of an event that was written before; false if it is gone. */
    private boolean again(Occurrence occurrence, EventCorrelator.Decision decision) {
        if (decision.number() == EventCorrelator.UNWRITTEN) {
            return false;
        }
        String name = name(occurrence, decision.number());
        String namespace = namespace(occurrence.regarding());
        try {
            if (style == Style.CORE) {
                client.patch(
                        Resource.EVENTS.path(namespace, name),
                        ApiClient.Patch.STRATEGIC,
                        Json.of(
                                "count", decision.count(),
                                "lastTimestamp", KubeObject.time(occurrence.time()),
                                "message", decision.message()));
            } else {
                client.patch(
                        Resource.EVENTS_V1.path(namespace, name),
                        ApiClient.Patch.STRATEGIC,
                        Json.of(
                                "series",
                                Json.of(
                                        "count", decision.count(),
                                        "lastObservedTime",
                                                KubeObject.microTime(occurrence.time()))));
            }
            return true;
        } catch (ApiException e) {
            if (e.notFound()) {
                return false;
            }
            throw e;
        }
    }

    private void create(Occurrence occurrence, EventCorrelator.Decision decision) {
        String namespace = namespace(occurrence.regarding());
        Instant now = clock.instant();
        long nanos = now.getEpochSecond() * 1_000_000_000L + now.getNano();
        String name = name(occurrence, nanos);
        ObjectNode event =
                style == Style.CORE
                        ? core(occurrence, decision.message())
                        : v1(occurrence, decision.message());
        event.set("metadata", Json.of("name", name, "namespace", namespace));
        Resource resource = style == Style.CORE ? Resource.EVENTS : Resource.EVENTS_V1;
        client.submit(resource, namespace, event);
        correlator.written(decision, nanos);
    }

    private ObjectNode core(Occurrence occurrence, String message) {
        String now = KubeObject.time(occurrence.time());
        ObjectNode source = Json.of("component", component);
        Trees.putUnlessEmpty(source, "host", host);
        return Json.of(
                "involvedObject", occurrence.regarding(),
                "reason", occurrence.reason(),
                "message", message,
                "source", source,
                "firstTimestamp", now,
                "lastTimestamp", now,
                "count", 1,
                "type", occurrence.type(),
                "reportingComponent", component,
                "reportingInstance", host);
    }

    private ObjectNode v1(Occurrence occurrence, String message) {
        return Json.of(
                "eventTime", KubeObject.microTime(occurrence.time()),
                "reportingController", component,
                "reportingInstance", component + "-" + host,
                "action", occurrence.action(),
                "reason", occurrence.reason(),
                "regarding", occurrence.regarding(),
                "note", message,
                "type", occurrence.type());
    }

    private static String namespace(ObjectNode regarding) {
        String namespace = new ObjectReference(regarding).namespace();
        return namespace.isEmpty() ? "default" : namespace;
    }

    /**
     * The object's name and the time in nanoseconds, in hexadecimal; as upstream, a UUID if that is
     * not a valid name.
     */
    private static String name(Occurrence occurrence, long nanos) {
        String name =
                new ObjectReference(occurrence.regarding()).name() + "." + Long.toHexString(nanos);
        return NameRules.dns1123Subdomain(name).isEmpty()
                ? name
                : UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Events that aren't written yet are lost, but those that had to wait get a few seconds. */
    @Override
    public void close() {
        closing = true;
        while (unwritten.state().busy()
                && client.writes().movedWithin(LAST_CHANCE)
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(CLOSE_POLL.toNanos());
        }
        supervisor.untrack(unwritten);
        writers.forEach(writer -> writer.thread.interrupt());
    }
}
