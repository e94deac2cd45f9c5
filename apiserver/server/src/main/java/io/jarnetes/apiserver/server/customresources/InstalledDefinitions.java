package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.server.registry.Store;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The definitions that have stores, by name. Used by one thread at a time. */
final class InstalledDefinitions {

    private final ResourceTable builtIn;
    private final CustomStores stores;
    private final CustomTypes types;
    private final LocalServices services;
    private final Consumer<ServedKinds> serve;
    private final Map<String, Installed> installed = new LinkedHashMap<>();

    /** True at first, because even an empty list has to reach {@link #services}. */
    private boolean unpublished = true;

    private record Installed(
            JsonNode spec,
            CustomDefinition definition,
            Map<GroupVersionKind, Map<String, Store>> stores) {}

    /**
     * @param serve receives what requests are to see from now on
     */
    InstalledDefinitions(
            ResourceTable builtIn,
            CustomStores stores,
            CustomTypes types,
            LocalServices services,
            Consumer<ServedKinds> serve) {
        this.builtIn = builtIn;
        this.stores = stores;
        this.types = types;
        this.services = services;
        this.serve = serve;
    }

    List<String> names() {
        return List.copyOf(installed.keySet());
    }

    /** Creates the stores of a definition; {@link #publish} makes them available to requests. */
    void prepare(String name, ObjectNode definition) {
        JsonNode spec = definition.path("spec");
        Installed present = installed.get(name);
        if (present != null
                && present.spec().equals(spec)
                && present.definition().names().equals(CustomDefinition.servedNames(definition))) {
            return;
        }
        CustomDefinition read = CustomDefinition.read(definition);
        installed.put(name, new Installed(spec, read, stores.install(read)));
        unpublished = true;
    }

    /** Stops serving a definition at once. */
    void remove(String name) {
        Installed present = installed.remove(name);
        if (present != null) {
            unpublished = true;
            publish();
            CustomDefinition gone = present.definition();
            gone.versions().forEach(version -> types.forget(gone.kind(version)));
            stores.uninstall(gone);
            stores.terminating(gone.resource(), false);
        }
    }

    /** Makes all prepared definitions available to requests. */
    void publish() {
        if (!unpublished) {
            return;
        }
        unpublished = false;
        serve();
        services.want(all());
    }

    /** Serves a definition before the others are known, and so leaves the APIServices alone. */
    void serveAhead(String name, ObjectNode definition) {
        if (!installed.containsKey(name)) {
            prepare(name, definition);
            serve();
        }
    }

    private void serve() {
        Map<GroupVersionKind, Map<String, Store>> byKind = new HashMap<>();
        installed.values().forEach(each -> byKind.putAll(each.stores()));
        serve.accept(ServedKinds.of(builtIn, all(), byKind));
    }

    private List<CustomDefinition> all() {
        return installed.values().stream().map(Installed::definition).toList();
    }
}
