package io.jarnetes.kubeclient.informers;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubeclient.http.Body;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lists a resource, then watches it from there; watches again from the last resourceVersion when
 * the stream ends, and lists again when that version has expired.
 */
final class Reflector implements Runnable, AutoCloseable {

    /** Receives the objects. It may refuse one with an {@link ApiException}. */
    interface Sink {
        /** The object that the sink has in the same version, or else the given one. */
        KubeObject reuse(KubeObject listed);

        void replace(List<KubeObject> current);

        /** A list has ended, with {@link #replace} or with a failure. */
        void listEnded();

        void changed(KubeObject object);

        void removed(KubeObject object);

        /** All changes up to this resourceVersion have been delivered. */
        void reached(String version);
    }

    /** How much of each object the server sends. */
    enum Content {
        OBJECTS("application/json", "application/json"),
        METADATA(ApiClient.METADATA_LIST, ApiClient.METADATA);

        private final String ofList;
        private final String ofWatch;

        Content(String ofList, String ofWatch) {
            this.ofList = ofList;
            this.ofWatch = ofWatch;
        }
    }

    private static final Duration HEAD_TIMEOUT = Duration.ofSeconds(60);
    private static final String PAGE_LIMIT = "&limit=5000";

    /** Metadata is listed for every resource, so the list may come from an aggregated API. */
    static final long MAX_METADATA_BYTES = Runtime.getRuntime().maxMemory() / 3;

    private static final int WATCH_SECONDS = 300;
    private static final long FIRST_BACKOFF_MILLIS = 20;
    private static final long LAST_BACKOFF_MILLIS = 10_000;

    /** Failures that last less are usual while a server starts or stops. */
    private static final long REPORTED_BACKOFF_MILLIS = 1_000;

    /** Prevents a tight loop if a server closes every watch at once. */
    private static final long SHORT_WATCH_NANOS = 1_000_000_000;

    private final ApiClient client;
    private final Resource resource;
    private final String path;
    private final String query;
    private final Content content;
    private final Log log;
    private final Sink sink;
    private final PartTable parts;
    private final Semaphore retries = new Semaphore(0);
    private volatile boolean closed;
    private boolean listed;
    private volatile boolean failing;
    private volatile @Nullable InputStream stream;
    private volatile String delivered = "";

    Reflector(
            ApiClient client,
            Resource resource,
            String path,
            String query,
            Content content,
            PartTable parts,
            Log log,
            Sink sink) {
        this.client = client;
        this.resource = resource;
        this.path = path;
        this.query = query;
        this.content = content;
        this.parts = parts;
        this.log = log;
        this.sink = sink;
    }

