package io.jarnetes.apiserver.server.registry.resource;

import io.jarnetes.apiserver.server.registry.core.volumes.VolumeDrivers;
import io.jarnetes.apiserver.server.registry.validation.DeclaredFormats;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The lists and names that classes, slices and claims have in common. */
final class DeviceParts {

    /** The limit of most lists and maps. */
    static final int MAX_ITEMS = 32;

    static final List<String> EFFECTS = List.of("NoExecute", "NoSchedule", "None");
    private static final int MAX_POOL_BYTES = 253;

    private static final int MAX_DATA_BYTES = 10 * 1024;
    private static final int MAX_BINDING_CONDITIONS = 4;

    private DeviceParts() {}

    /** Checks the items of a list, unless there are too many. */
    static void list(Field list, int max, Consumer<Field> rules) {
        if (list.maxItems(max)) {
            list.items().forEach(rules);
        }
    }

    /**
     * Like {@link #list}, for items that must differ.
     *
     * @param key the field in which they differ; empty for a list of texts
     */
    static void set(Field list, int max, String key, Consumer<Field> rules) {
        if (list.maxItems(max)) {
            list.items().forEach(rules);
            Set<String> seen = new HashSet<>();
            for (Field item : list.items()) {
                (key.isEmpty() ? item : item.at(key).called(item.path())).unique(seen);
            }
        }
    }

    /** A part of a text, or the key of a map, whose errors name the path of the whole. */
    static Field part(Field whole, String text) {
        return whole.holding(text);
    }

    static void pool(Field name) {
        name.needed();
        name.maxBytes(MAX_POOL_BYTES);
        if (!name.empty() && name.bytes() <= MAX_POOL_BYTES) {
            for (String each : name.text().split("/", -1)) {
                part(name, each).follows(NameRules::dns1123Subdomain);
            }
        }
    }

    /** The name of an attribute or capacity: {@code [DOMAIN/]ID}. */
    static void qualifiedName(Field name) {
        String[] parts = name.text().split("/", -1);
        if (parts.length == 1) {
            DeclaredFormats.identifier(name);
        } else if (parts.length == 2) {
            Field domain = part(name, parts[0]);
            Field id = part(name, parts[1]);
            if (domain.empty()) {
                domain.invalid("the domain must not be empty");
            } else {
                VolumeDrivers.csiName(domain);
            }
            if (id.empty()) {
                id.invalid("the name must not be empty");
            } else {
                DeclaredFormats.identifier(id);
            }
        }
    }

    static void config(Field config) {
        Field opaque = config.at("opaque");
        if (opaque.set()) {
            VolumeDrivers.csiName(opaque.at("driver"));
            data(opaque.at("parameters"));
        } else {
            opaque.required("");
        }
    }

    /** An object that only the driver understands. */
    static void data(Field data) {
        Field text = part(data, data.value().toString());
        text.maxBytes(MAX_DATA_BYTES);
        if (!data.set()) {
            data.required("");
        } else if (!data.value().isObject() && text.bytes() <= MAX_DATA_BYTES) {
            part(data, "<value omitted>").invalid("must be a valid JSON object");
        }
    }

    static void positive(Field number) {
        if (number.number() <= 0) {
            number.invalidNumber("must be greater than zero");
        }
    }

    /** The conditions for which the scheduler waits before it binds a pod. */
    static void bindingConditions(Field device) {
        Field ready = device.at("bindingConditions");
        Field failed = device.at("bindingFailureConditions");
        for (Field list : List.of(ready, failed)) {
            set(list, MAX_BINDING_CONDITIONS, "", each -> each.follows(NameRules::qualifiedName));
        }
        Set<String> awaited = new HashSet<>(ready.texts());
        for (Field each : failed.items()) {
            if (awaited.contains(each.text())) {
                each.invalid("bindingFailureConditions must not overlap with bindingConditions");
            }
        }
        if (ready.empty() && !failed.empty()) {
            ready.invalid("bindingConditions are required to use bindingFailureConditions");
        } else if (failed.empty() && !ready.empty()) {
            failed.invalid("bindingFailureConditions are required to use bindingConditions");
        }
    }
}
