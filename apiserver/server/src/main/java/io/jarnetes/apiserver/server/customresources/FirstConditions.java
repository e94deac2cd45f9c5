package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.log.Log;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Delays the response to a CRD's creation until the CRD has conditions. Install scripts go on with
 * {@code kubectl wait}, which fails if it finds none. Upstream has the same race, but a new JVM
 * would lose it far more often. The response and the watch events stay as they are.
 */
record FirstConditions(Store definitions, Clock clock, Log log) implements WriteGuard {

    /** The status may never be written, for example if etcd has just become full. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    @Override
    public void afterCreation(RequestContext context, ObjectNode stored) {
        String name = Meta.name(stored);
        String version = Meta.resourceVersion(stored);
        ListOptions changes =
                new ListOptions("", "metadata.name=" + name, version, "", 0, "", false, null, null);
        long end = System.nanoTime() + limit(context.deadline()).toNanos();
        try (ObjectWatch watch = definitions.watch(RequestContext.internal(""), changes)) {
            while (!watch.ended() && end - System.nanoTime() > 0) {
                List<WatchEvent> events = watch.next(Duration.ofNanos(end - System.nanoTime()));
                if (events.stream().anyMatch(FirstConditions::endsTheWait)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ApiException | StorageException e) {
            log.debug("can't wait for the status of a definition", "definition", name, "err", e);
        }
    }

    /** The CRD exists, so its request must not run into a time-out. */
    private Duration limit(Instant deadline) {
        Duration half = Duration.between(clock.instant(), deadline).dividedBy(2);
        return half.compareTo(LIMIT) < 0 ? half : LIMIT;
    }

    private static boolean endsTheWait(WatchEvent event) {
        if (event instanceof WatchEvent.Change change) {
            return change.type() == WatchEvent.Type.DELETED
                    || !DeclaredSchema.read(change.object())
                            .path("status")
                            .path("conditions")
                            .isEmpty();
        }
        return event instanceof WatchEvent.Failure;
    }
}
