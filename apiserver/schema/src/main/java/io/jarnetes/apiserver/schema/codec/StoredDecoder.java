package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.GroupVersion;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.TypeSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads what API servers of other Kubernetes versions have stored, as protobuf, JSON or CBOR. An
 * object of a version that the schema lacks is read as one of the version that it has.
 */
public final class StoredDecoder {
    /** Alpha versions, and autoscaling/v2beta1, may have quite another shape. */
    private static final Pattern SIMILAR = Pattern.compile("v1(beta\\d)?|v2beta2");

    /** The beta versions of this group have another shape, too. */
    private static final String DEVICES = "resource.k8s.io";

    private final Schema schema;
    private final SchemaCodec codec;
    private final ResourceTable known = ResourceTable.known();

    public StoredDecoder(Schema schema) {
        this.schema = schema;
        this.codec = new SchemaCodec(schema);
    }

    public static boolean isCbor(byte[] value) {
        return CborReader.isCbor(value);
    }

    /**
     * @return the object in canonical form; its strict errors name the fields that were dropped
     */
    public Decoded decode(byte[] value) throws DecodeException {
        if (ProtoDecoder.isEnvelope(value)) {
            return protobuf(ProtoDecoder.envelope(value));
        }
        JsonNode tree = isCbor(value) ? CborReader.read(value) : new RawJson().read(value);
        GroupVersionKind stored = GroupVersionKind.of(tree);
        if (!(tree instanceof ObjectNode object) || stored.kind().isEmpty()) {
            throw new DecodeException("it is not an object with a kind");
        }
        return decode(object, stored, schema.type(stored).isPresent() ? stored : successor(stored));
    }

    private Decoded protobuf(ProtoDecoder.Envelope envelope) throws DecodeException {
        GroupVersionKind stored = GroupVersion.parse(envelope.apiVersion()).kind(envelope.kind());
        GroupVersionKind kind = codec.hasProtobuf(stored) ? stored : successor(stored);
        TypeSchema type = codec.inProtobuf(kind).orElseThrow(() -> SchemaCodec.notRegistered(kind));
        ProtoDecoder decoder =
                new ProtoDecoder(
                        schema, isBeta(stored, kind) ? BetaForms::numbered : TypeSchema::numbered);
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("kind", kind.kind());
        tree.setAll(decoder.struct(type, envelope.raw()));
        Decoded decoded = decode(tree, stored, kind);
        List<String> dropped = new ArrayList<>(decoded.strictErrors());
        dropped.addAll(decoder.skipped());
        return new Decoded(decoded.object(), dropped);
    }

    private Decoded decode(ObjectNode tree, GroupVersionKind stored, GroupVersionKind kind)
            throws DecodeException {
        if (isBeta(stored, kind)) {
            BetaForms.upgrade(kind.kind(), tree);
        }
        return codec.decode(tree.put("apiVersion", kind.apiVersion()), kind);
    }

    private static boolean isBeta(GroupVersionKind stored, GroupVersionKind kind) {
        return !stored.equals(kind) && stored.version().contains("beta");
    }

    /** The preferred version of a built-in kind; the given one if none is like it. */
    private GroupVersionKind successor(GroupVersionKind stored) {
        if (stored.group().equals(DEVICES) || !SIMILAR.matcher(stored.version()).matches()) {
            return stored;
        }
        return known.all().stream()
                .map(ResourceDefinition::gvk)
                .filter(kind -> kind.kind().equals(stored.kind()))
                .filter(kind ->
                        kind.group().equals(stored.group()) || stored.group().equals("extensions"))
                // CRDs are still stored as v1beta1, and have a conversion of their own.
                .filter(kind -> !kind.kind().equals("CustomResourceDefinition"))
                .findFirst()
                .orElse(stored);
    }
}
