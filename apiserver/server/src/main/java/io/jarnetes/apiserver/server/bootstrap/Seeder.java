package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.UpdateFunction;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import tools.jackson.databind.node.ObjectNode;

/** Reads existing objects, and creates or updates many at a time. */
final class Seeder {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Registry registry;
    private final Executor executor;

    /**
     * @param executor runs the writes in parallel
     */
    Seeder(Registry registry, Executor executor) {
        this.registry = registry;
        this.executor = executor;
    }

    Store store(String group, String resource) {
        return registry.store(group, resource);
    }

    /**
     * All objects of a resource as etcd has them, by {@code namespace/name} or {@code name}. They
     * are read as the start of a watch, because a list fails if a single value can't be decoded.
     */
    Map<String, ObjectNode> existing(String group, String resource) {
        Map<String, ObjectNode> found = new HashMap<>();
        ListOptions everything =
                new ListOptions("", "", "", "NotOlderThan", 0, "", true, true, null);
        try (ObjectWatch stream =
                store(group, resource).watch(RequestContext.internal(""), everything)) {
            while (true) {
                for (WatchEvent event : stream.next(PATIENCE)) {
                    switch (event) {
                        case WatchEvent.Change change -> {
                            ObjectNode object = change.object().tree();
                            found.put(Informer.key(object), object);
                        }
                        case WatchEvent.Bookmark end -> {
                            return found;
                        }
                        case WatchEvent.Failure failure -> throw failure.cause();
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StorageException(
                    StorageException.Kind.TIMEOUT, "interrupted while reading " + resource, e);
        }
    }

    Optional<ObjectNode> get(String group, String resource, String namespace, String name) {
        return store(group, resource).find(namespace, name);
    }

    /** An object as the cache has it, which costs etcd nothing once that is loaded. */
    Optional<StoredObject> cached(String group, String resource, String namespace, String name) {
        try {
            return Optional.of(
                    store(group, resource).get(RequestContext.internal(namespace), name, "0"));
        } catch (ApiException e) {
            if (e.is("NotFound")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Creates an object unless it exists; true if it was created. */
    boolean create(String group, String resource, ObjectNode object) {
        try {
            store(group, resource)
                    .create(
                            RequestContext.internal(Trees.namespace(object)),
                            "",
                            object.deepCopy(),
                            AdmissionHook.NONE);
            return true;
        } catch (ApiException e) {
            if (e.is("AlreadyExists")) {
                return false;
            }
            throw e;
        }
    }

    /** Creates those of the objects that don't exist. */
    void createMissing(String group, String resource, List<ObjectNode> objects) {
        Map<String, ObjectNode> found = existing(group, resource);
        List<Runnable> writes = new ArrayList<>();
        for (ObjectNode object : objects) {
            if (!found.containsKey(Informer.key(object))) {
                writes.add(() -> create(group, resource, object));
            }
        }
        all(writes);
    }

    /** Changes an object; {@code change} gets a copy of the stored one. */
    void update(
            String group, String resource, String namespace, String name, UpdateFunction change) {
        store(group, resource)
                .update(
                        RequestContext.internal(namespace),
                        name,
                        change,
                        false,
                        AdmissionHook.NONE);
    }

    /** Deletes an object, unless it has changed since it was read. */
    void delete(String group, String resource, ObjectNode object) {
        try {
            store(group, resource)
                    .delete(
                            RequestContext.internal(Trees.namespace(object)),
                            Trees.name(object),
                            new DeleteOptions(null, null, null, Meta.resourceVersion(object), null),
                            AdmissionHook.NONE);
        } catch (ApiException e) {
            if (!e.is("NotFound") && !e.is("Conflict")) {
                throw e;
            }
        }
    }

    /**
     * Writes the status of a cluster-scoped object.
     *
     * @param context without a field manager if {@code change} records one itself
     */
    void updateStatus(
            RequestContext context,
            String group,
            String resource,
            String name,
            UpdateFunction change) {
        registry.find(new GroupResource(group, resource), "status")
                .ifPresent(store -> store.update(context, name, change, false, AdmissionHook.NONE));
    }

    /** Runs all tasks in parallel and waits for them; then throws the first failure. */
    void all(List<Runnable> tasks) {
        CompletableFuture<?>[] running =
                tasks.stream()
                        .map(task -> CompletableFuture.runAsync(task, executor))
                        .toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(running).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
