package io.jarnetes.console.way;

import io.jarnetes.base.probe.ProbeEvent;
import io.jarnetes.console.raft.MemberNames;
import io.jarnetes.console.raft.Recorder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Picks the events of one write. Its application links the revision to an index of the log and to
 * the proposal. The index may have held other entries before, but only in earlier terms.
 */
final class WayFinder {
    private static final String API_SERVER = "kube-apiserver";
    private static final int MAX_STEPS = 100;

    private record Place(String step, String who, @Nullable String peer) {}

    private record Seen(long firstNanos, int count) {}

    private final ProbeEvent.Applied write;
    private final MemberNames names;
    private final Map<Place, Seen> steps = new LinkedHashMap<>();
    private Way.@Nullable Author author;
    private @Nullable String leader;

    private WayFinder(ProbeEvent.Applied write, MemberNames names) {
        this.write = write;
        this.names = names;
    }

    static Way find(long revision, Recorder recorder, MemberNames names) {
        List<ProbeEvent> events = recorder.writes();
        for (ProbeEvent event : events) {
            if (event instanceof ProbeEvent.Applied write && write.revision() == revision) {
                WayFinder finder = new WayFinder(write, names);
                events.forEach(finder::inEtcd);
                events.forEach(finder::inApiServer);
                // Otherwise we have only seen a member catch up, or the beginning is forgotten.
                if (finder.leader != null) {
                    return finder.way(recorder);
                }
                break;
            }
        }
        return Way.unobserved(revision, "not-recorded");
    }

    private void inEtcd(ProbeEvent event) {
        switch (event) {
            case ProbeEvent.Proposed e when e.requestId() == write.requestId() ->
                    add("propose", e.member(), null, e.nanos());
            case ProbeEvent.Message e when e.term() >= write.term() -> message(e);
            case ProbeEvent.Appended e
                    when e.term() >= write.term() && covers(e.first(), e.last()) ->
                    add("append", e.member(), null, e.nanos());
            case ProbeEvent.Committed e when e.index() >= write.index() -> committed(e);
            case ProbeEvent.Applied e when e.index() == write.index() ->
                    add("apply", e.member(), null, e.nanos());
            case ProbeEvent.Delivered e when e.revision() == write.revision() ->
                    add("watch", e.member(), null, e.nanos());
            default -> {}
        }
    }

    private void message(ProbeEvent.Message e) {
        String peer = names.of(e.peer());
        if (e.sent()
                && e.type().equals("MsgApp")
                && covers(e.index() + 1, e.index() + e.entries())) {
            add("send", e.member(), peer, e.nanos());
        } else if (!e.sent()
                && e.type().equals("MsgAppResp")
                && !e.reject()
                && e.index() >= write.index()
                && has("send", e.member(), peer)) {
            add("answer", e.member(), peer, e.nanos());
        }
    }

    /** The leader is the first to know. */
    private void committed(ProbeEvent.Committed e) {
        boolean first = steps.keySet().stream().noneMatch(place -> place.step().equals("commit"));
        if (first && has("append", e.member(), null)) {
            leader = e.member();
        }
        add("commit", e.member(), null, e.nanos());
    }

    private void inApiServer(ProbeEvent event) {
        switch (event) {
            case ProbeEvent.Stored e when e.revision() == write.revision() -> {
                ProbeEvent.Request request = e.request();
                author =
                        new Way.Author(
                                request.user(),
                                request.userAgent(),
                                request.verb(),
                                request.path());
                add("request", API_SERVER, null, request.arrivedNanos());
                add("store", API_SERVER, null, e.sentNanos());
                add("stored", API_SERVER, null, e.nanos());
            }
            case ProbeEvent.Responded e when e.revision() == write.revision() ->
                    add("respond", API_SERVER, null, e.nanos());
            case ProbeEvent.Notified e
                    when e.revision() == write.revision() && steps.size() < MAX_STEPS ->
                    add("notify", API_SERVER, e.watch().user(), e.nanos());
            default -> {}
        }
    }

    private boolean covers(long first, long last) {
        return first <= write.index() && write.index() <= last;
    }

    private boolean has(String step, String who, @Nullable String peer) {
        return steps.containsKey(new Place(step, who, peer));
    }

    private void add(String step, String who, @Nullable String peer, long nanos) {
        steps.merge(
                new Place(step, who, peer),
                new Seen(nanos, 1),
                (old, _) -> new Seen(old.firstNanos(), old.count() + 1));
    }

    private Way way(Recorder recorder) {
        long began = steps.values().stream().mapToLong(Seen::firstNanos).min().orElseThrow();
        List<Way.Step> ordered = new ArrayList<>();
        steps.forEach((place, seen) -> {
            boolean counted = place.step().equals("watch") || place.step().equals("notify");
            double millis = (seen.firstNanos() - began) / 1e6;
            ordered.add(
                    new Way.Step(
                            place.step(),
                            place.who(),
                            place.peer(),
                            millis,
                            counted ? seen.count() : null,
                            false));
        });
        ordered.sort(Comparator.comparingDouble(Way.Step::millis));
        return new Way(
                write.revision(),
                true,
                null,
                write.index(),
                write.term(),
                leader,
                recorder.millis(began),
                ordered.getLast().millis(),
                author,
                ordered);
    }
}
