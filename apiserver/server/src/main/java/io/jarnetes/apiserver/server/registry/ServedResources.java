package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import java.util.Optional;

/** The resources that are served now. Custom ones come and go. */
@FunctionalInterface
public interface ServedResources {

    /**
     * All of them. Just after the start, this waits until the stored definitions have been read.
     */
    ResourceTable all();

    /**
     * A table that has this resource if it is served. It never waits for a built-in one. Just after
     * the start, it may lack other custom resources.
     */
    default ResourceTable including(GroupVersion version, String resource) {
        return all();
    }

    /**
     * Those that are known now. It never waits, so it may lack custom ones just after the start.
     */
    default ResourceTable known() {
        return all();
    }

    /** What a request for this resource sees from its beginning to its end. */
    default Snapshot snapshot(GroupVersion version, String resource) {
        ResourceTable table = including(version, resource);
        return () -> table;
    }

    /** The served resources at one moment, which later changes of definitions leave alone. */
    @FunctionalInterface
    interface Snapshot {

        /** See {@link ServedResources#including}. */
        ResourceTable table();

        /** The store of a custom resource in the table. Each version has its own. */
        default Optional<Store> store(ResourceDefinition custom, String subresource) {
            return Optional.empty();
        }

        /** Runs a task for which codecs, converters, defaults and tables use this snapshot too. */
        default void run(Runnable task) {
            task.run();
        }
    }
}
