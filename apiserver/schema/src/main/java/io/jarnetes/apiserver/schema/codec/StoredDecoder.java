package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads what API servers of other Kubernetes versions have stored, as protobuf, JSON or CBOR. An
 * object of a version that the schema lacks is read as one of the version that it has.
 */
public final class StoredDecoder {
    /**
     * The versions whose differences {@link OlderForms} knows. Other alpha versions may have any
     * shape.
     */
    private static final Pattern KNOWN =
            Pattern.compile(
                    ".*/(v1|v[12]beta\\d)|coordination.k8s.io/v1alpha2"
                            + "|(admissionregistration|certificates|node|rbac|scheduling|storage(migration)?)\\..*/v1alpha1");

    /** The versions of this group differ in shape, and have a conversion of their own. */
    private static final String DEVICES = "resource.k8s.io";

    private final Schema schema;
    private final SchemaCodec codec;

    /**
     * @param object canonical
     * @param upgraded whether it was stored in another version, and so may lack defaults
     * @param partial whether unknown fields were dropped
     */
    public record Stored(ObjectNode object, boolean upgraded, boolean partial) {}

    /** Holds the table, which most servers never need. */
    private static final class BuiltIn {
        static final List<GroupVersionKind> KINDS =
                ResourceTable.known().all().stream().map(ResourceDefinition::gvk).toList();
    }

    StoredDecoder(Schema schema, SchemaCodec codec) {
        this.schema = schema;
        this.codec = codec;
    }

    public static boolean isProtobuf(byte[] value) {
        return ProtoDecoder.isEnvelope(value);
    }

    public static boolean isCbor(byte[] value) {
        return CborReader.isCbor(value);
    }

    /** The version in which a kind is served today; empty if it isn't built in. */
    public static Optional<GroupVersionKind> preferred(GroupVersionKind stored) {
        return BuiltIn.KINDS.stream()
                .filter(kind -> kind.kind().equals(stored.kind()))
                .filter(kind ->
                        kind.group().equals(stored.group()) || stored.group().equals("extensions"))
                .findFirst();
    }

    /** The version in which a value is stored. */
    public static String apiVersion(byte[] value) throws DecodeException {
        return isProtobuf(value)
                ? ProtoDecoder.envelope(value).apiVersion()
                : tree(value).path("apiVersion").asString("");
    }

    private static JsonNode tree(byte[] value) throws DecodeException {
        return isCbor(value) ? CborReader.read(value) : new RawJson().read(value);
    }

    public Stored decode(byte[] value) throws DecodeException {
        return decode(value, _ -> {});
    }

    /**
     * @param trim removes unwanted parts from the raw tree, whose unknown fields then don't count
     */
    public Stored decode(byte[] value, Consumer<JsonNode> trim) throws DecodeException {
        if (isProtobuf(value)) {
            return protobuf(ProtoDecoder.envelope(value), trim);
        }
        JsonNode tree = tree(value);
        trim.accept(tree);
        return decode(tree);
    }

    /**
     * @param tree may be changed
     */
    public Stored decode(JsonNode tree) throws DecodeException {
        GroupVersionKind stored = GroupVersionKind.of(tree);
        if (!(tree instanceof ObjectNode object) || stored.kind().isEmpty()) {
            throw new DecodeException("it is not an object with a kind");
        }
        return typed(
                object,
                stored,
                schema.type(stored).isPresent() ? stored : successor(stored),
                false);
    }

    private Stored protobuf(ProtoDecoder.Envelope envelope, Consumer<JsonNode> trim)
            throws DecodeException {
        GroupVersionKind stored = GroupVersion.parse(envelope.apiVersion()).kind(envelope.kind());
        TypeSchema type = codec.inProtobuf(stored).orElse(null);
        if (type != null) {
            return protobuf(envelope, new ProtoDecoder(schema), type, stored, stored, trim);
        }
        GroupVersionKind kind = stored.group().equals(DEVICES) ? stored : successor(stored);
        OlderNumbers numbers = new OlderNumbers(stored.version());
        TypeSchema similar =
                schema.type(kind)
                        .map(own -> numbers.message(schema, own.name()))
                        .filter(message -> numbers.field(message, 1) != null)
                        .orElseThrow(() -> SchemaCodec.notRegistered(stored));
        return protobuf(envelope, new ProtoDecoder(schema, numbers), similar, stored, kind, trim);
    }

    private Stored protobuf(
            ProtoDecoder.Envelope envelope,
            ProtoDecoder decoder,
            TypeSchema type,
            GroupVersionKind stored,
            GroupVersionKind kind,
            Consumer<JsonNode> trim)
            throws DecodeException {
        ObjectNode tree = decoder.struct(type, envelope.raw()).put("kind", kind.kind());
        trim.accept(tree);
        return typed(tree, stored, kind, decoder.skipped(tree));
    }

    private Stored typed(
            ObjectNode tree, GroupVersionKind stored, GroupVersionKind kind, boolean partial)
            throws DecodeException {
        tree.put("apiVersion", kind.apiVersion());
        boolean upgraded = !kind.equals(stored);
        if (upgraded) {
            try {
                OlderForms.upgrade(stored, tree);
            } catch (RuntimeException e) {
                // The types of the fields can be checked only after the upgrade.
                throw new DecodeException("it is not a valid " + stored);
            }
        }
        Decoded decoded = codec.decodeStored(tree, kind);
        return new Stored(decoded.object(), upgraded, partial || !decoded.strictErrors().isEmpty());
    }

    /** The preferred version of a built-in kind, or else the given one. */
    private static GroupVersionKind successor(GroupVersionKind stored) throws DecodeException {
        Optional<GroupVersionKind> preferred = preferred(stored);
        // CRDs are still stored as v1beta1, and have a conversion of their own.
        if (preferred.isEmpty() || stored.kind().equals("CustomResourceDefinition")) {
            return stored;
        }
        if (!KNOWN.matcher(stored.apiVersion()).matches()) {
            throw SchemaCodec.notRegistered(stored);
        }
        return preferred.get();
    }
}
