package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Follows the CustomResourceDefinitions: accepts their names, has their resources served, writes
 * their status, and removes the instances of one that is deleted. Called only by the informer's
 * thread, except for {@link #serveAhead}.
 */
final class DefinitionController implements Informer.Sink {

    private static final int STATUS_WRITERS = 8;

    private final InstalledDefinitions installed;
    private final CustomStores stores;
    private final DefinitionWriter writer;
    private final InstanceCleanup cleanup;
    private final Environment environment;
    private final Log log;
    private final Map<String, ObjectNode> definitions = new LinkedHashMap<>();

    /** Definitions whose status {@link #settle} has decided but nobody has written yet, by name. */
    private final Map<String, ObjectNode> decided = new LinkedHashMap<>();

    /** Whether the informer has taken over {@link #installed}; guarded by this. */
    private boolean following;

    DefinitionController(
            InstalledDefinitions installed,
            CustomStores stores,
            DefinitionWriter writer,
            InstanceCleanup cleanup,
            Environment environment,
            Log log) {
        this.installed = installed;
        this.stores = stores;
        this.writer = writer;
        this.cleanup = cleanup;
        this.environment = environment;
        this.log = log;
    }

    @Override
    public ObjectNode read(StoredObject definition) {
        return DeclaredSchema.read(definition);
    }

    /**
     * Serves one definition before the informer has delivered all of them.
     *
     * @return false if that is too late, or if something must be decided about the definition
     */
    synchronized boolean serveAhead(String name, ObjectNode definition) {
        if (following || needsDecision(definition)) {
            return false;
        }
        installed.serveAhead(name, definition);
        return true;
    }

    private static boolean needsDecision(ObjectNode definition) {
        return !DefinitionStatus.settled(definition)
                || DefinitionStatus.has(definition, "Terminating");
    }

    @Override
    public void replace(Map<String, ObjectNode> objects) {
        synchronized (this) {
            following = true;
        }
        definitions.clear();
        definitions.putAll(objects);
        installed.names().stream()
                .filter(name -> !objects.containsKey(name))
                .forEach(installed::remove);
        prepareAll(objects);
        // Skip definitions that are accepted already: they stay so, and deciding on one
        // compares it with all others, of which there may be a thousand.
        objects.values().stream()
                .filter(DefinitionController::needsDecision)
                .toList()
                .forEach(this::settle);
        caughtUp();
    }

    @Override
    public void put(String key, ObjectNode object) {
        ObjectNode before = definitions.put(key, object);
        settle(object);
        if (before != null
                && !acceptedNames(before)
                        .equals(acceptedNames(definitions.getOrDefault(key, object)))) {
            offerFreedNames();
        }
    }

    private static JsonNode acceptedNames(ObjectNode definition) {
        return definition.path("status").path("acceptedNames");
    }

    @Override
    public void remove(String key) {
        definitions.remove(key);
        installed.remove(key);
        offerFreedNames();
    }

    private void offerFreedNames() {
        List.copyOf(definitions.values()).stream()
                .filter(each -> !DefinitionStatus.settled(each))
                .forEach(this::settle);
    }

    @Override
    public void caughtUp() {
        publishDecided();
    }

    /**
     * Publishes the accepted definitions, and only then writes their conditions, so that whoever
     * sees the conditions can use the resource. The writes run in parallel, because otherwise
     * somebody who creates a thousand definitions would wait long for the last.
     */
    private void publishDecided() {
        installed.publish();
        if (decided.isEmpty()) {
            return;
        }
        try (ExecutorService writers =
                Executors.newFixedThreadPool(STATUS_WRITERS, Thread.ofVirtual().factory())) {
            decided.forEach((name, wanted) -> writers.execute(() -> write(name, wanted)));
        }
        decided.clear();
    }

    /** Prepares all definitions; a thousand at the start are published once, not one by one. */
    private void prepareAll(Map<String, ObjectNode> objects) {
        for (Map.Entry<String, ObjectNode> each : objects.entrySet()) {
            if (DefinitionStatus.has(each.getValue(), "Established")) {
                try {
                    installed.prepare(each.getKey(), each.getValue());
                } catch (RuntimeException e) {
                    log.debug(
                            "can't serve a custom resource yet",
                            "definition",
                            each.getKey(),
                            "err",
                            e);
                }
            }
        }
    }

    /** Decides on a definition; {@link #publishDecided} publishes and writes the result. */
    private void settle(ObjectNode definition) {
        String name = definition.path("metadata").path("name").asString("");
        try {
            boolean terminating = DefinitionStatus.has(definition, "Terminating");
            stores.terminating(resource(definition), terminating || Meta.deleting(definition));
            if (terminating) {
                if (DefinitionStatus.has(definition, "Established")) {
                    installed.prepare(name, definition);
                }
                installed.publish();
                cleanup.begin(definition);
                return;
            }
            ObjectNode wanted = definition.deepCopy();
            List<ObjectNode> others =
                    definitions.entrySet().stream()
                            .filter(each -> !each.getKey().equals(name))
                            .map(Map.Entry::getValue)
                            .toList();
            DefinitionStatus.accept(wanted, others, environment.now());
            if (DefinitionStatus.has(wanted, "Established")) {
                installed.prepare(name, wanted);
            }
            if (!wanted.path("status").equals(definition.path("status"))) {
                decided.put(name, wanted);
                // Until the informer delivers the new status, the accepted names must count as
                // taken.
                definitions.put(name, wanted);
            }
        } catch (RuntimeException e) {
            log.error("can't serve a custom resource", "definition", name, "err", e);
        }
    }

    private static GroupResource resource(ObjectNode definition) {
        JsonNode spec = definition.path("spec");
        return new GroupResource(
                spec.path("group").asString(""), spec.path("names").path("plural").asString(""));
    }

    private void write(String name, ObjectNode wanted) {
        try {
            writer.update(
                    "status",
                    name,
                    next -> {
                        boolean same =
                                Meta.generation(next) == Meta.generation(wanted)
                                        && Meta.uid(next).equals(Meta.uid(wanted));
                        if (same && !DefinitionStatus.has(next, "Terminating")) {
                            // A client may have changed storedVersions meanwhile.
                            Trees.child(next, "status")
                                    .setAll(
                                            Trees.child(wanted, "status")
                                                    .deepCopy()
                                                    .retain("acceptedNames", "conditions"));
                        }
                    });
        } catch (ApiException e) {
            // Somebody else has changed the definition; the informer will deliver its new state.
            log.debug("can't write the status of a definition", "definition", name, "err", e);
        } catch (RuntimeException e) {
            log.error("can't write the status of a definition", "definition", name, "err", e);
        }
    }
}
