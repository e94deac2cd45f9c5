package io.jarnetes.console.ripple;

import io.jarnetes.backup.writes.Write;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Mirror;
import java.util.List;

/** Answers from the journal alone, so it works while etcd is away. */
public record RippleRoutes(Mirror mirror) implements Feature {
    private static final int USUAL_WRITES = 500;
    private static final int MAX_WRITES = 2000;
    private static final int MAX_STARTS = 50;

    /**
     * @param noise how many heartbeats were folded away
     * @param omitted how many other writes were beyond the limit
     */
    record Ripple(List<Write> writes, int noise, int omitted, long oldest, long revision) {}

    record Starts(List<Start> writes) {}

    @Override
    public void addTo(Routes routes) {
        routes.get("/api/ripple", this::ripple);
        routes.get("/api/ripple/starts", _ -> starts());
    }

    private Ripple ripple(Call call) {
        long from = call.number("from", 0, 0, Long.MAX_VALUE);
        long to = call.number("to", 0, 0, Long.MAX_VALUE);
        int limit = (int) call.number("limit", USUAL_WRITES, 1, MAX_WRITES);
        String root = call.text("root");
        boolean noise = call.flag("noise");
        mirror.awaitJournal(0);
        Mirror.Excerpt excerpt = mirror.since(from);
        List<Write> all =
                excerpt.writes().stream()
                        .filter(write -> to == 0 || write.revision() <= to)
                        .filter(write ->
                                root.isEmpty()
                                        || (write.root() != null
                                                && write.root().uid().equals(root)))
                        .toList();
        List<Write> wanted = all.stream().filter(write -> noise || !write.noise()).toList();
        int omitted = Math.max(0, wanted.size() - limit);
        return new Ripple(
                wanted.stream().skip(from == 0 ? omitted : 0).limit(limit).toList(),
                all.size() - wanted.size(),
                omitted,
                excerpt.oldest(),
                excerpt.head());
    }

    private Starts starts() {
        mirror.awaitJournal(0);
        return new Starts(Start.latest(mirror.since(0).writes(), MAX_STARTS));
    }
}
