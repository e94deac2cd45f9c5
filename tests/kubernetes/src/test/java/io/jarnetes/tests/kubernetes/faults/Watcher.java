package io.jarnetes.tests.kubernetes.faults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Watches as an informer does: it resumes behind the last event or bookmark, and lists again after
 * a 410. It never gives up on an open watch, so a silent one stays visible. With several servers,
 * it moves on to the next after some events.
 */
final class Watcher {
    private static final int EVENTS_BEFORE_MOVING = 20;

    /** What it saw between two lists: it must be all changes in {@code (from, to]}. */
    private static final class Stretch {
        final long from;
        final List<Change> changes = new ArrayList<>();
        long to;

        Stretch(long from) {
            this.from = from;
            this.to = from;
        }
    }

    private final String id;
    private final List<ApiClient> servers;
    private final Keys keys;
    private final List<Stretch> stretches = new ArrayList<>();
    private final Loop loop;
    private boolean expired;
    private int turn;
    private boolean stopped;
    private @Nullable InputStream stream;

    Watcher(String id, List<ApiClient> servers, Keys keys, long from) {
        this.id = id;
        this.servers = servers;
        this.keys = keys;
        stretches.add(new Stretch(from));
        loop = new Loop(Duration.ofMillis(100), this::watchOnce);
    }

    private void watchOnce() {
        ApiClient api = servers.get(turn++ % servers.size());
        try {
            if (expired) {
                begin(Change.revisionOf(api.get(keys.all())));
                expired = false;
            }
            String query = "&watch=true&allowWatchBookmarks=true&resourceVersion=" + revision();
            try (InputStream in =
                    api.stream(keys.all() + query, "application/json", Duration.ofSeconds(5))) {
                if (opened(in)) {
                    read(new BufferedReader(new InputStreamReader(in, UTF_8)));
                }
            }
        } catch (ApiException e) {
            expired |= e.gone();
        } catch (IOException _) {
            // The connection is lost, and the next watch resumes.
        }
    }

    private void read(BufferedReader lines) throws IOException {
        for (int i = 0; servers.size() == 1 || i < EVENTS_BEFORE_MOVING; i++) {
            String line = lines.readLine();
            if (line == null) {
                return;
            }
            JsonNode event = Json.parse(line);
            String type = Trees.text(event, "type");
            if (type.equals("ERROR")) {
                expired = Trees.integer(event, 0, "object", "code") == 410;
                return;
            }
            add(type, Change.of(event.path("object")));
        }
    }

    private synchronized boolean opened(InputStream in) {
        stream = in;
        return !stopped;
    }

    private synchronized void begin(long revision) {
        stretches.add(new Stretch(revision));
    }

    private synchronized void add(String type, Change change) {
        Stretch stretch = stretches.getLast();
        stretch.to = change.revision();
        if (!type.equals("BOOKMARK")) {
            stretch.changes.add(type.equals("DELETED") ? change.asDeletion(stretch.to) : change);
        }
    }

    synchronized long revision() {
        return stretches.getLast().to;
    }

    void stop() {
        synchronized (this) {
            stopped = true;
            try {
                if (stream != null) {
                    stream.close();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        loop.stop();
    }

    /**
     * @param stored all changes of the history, from etcd
     */
    synchronized void verify(List<Change> stored, Tally tally) {
        long last = stored.getLast().revision();
        for (Stretch stretch : stretches) {
            List<Change> seen = stretch.changes.stream().filter(c -> c.revision() <= last).toList();
            List<Change> due =
                    stored.stream()
                            .filter(c -> c.revision() > stretch.from && c.revision() <= stretch.to)
                            .toList();
            int same = 0;
            while (same < Math.min(seen.size(), due.size())
                    && seen.get(same).equals(due.get(same))) {
                same++;
            }
            assertThat(seen.stream().skip(same).limit(3).toList())
                    .as("the changes that the watcher %s saw, from the first wrong one", id)
                    .isEqualTo(due.stream().skip(same).limit(3).toList());
            tally.add("watched changes", seen.size());
        }
        tally.add("watches that got a 410", stretches.size() - 1);
    }

    synchronized int seen() {
        return stretches.stream().mapToInt(stretch -> stretch.changes.size()).sum();
    }

    @Override
    public String toString() {
        return id;
    }
}
