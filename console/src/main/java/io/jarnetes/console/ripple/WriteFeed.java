package io.jarnetes.console.ripple;

import io.jarnetes.console.http.Feed;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.writes.Write;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The writes since a tab's last event. However many there are, one event of bounded size follows.
 */
final class WriteFeed implements Feed {
    private static final int MAX_WRITES = 100;

    private final Mirror mirror;
    private long epoch;
    private long sentRevision;
    private long sentCount;

    /**
     * The journal's head at the last poll. Writes wait for one poll, because a watch often sees a
     * write before the API server can say whose it was.
     */
    private long ripe;

    record Writes(List<Write> writes, int noise, long omitted, long from, long to) {}

    WriteFeed(Mirror mirror) {
        this.mirror = mirror;
        Mirror.Excerpt end = mirror.since(Long.MAX_VALUE);
        epoch = end.epoch();
        sentRevision = end.head();
        sentCount = end.before();
    }

    @Override
    public @Nullable Writes poll() {
        Mirror.Excerpt excerpt = mirror.since(sentRevision + 1);
        long to = ripe;
        ripe = excerpt.head();
        if (excerpt.epoch() != epoch) {
            epoch = excerpt.epoch();
            sentRevision = excerpt.oldest() - 1;
            sentCount = 0;
            return null;
        }
        List<Write> due =
                excerpt.writes().stream().filter(write -> write.revision() <= to).toList();
        if (due.isEmpty()) {
            return null;
        }
        Writes folded = fold(due, excerpt.before() - sentCount, to);
        sentRevision = to;
        sentCount = excerpt.before() + due.size();
        return folded;
    }

    /**
     * @param lost how many writes have left the journal before this tab came for them
     */
    private @Nullable Writes fold(List<Write> due, long lost, long to) {
        // Writes without a time are from before the console was opened.
        List<Write> live = due.stream().filter(write -> write.time() != null).toList();
        List<Write> news = live.stream().filter(write -> !write.noise()).toList();
        int omitted = Math.max(0, news.size() - MAX_WRITES);
        return live.isEmpty()
                ? null
                : new Writes(
                        List.copyOf(news.subList(omitted, news.size())),
                        live.size() - news.size(),
                        lost + omitted,
                        sentRevision + 1,
                        to);
    }
}
