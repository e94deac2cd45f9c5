package io.jarnetes.console.raft;

import io.jarnetes.backup.writes.Requests;
import io.jarnetes.base.BargingLock;
import io.jarnetes.base.probe.ProbeEvent;
import io.jarnetes.console.store.HeapShare;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The latest events. Rare kinds have their own ring, so that frequent ones don't displace them. */
public final class Recorder implements Consumer<ProbeEvent>, Requests {
    /** A write makes about 25 events with three members. */
    static final int MAX_EVENTS = (int) (65_536 * HeapShare.factor());

    private static final int MAX_HEARTBEATS = 2_048;
    private static final int MAX_MILESTONES = 200;

    /** How many events after a milestone are kept for its replay, with room for the arrivals. */
    private static final int EPISODE_EVENTS = 4 * Replay.MAX_STEPS;

    /** Enough for the last ten elections. */
    private static final int MAX_EPISODE_EVENTS = 20 * EPISODE_EVENTS;

    private static final int MAX_REVISIONS = MAX_EVENTS / 8;

    /**
     * @param seq counts all events from 1
     */
    public record Numbered(long seq, ProbeEvent event) {}

    /**
     * @param next the number of the latest event, to be given as {@code after} next time
     * @param undelivered the numbers of the messages that haven't arrived, except routine ones
     */
    record Page(long next, long skipped, List<Numbered> events, Set<Long> undelivered) {}

    private final long originMillis = System.currentTimeMillis();
    private final long originNanos = System.nanoTime();
    private final BargingLock lock = new BargingLock();
    private final Deque<Numbered> milestones = new ArrayDeque<>();
    private final Deque<Numbered> heartbeats = new ArrayDeque<>();
    private final Deque<Numbered> others = new ArrayDeque<>();
    private final Deque<Numbered> episodes = new ArrayDeque<>();
    private final Deliveries deliveries = new Deliveries();
    private final LinkedHashMap<Long, Long> appliedNanos = new LinkedHashMap<>();
    private final LinkedHashMap<Long, ProbeEvent.Request> requests = new LinkedHashMap<>();
    private long last;
    private int episodeLeft;

    @Override
    public void accept(ProbeEvent event) {
        lock.run(() -> add(event));
    }

    private void add(ProbeEvent event) {
        switch (event) {
            case ProbeEvent.Notified sent when !isNews(sent) -> {
                return;
            }
            case ProbeEvent.Applied applied when applied.revision() != 0 ->
                    note(appliedNanos, applied.revision(), applied.nanos());
            case ProbeEvent.Stored stored -> note(requests, stored.revision(), stored.request());
            default -> {}
        }
        Numbered numbered = new Numbered(++last, event);
        if (isReplayed(event)) {
            keepForReplay(numbered);
        }
        if (isMilestone(event)) {
            add(milestones, MAX_MILESTONES, numbered);
        } else if (event instanceof ProbeEvent.Message m && m.type().startsWith("MsgHeartbeat")) {
            add(heartbeats, MAX_HEARTBEATS, numbered);
        } else {
            add(others, MAX_EVENTS, numbered);
        }
    }

    private static boolean isReplayed(ProbeEvent event) {
        return EventJson.isShown(event) && !EventJson.isRoutine(event);
    }

    private void keepForReplay(Numbered numbered) {
        if (numbered.event() instanceof ProbeEvent.Message message) {
            deliveries.add(numbered.seq(), message);
        }
        episodeLeft = isMilestone(numbered.event()) ? EPISODE_EVENTS : Math.max(0, episodeLeft - 1);
        if (episodeLeft > 0) {
            add(episodes, MAX_EPISODE_EVENTS, numbered);
        }
    }

    private static void add(Deque<Numbered> ring, int limit, Numbered event) {
        if (ring.size() == limit) {
            ring.removeFirst();
        }
        ring.addLast(event);
    }

    /** A new watch is first sent all existing objects, which is no part of their writes' way. */
    private boolean isNews(ProbeEvent.Notified sent) {
        Long written = appliedNanos.get(sent.revision());
        return written != null && sent.watch().arrivedNanos() - written < 0;
    }

    private static <T> void note(LinkedHashMap<Long, T> byRevision, long revision, T value) {
        byRevision.putIfAbsent(revision, value);
        if (byRevision.size() > MAX_REVISIONS) {
            byRevision.pollFirstEntry();
        }
    }

    private static boolean isMilestone(ProbeEvent event) {
        return event instanceof ProbeEvent.RoleChanged
                || event instanceof ProbeEvent.Voted
                || event instanceof ProbeEvent.Fault;
    }

    @Override
    public @Nullable Request at(long revision) {
        return lock.get(() -> Optional.ofNullable(requests.get(revision)))
                .map(seen ->
                        new Request(
                                seen.user(),
                                seen.userAgent(),
                                new Command(seen.command(), seen.session())))
                .orElse(null);
    }

    /** Everything that may be part of a write's way, in the order of its arrival. */
    public List<ProbeEvent> writes() {
        return lock.get(() -> new ArrayList<>(others)).stream().map(Numbered::event).toList();
    }

    /**
     * All milestones after a cursor, and as many of the newest other events as the limit allows.
     */
    Page after(long cursor, boolean withHeartbeats, Predicate<ProbeEvent> wanted, int limit) {
        List<Numbered> page = new ArrayList<>();
        List<Numbered> rest = new ArrayList<>();
        long next =
                lock.get(() -> {
                    // A cursor from the future is one from before a restart.
                    long after = cursor > last ? 0 : cursor;
                    copy(milestones, after, page);
                    copy(others, after, rest);
                    if (withHeartbeats) {
                        copy(heartbeats, after, rest);
                    }
                    return last;
                });
        rest.removeIf(each -> !wanted.test(each.event()));
        rest.sort(Comparator.comparingLong(Numbered::seq));
        int skipped = Math.clamp((long) page.size() + rest.size() - limit, 0, rest.size());
        page.addAll(rest.subList(skipped, rest.size()));
        page.sort(Comparator.comparingLong(Numbered::seq));
        return new Page(next, skipped, page, lock.get(deliveries::undelivered));
    }

    /**
     * All milestones, and the events that follow one event without a gap, in order. That one is
     * missing if they are no longer kept.
     */
    Page forReplay(long start) {
        List<Numbered> details = new ArrayList<>();
        SortedMap<Long, Numbered> all = new TreeMap<>();
        long next =
                lock.get(() -> {
                    boolean recent = others.size() < MAX_EVENTS || others.getFirst().seq() <= start;
                    if (recent || (!episodes.isEmpty() && episodes.getFirst().seq() <= start)) {
                        milestones.forEach(each -> all.put(each.seq(), each));
                        copy(recent ? others : episodes, start - 1, details);
                    }
                    return last;
                });
        details.reversed().stream()
                .filter(each -> isReplayed(each.event()))
                .limit(EPISODE_EVENTS)
                .forEach(each -> all.put(each.seq(), each));
        return new Page(next, 0, List.copyOf(all.values()), lock.get(deliveries::undelivered));
    }

    private static void copy(Deque<Numbered> ring, long after, List<Numbered> into) {
        ring.reversed().stream().takeWhile(each -> each.seq() > after).forEach(into::add);
    }

    /** Milliseconds since 1970, by a clock that never jumps. */
    public double millis(long nanos) {
        return originMillis + (nanos - originNanos) / 1e6;
    }
}
