package io.jarnetes.apiserver.server.discovery;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceTable;
import java.util.Map;
import java.util.Set;

/** What aggregated servers add to discovery and OpenAPI; by default nothing. */
public interface OtherServers {

    /** The resources that this server serves, followed by the known ones of other servers. */
    default ResourceTable with(ResourceTable own) {
        return own;
    }

    /** The versions whose server is unavailable, so that their resources may be out of date. */
    default Set<GroupVersion> stale() {
        return Set.of();
    }

    /** What other servers add to the index of OpenAPI 3: URLs by path. */
    default Map<String, String> openApi() {
        return Map.of();
    }
}
