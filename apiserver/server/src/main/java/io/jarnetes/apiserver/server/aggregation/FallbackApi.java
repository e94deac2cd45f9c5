package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;

/** An API that this server answers itself while no aggregated server does. Upstream has none. */
public interface FallbackApi extends ApiHandler {

    GroupVersion version();

    boolean isOn();

    /** The table with this API's resources, for discovery. */
    ResourceTable addTo(ResourceTable table);
}
