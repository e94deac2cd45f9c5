package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.reviews.HookClients;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts custom resources between versions as their definition says: by changing only {@code
 * apiVersion}, or by a webhook. Fields that the target version doesn't have are removed.
 *
 * @param definitions by kind; null for other kinds
 * @param versions by kind and version; null for other kinds
 * @param others converts everything else
 */
record CustomConverter(
        Function<GroupVersionKind, @Nullable CustomDefinition> definitions,
        Function<GroupVersionKind, @Nullable CustomVersion> versions,
        EmbeddedObjects embedded,
        HookClients clients,
        VersionConverter others)
        implements VersionConverter {

    /** The converter of one definition, which stays the same when that is replaced. */
    CustomConverter within(CustomDefinition definition) {
        Map<GroupVersionKind, CustomVersion> own = new HashMap<>();
        definition.versions().forEach(version -> own.put(definition.kind(version), version));
        return new CustomConverter(_ -> definition, own::get, embedded, clients, others);
    }

    @Override
    public ObjectNode convert(ObjectNode object, GroupVersionKind to) {
        return convert(List.of(object), to).getFirst();
    }

    @Override
    public List<ObjectNode> convert(List<ObjectNode> objects, GroupVersionKind to) {
        List<ObjectNode> converted = unpruned(objects, to);
        CustomVersion version = versions.apply(to);
        if (version != null) {
            // Only prune. The object got its defaults in the version in which it was read; those of
            // this version are for objects that clients send.
            converted.forEach(each -> version.pruneStored(each, embedded));
        }
        return converted;
    }

    /** Converts, and keeps the fields that the target version doesn't have. */
    List<ObjectNode> unpruned(List<ObjectNode> objects, GroupVersionKind to) {
        CustomDefinition definition = definitions.apply(to);
        if (definition == null) {
            return objects.stream().map(object -> others.convert(object, to)).toList();
        }
        boolean webhook = definition.conversion().path("strategy").asString("").equals("Webhook");
        return webhook
                ? new ConversionHook(definition.conversion().path("webhook"), clients)
                        .convert(objects, to)
                : objects.stream().map(object -> SAME_SHAPE.convert(object, to)).toList();
    }
}
