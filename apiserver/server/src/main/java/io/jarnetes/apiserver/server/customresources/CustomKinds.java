package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.customresources.schema.CustomShape;
import io.jarnetes.apiserver.server.registry.managedfields.ManagedKinds;
import io.jarnetes.apiserver.server.registry.managedfields.Shape;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The custom kinds beside the built-in ones, for the tracking of managers.
 *
 * @param versions null for kinds that aren't custom
 */
record CustomKinds(
        ManagedKinds builtIn,
        Function<GroupVersionKind, @Nullable CustomVersion> versions,
        CustomConverter converter)
        implements ManagedKinds {

    /** Any kind would do; all have the same apiVersion, kind and metadata. */
    private static final GroupVersionKind WITH_METADATA =
            new GroupVersionKind("", "v1", "ConfigMap");

    @Override
    public @Nullable Shape shape(GroupVersionKind kind) {
        CustomVersion version = versions.apply(kind);
        if (version == null) {
            return builtIn.shape(kind);
        }
        return new CustomShape(
                version.schema(),
                !version.prunes(),
                Objects.requireNonNull(builtIn.shape(WITH_METADATA)));
    }

    @Override
    public List<String> ignored(GroupVersionKind kind, String subresource) {
        CustomVersion version = versions.apply(kind);
        if (version == null) {
            return builtIn.ignored(kind, subresource);
        }
        if (subresource.equals("status")) {
            return List.of("metadata", "spec");
        }
        return version.status() ? List.of("status") : List.of();
    }

    @Override
    public ObjectNode convert(ObjectNode object, GroupVersionKind to) {
        if (versions.apply(to) == null) {
            return builtIn.convert(object, to);
        }
        // Webhooks never see the empty object with which a new one is compared.
        return object.path("metadata").isEmpty()
                ? VersionConverter.SAME_SHAPE.convert(object.deepCopy(), to)
                : converter.unpruned(List.of(object.deepCopy()), to).getFirst();
    }
}
