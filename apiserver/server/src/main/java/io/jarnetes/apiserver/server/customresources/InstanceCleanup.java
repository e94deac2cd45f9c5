package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.base.log.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * Deletes the instances of a definition that is being deleted, waits until they are gone, and then
 * removes the definition's finalizer.
 */
final class InstanceCleanup implements AutoCloseable {

    private static final String FINALIZER = "customresourcecleanup.apiextensions.k8s.io";
    private static final long FIRST_WAIT_MILLIS = 20;
    private static final long LONGEST_WAIT_MILLIS = 2_000;

    /** A page stays in memory until its last instance is deleted. */
    private static final int PAGE_INSTANCES = 50;

    private final Registry registry;
    private final DefinitionWriter definitions;
    private final Supplier<String> now;
    private final Log log;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();

    InstanceCleanup(
            Registry registry, DefinitionWriter definitions, Supplier<String> now, Log log) {
        this.now = now;
        this.registry = registry;
        this.definitions = definitions;
        this.log = log;
    }

    /** Begins the cleanup for a definition, unless it is running already. */
    void begin(ObjectNode definition) {
        String name = Meta.name(definition);
        if (Meta.finalizers(definition).contains(FINALIZER)) {
            CustomDefinition read = CustomDefinition.read(definition);
            running.computeIfAbsent(
                    name,
                    key ->
                            Thread.ofVirtual()
                                    .name("cleanup-" + name)
                                    .start(() -> run(name, read.resource())));
        }
    }

    private void run(String name, GroupResource instances) {
        try {
            reportDeletion(name);
            long wait = FIRST_WAIT_MILLIS;
            while (!finished(name, instances)) {
                // Instances may have finalizers, which others remove in their own time.
                Thread.sleep(wait);
                wait = Math.min(2 * wait, LONGEST_WAIT_MILLIS);
            }
        } catch (InterruptedException e) {
            // Closed: another server continues, or this one after its next start.
        } finally {
            running.remove(name);
        }
    }

    private boolean finished(String name, GroupResource instances) {
        try {
            Optional<Store> store = registry.find(instances, "");
            if (store.isPresent() && !empty(store.get())) {
                return false;
            }
            release(name);
            return true;
        } catch (ApiException e) {
            if (e.is("NotFound")) {
                return true;
            }
            log.warn(
                    "can't delete the instances of a definition yet",
                    "definition",
                    name,
                    "err",
                    e.getMessage());
            return false;
        }
    }

    private void reportDeletion(String name) {
        try {
            definitions.update("status", name, next -> DefinitionStatus.deleting(next, now.get()));
        } catch (ApiException e) {
            log.debug("can't write the status of a definition", "definition", name, "err", e);
        }
    }

    private static boolean empty(Store store) {
        RequestContext context = RequestContext.internal("");
        if (store.list(context, page(1, "")).items().isEmpty()) {
            return true;
        }
        String next = "";
        do {
            ListOptions page = page(PAGE_INSTANCES, next);
            next =
                    store.deleteCollection(context, DeleteOptions.DEFAULT, page, AdmissionHook.NONE)
                            .continueAtNewest();
        } while (!next.isEmpty());
        return store.list(context, page(1, "")).items().isEmpty();
    }

    private static ListOptions page(int limit, String token) {
        return new ListOptions("", "", "", "", limit, token, false, null, null);
    }

    private void release(String name) {
        definitions.update(
                "",
                name,
                next -> {
                    List<String> left = new ArrayList<>(Meta.finalizers(next));
                    left.remove(FINALIZER);
                    Meta.setFinalizers(next, left);
                });
    }

    @Override
    public void close() {
        running.values().forEach(Thread::interrupt);
    }
}
