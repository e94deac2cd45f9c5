package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceTable;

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
}