    @Override
    public void run() {
        long backoff = FIRST_BACKOFF_MILLIS;
        String version = "";
        try {
            while (!closed) {
                try {
                    if (version.isEmpty()) {
                        try {
                            version = list();
                        } finally {
                            sink.listEnded();
                        }
                    }
                    long opened = System.nanoTime();
                    version = watch(version);
                    if (System.nanoTime() - opened < SHORT_WATCH_NANOS) {
                        Thread.sleep(backoff);
                    }
                    backoff = FIRST_BACKOFF_MILLIS;
                } catch (ApiException e) {
                    if (e.gone()) {
                        version = "";
                        continue;
                    }
                    if (closed) {
                        return;
                    }
                    failing = true;
                    if (e.code() == 404 && resource.optional()) {
                        // Nobody must wait for it, but a restarted server may serve it.
                        sink.replace(List.of());
                    } else {
                        report(e, backoff);
                    }
                    if (e.code() != 0 && !e.tooManyRequests()) {
                        version = "";
                    }
                    boolean woken =
                            retries.tryAcquire(
                                    Math.max(backoff, e.retryAfter().toMillis())
                                            + ThreadLocalRandom.current().nextLong(backoff),
                                    TimeUnit.MILLISECONDS);
                    backoff =
                            woken
                                    ? FIRST_BACKOFF_MILLIS
                                    : Math.min(backoff * 2, LAST_BACKOFF_MILLIS);
                }
            }
        } catch (InterruptedException | StoppedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The path and the selectors of what is watched. */
    String address() {
        return query.isEmpty() ? path : path + "?" + query;
    }

    /** Whether it is closed, or has failed to list or watch and hasn't succeeded since. */
    boolean failing() {
        return failing || closed;
    }

    /** Ends the back-off after a failure. It counts as failing again only if the next try fails. */
    void reconnect() {
        if (failing) {
            failing = false;
            retries.release();
        }
    }

    boolean watching() {
        return stream != null;
    }

    /** The version of the last list or event that the sink is done with; empty before the first. */
    String delivered() {
        return delivered;
    }

    private void report(ApiException failure, long backoff) {
        log.log(
                backoff < REPORTED_BACKOFF_MILLIS ? Log.Level.DEBUG : Log.Level.ERROR,
                "Failed to watch",
                "type",
                resource.groupResource(),
                "err",
                failure.getMessage());
    }

    /** A new watch would meet the same event, and no later one would ever arrive. */
    private void skip(String reason) {
        log.error(
                "Skipping an unreadable watch event",
                "type",
                resource.groupResource(),
                "err",
                reason);
    }

    /**
     * The first list may come from a cache that is behind. Later ones ask for the newest state,
     * because an older one would bring back objects whose deletion the handlers have seen.
     *
     * <p>A server ends each response after a minute, and ignores a limit for the first kind of
     * list. So the second kind, in pages, also follows a first list that was cut off.
     */
    private String list() {
        List<KubeObject> objects = new ArrayList<>();
        CompactTrees trees =
                new CompactTrees(
                        parts, content == Content.METADATA ? MAX_METADATA_BYTES : Long.MAX_VALUE);
        JsonNode metadata =
                page(
                        listed ? "resourceVersion=" + PAGE_LIMIT : "resourceVersion=0",
                        trees,
                        objects);
        while (!Trees.text(metadata, "continue").isEmpty()) {
            String token = Resource.escape(Trees.text(metadata, "continue"));
            metadata = page("continue=" + token + PAGE_LIMIT, trees, objects);
        }
        String version = Trees.text(metadata, "resourceVersion");
        sink.replace(objects);
        sink.reached(version);
        delivered = version;
        return version;
    }

    /** Adds the objects of one response, and returns its metadata. */
    private JsonNode page(String options, CompactTrees trees, List<KubeObject> objects) {
        return client.list(
                path + "?" + options + (query.isEmpty() ? "" : "&" + query),
                content.ofList,
                body -> {
                    listed = true;
                    return ListItems.read(
                            body, trees, item -> objects.add(sink.reuse(taken(item))));
                });
    }

    /**
     * Items of a list have neither kind nor apiVersion, and objects of metadata alone have those of
     * PartialObjectMetadata.
     */
    private KubeObject taken(ObjectNode object) {
        CompactTrees trees = new CompactTrees(parts);
        if (content == Content.METADATA || !object.has("kind")) {
            object.set("apiVersion", trees.text(resource.apiVersion()));
            object.set("kind", trees.text(resource.kind()));
        }
        return KubeObject.of(trees.freeze(object));
    }

    /** Watches until the stream ends; returns the version from which to continue. */
    private String watch(String from) {
        int seconds = WATCH_SECONDS + ThreadLocalRandom.current().nextInt(WATCH_SECONDS);
        String address =
                path
                        + "?watch=1&allowWatchBookmarks=true&resourceVersion="
                        + Resource.escape(from)
                        + "&timeoutSeconds="
                        + seconds
                        + (query.isEmpty() ? "" : "&" + query);
        String version = from;
        try (Body body = client.stream(address, content.ofWatch, HEAD_TIMEOUT);
                WatchLines lines = new WatchLines(body, parts, this::skip)) {
            // The server should have ended the watch by then. HTTP/1.1 has no pings to notice it.
            body.limitSilence(HEAD_TIMEOUT.plusSeconds(seconds));
            stream = body;
            failing = false;
            if (closed) {
                return version;
            }
            ObjectNode event = lines.next();
            while (event != null) {
                version = event(event);
                event = lines.next();
            }
            return version;
        } catch (IOException e) {
            if (closed) {
                return version;
            }
            log.debug("Watch ended", "type", resource.groupResource(), "err", e.getMessage());
            return version;
        } finally {
            stream = null;
        }
    }

    private String event(ObjectNode event) {
        String type = Trees.text(event, "type");
        if (!(event.path("object") instanceof ObjectNode object)) {
            throw ApiException.unreachable("watch", new IOException("an event without an object"));
        }
        if (type.equals("ERROR")) {
            throw ApiException.of(Trees.integer(object, 500, "code"), object);
        }
        KubeObject taken = taken(object);
        switch (type) {
            case "ADDED", "MODIFIED" -> sink.changed(taken);
            case "DELETED" -> sink.removed(taken);
            default -> {
                // A BOOKMARK only carries a resourceVersion.
            }
        }
        // Also for bookmarks. The version is reported only after its object is in the sink.
        sink.reached(taken.resourceVersion());
        delivered = taken.resourceVersion();
        return taken.resourceVersion();
    }

    @Override
    public void close() {
        closed = true;
        InputStream open = stream;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                log.debug("Can't close a watch", "err", e.getMessage());
            }
        }
    }
}
