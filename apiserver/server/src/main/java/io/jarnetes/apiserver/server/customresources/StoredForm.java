package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.customresources.schema.Pruning;
import io.jarnetes.apiserver.server.customresources.schema.SchemaDefaults;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adapts custom resources on their way into etcd and out of it. They keep their version until
 * somebody asks for another.
 */
record StoredForm(CustomDefinition definition, EmbeddedObjects embedded)
        implements VersionConverter {

    /** An object that is read gets the current defaults, and loses fields that are now unknown. */
    @Override
    public ObjectNode convert(ObjectNode object, GroupVersionKind to) {
        String found = GroupVersionKind.of(object).version();
        CustomVersion version =
                definition.versions().stream()
                        .filter(each -> each.name().equals(found))
                        .findFirst()
                        .orElseGet(definition::stored);
        ObjectNode read = SAME_SHAPE.convert(object, definition.kind(version));
        version.pruneStored(read, embedded);
        SchemaDefaults.apply(read, version.schema());
        if (Meta.generation(read) == 0) {
            Meta.of(read).put("generation", 1L);
        }
        return read;
    }

    /**
     * As upstream, leaves defaults, and the unknown fields that an apply has brought, to the
     * readers.
     */
    @Override
    public ObjectNode toStored(ObjectNode object, GroupVersionKind stored) {
        if (definition.stored().prunes()) {
            Pruning.pruneUntypedEntries(object, definition.stored().schema());
        }
        return object;
    }
}
