package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.Decoded;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.StoredDecoder;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.customresources.schema.EmbeddedObjects;
import io.jarnetes.apiserver.server.customresources.schema.SchemaDefaults;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A codec that also knows the fields of custom resources. It drops and reports all others, as for
 * built-in kinds.
 *
 * @param versions the version of a custom kind; null for other kinds
 */
record CustomCodec(TreeCodec codec, Function<GroupVersionKind, @Nullable CustomVersion> versions)
        implements TreeCodec {

    @Override
    public Decoded decode(byte[] body, MediaType type, GroupVersionKind expected)
            throws DecodeException {
        return checked(codec.decode(body, type, expected), expected);
    }

    @Override
    public Decoded decode(
            byte[] body,
            MediaType type,
            GroupVersionKind expected,
            Predicate<GroupVersionKind> alike)
            throws DecodeException {
        return checked(codec.decode(body, type, expected, alike), expected);
    }

    private Decoded checked(Decoded decoded, GroupVersionKind expected) throws DecodeException {
        GroupVersionKind found = GroupVersionKind.of(decoded.object());
        if (versions.apply(expected) != null && !found.kind().equals(expected.kind())) {
            throw ApiException.invalid(
                    found.group(),
                    found.kind(),
                    decoded.object().path("metadata").path("name").asString(""),
                    List.of(
                            FieldError.invalid(
                                    "kind", found.kind(), "must be " + expected.kind())));
        }
        return pruned(decoded);
    }

    @Override
    public Decoded decode(ObjectNode tree, GroupVersionKind expected) throws DecodeException {
        return pruned(codec.decode(tree, expected));
    }

    private Decoded pruned(Decoded decoded) throws DecodeException {
        ObjectNode object = decoded.object();
        CustomVersion version = versions.apply(GroupVersionKind.of(object));
        if (version == null) {
            return decoded;
        }
        FieldErrors found = version.prune(object, new EmbeddedObjects(codec));
        if (!found.isEmpty()) {
            throw new DecodeException(found.all().getFirst().toString());
        }
        List<String> errors = new ArrayList<>(decoded.strictErrors());
        errors.addAll(found.warnings());
        SchemaDefaults.apply(object, version.schema());
        return new Decoded(object, errors);
    }

    @Override
    public boolean isWellTyped(byte[] json, GroupVersionKind kind) {
        return codec.isWellTyped(json, kind);
    }

    @Override
    public ObjectNode canonical(ObjectNode object) {
        return codec.canonical(object);
    }

    @Override
    public byte[] encode(ObjectNode object, MediaType type) {
        return codec.encode(object, type);
    }

    @Override
    public byte[] encodeCanonical(ObjectNode object, MediaType type) {
        return codec.encodeCanonical(object, type);
    }

    @Override
    public byte[] protobufItem(ObjectNode object) {
        return codec.protobufItem(object);
    }

    @Override
    public byte[] protobufListHead(ObjectNode head, long itemsBytes) {
        return codec.protobufListHead(head, itemsBytes);
    }

    @Override
    public byte[] protobufListEnd() {
        return codec.protobufListEnd();
    }

    @Override
    public StoredDecoder stored() {
        return codec.stored();
    }

    @Override
    public boolean hasProtobuf(GroupVersionKind kind) {
        return codec.hasProtobuf(kind);
    }
}
