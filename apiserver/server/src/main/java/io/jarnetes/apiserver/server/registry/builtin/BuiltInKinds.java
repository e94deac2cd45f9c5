package io.jarnetes.apiserver.server.registry.builtin;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.conversion.Conversion;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.managedfields.ManagedKinds;
import io.jarnetes.apiserver.server.registry.managedfields.Shape;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The built-in kinds, for the tracking of managers. */
public final class BuiltInKinds implements ManagedKinds {

    private static final Map<GroupVersionKind, Declaration> DECLARED =
            ResourceTable.known().all().stream()
                    .filter(ResourceDefinition::isStored)
                    .collect(
                            Collectors.toUnmodifiableMap(
                                    ResourceDefinition::gvk, Declarations::of));

    private final Schema schema;
    private final Conversion conversion;

    public BuiltInKinds(Schema schema, TreeCodec codec) {
        this.schema = schema;
        this.conversion = new Conversion(codec);
    }

    @Override
    public @Nullable Shape shape(GroupVersionKind kind) {
        return schema.type(kind).map(type -> Shape.ofBuiltIn(schema, type)).orElse(null);
    }

    @Override
    public List<String> ignored(GroupVersionKind kind, String subresource) {
        Declaration declared = DECLARED.get(kind);
        return declared == null
                ? List.of()
                : declared.notOwned().getOrDefault(subresource, List.of());
    }

    @Override
    public ObjectNode convert(ObjectNode object, GroupVersionKind to) {
        try {
            return conversion.convert(object.deepCopy(), to);
        } catch (IllegalArgumentException e) {
            // An applied value can have the right shape and still be unreadable, such as a time.
            throw ApiException.unclassified(String.valueOf(e.getMessage()));
        }
    }
}
