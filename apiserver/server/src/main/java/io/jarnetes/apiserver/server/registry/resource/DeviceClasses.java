package io.jarnetes.apiserver.server.registry.resource;

import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.MAX_ITEMS;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.list;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;

/** DeviceClasses: selectors and configuration that requests for devices share. */
public final class DeviceClasses implements Strategy {

    public static final Declaration KIND =
            Declaration.of("resource.k8s.io", "deviceclasses")
                    .prefix(NameRule.PATH_PREFIX)
                    .generation(Generation.SPEC)
                    .returnsDeleted()
                    .strategy(_ -> new DeviceClasses());

    private DeviceClasses() {}

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        list(spec.at("selectors"), MAX_ITEMS, DeviceSelectors::validate);
        list(spec.at("config"), MAX_ITEMS, DeviceParts::config);
    }
}
