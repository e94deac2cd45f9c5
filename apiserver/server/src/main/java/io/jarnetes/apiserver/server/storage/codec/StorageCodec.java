package io.jarnetes.apiserver.server.storage.codec;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.StoredDecoder;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between trees in the hub version and the unencrypted value in etcd. It reads all that
 * {@link StoredDecoder} does, and writes JSON or protobuf.
 */
public final class StorageCodec {

    private final TreeCodec codec;
    private final ServedForm served;
    private final GroupVersionKind hub;
    private final GroupVersionKind stored;
    private final VersionConverter converter;
    private final MediaType mediaType;
    private final byte[] hubHead;
    private final RecentValues recent = new RecentValues();

    /** Whether the kind is built in; custom resources have no protobuf form. */
    private final boolean builtIn;

    /**
     * Whether the objects are CustomResourceDefinitions, whose stored version isn't in any schema.
     */
    private final boolean definitions;

    /** Whether even the values that this server writes lack defaults. */
    private final boolean defaulted;

    /** Whether the values of other servers may. */
    private final boolean othersDefaulted;

    /**
     * A decoded value.
     *
     * @param json compact, in the hub version, and without resourceVersion
     * @param partial whether unknown fields were dropped
     */
    public record Read(byte[] json, boolean partial) {}

    /**
     * @param defaults for trees in the hub version
     * @param hub the version of the trees
     * @param stored the version that is written to etcd
     * @param mediaType the encoding that is written; JSON if the kind has no protobuf form
     */
    public StorageCodec(
            TreeCodec codec,
            Defaulting defaults,
            GroupVersionKind hub,
            GroupVersionKind stored,
            VersionConverter converter,
            MediaType mediaType) {
        this.codec = codec;
        this.served = new ServedForm(codec, defaults, converter);
        this.hub = hub;
        this.stored = stored;
        this.converter = converter;
        this.builtIn = codec.hasProtobuf(stored);
        this.definitions = !builtIn && codec.hasProtobuf(hub);
        this.defaulted = builtIn && ServedForm.NEVER_COMPLETE.contains(hub.kind());
        this.othersDefaulted = builtIn && ServedForm.mayLackDefaults(hub.kind());
        // Upstream's aggregator stores JSON, whatever --storage-media-type says.
        boolean protobuf = builtIn && !stored.group().equals("apiregistration.k8s.io");
        this.mediaType =
                mediaType == MediaType.PROTOBUF && protobuf ? MediaType.PROTOBUF : MediaType.JSON;
        String head =
                "{\"kind\":\"" + hub.kind() + "\",\"apiVersion\":\"" + hub.apiVersion() + "\",";
        this.hubHead = head.getBytes(StandardCharsets.UTF_8);
    }

    /** The value to store, without resourceVersion and selfLink, which aren't stored. */
    public byte[] encode(ObjectNode object) {
        // Make a full copy if the object is converted, which may change it, or custom, because its
        // conversion prunes it.
        boolean same = builtIn && GroupVersionKind.of(object).equals(stored);
        ObjectNode copy = same ? shallow(object) : object.deepCopy();
        if (copy.get("metadata") instanceof ObjectNode own) {
            ObjectNode metadata = shallow(own);
            metadata.remove("resourceVersion");
            metadata.remove("selfLink");
            copy.set("metadata", metadata);
        }
        if (definitions) {
            // The conversion keeps the order of the fields, so the result is canonical, too.
            ObjectNode beta = converter.convert(codec.canonical(copy), stored);
            return codec.encodeCanonical(beta, MediaType.JSON);
        }
        ObjectNode written = same ? copy : converter.toStored(copy, stored);
        byte[] bytes = codec.encode(written, mediaType);
        if (mediaType == MediaType.JSON) {
            return recent.add(withNewline(bytes));
        }
        return othersDefaulted ? recent.add(bytes) : bytes;
    }

    /** Changes a custom resource as encoding and decoding it would. */
    public ObjectNode roundTrip(ObjectNode object) {
        return converter.convert(converter.toStored(object, stored), hub);
    }

    /** Compact JSON of an object, including its resourceVersion. */
    public byte[] json(ObjectNode object) {
        return withoutNewline(codec.encode(object, MediaType.JSON));
    }

    private static ObjectNode shallow(ObjectNode object) {
        ObjectNode copy = object.objectNode();
        copy.setAll(object);
        return copy;
    }

    /**
     * @throws StorageException CORRUPT for a value that isn't an object of this kind
     */
    public Read decode(byte[] value) {
        // A value that was edited by hand may begin as ours do. If it were passed on unchecked, no
        // client could read a list or watch that contains it.
        if (!defaulted
                && startsWith(value, hubHead)
                && (recent.contains(value) || isComplete(value))) {
            return new Read(withoutNewline(value), false);
        }
        boolean binary = StoredDecoder.isProtobuf(value) || StoredDecoder.isCbor(value);
        if (!binary && !builtIn) {
            return new Read(json(converter.convert(tree(value), hub)), false);
        }
        try {
            StoredDecoder decoder = codec.stored();
            StoredDecoder.Stored found =
                    binary ? decoder.decode(value) : decoder.decode(tree(value));
            GroupVersionKind kind = GroupVersionKind.of(found.object());
            requireKind(kind.kind());
            boolean complete =
                    othersDefaulted && !defaulted && kind.equals(hub) && recent.contains(value);
            ObjectNode object = complete ? found.object() : served.of(found, hub);
            return new Read(
                    withoutNewline(codec.encodeCanonical(object, MediaType.JSON)), found.partial());
        } catch (DecodeException e) {
            // The decoder's message may quote a Secret.
            throw corrupt("it is not a valid " + hub.kind());
        }
    }

    private boolean isComplete(byte[] json) {
        return !othersDefaulted
                && !(builtIn && NewerFields.mayLack(hub.kind(), json))
                && codec.isWellTyped(json, hub);
    }

    private ObjectNode tree(byte[] json) {
        try {
            if (!(read(json) instanceof ObjectNode tree)) {
                throw corrupt("it is JSON, but not an object");
            }
            if (Trees.text(tree, "kind").isEmpty()) {
                tree.put("kind", stored.kind());
            }
            if (Trees.text(tree, "apiVersion").isEmpty()) {
                tree.put("apiVersion", stored.apiVersion());
            }
            requireKind(Trees.text(tree, "kind"));
            if (tree.putIfAbsent("metadata", Trees.object()) instanceof ObjectNode metadata) {
                metadata.remove("resourceVersion");
            }
            return tree;
        } catch (JacksonException e) {
            throw corrupt("it is neither JSON nor protobuf");
        }
    }

    private void requireKind(String kind) {
        if (!kind.equals(hub.kind())) {
            throw corrupt("it is a " + kind + ", not a " + hub.kind());
        }
    }

    /**
     * The schemas make up most of a definition, and no conversion changes them, so they stay text.
     */
    private JsonNode read(byte[] value) {
        return definitions ? JsonText.read(value, "openAPIV3Schema") : JsonText.read(value);
    }

    private static StorageException corrupt(String why) {
        return new StorageException(StorageException.Kind.CORRUPT, why);
    }

    private static boolean startsWith(byte[] value, byte[] head) {
        return value.length >= head.length
                && Arrays.equals(value, 0, head.length, head, 0, head.length);
    }

    private static byte[] withNewline(byte[] json) {
        if (json.length > 0 && json[json.length - 1] == '\n') {
            return json;
        }
        byte[] out = Arrays.copyOf(json, json.length + 1);
        out[json.length] = '\n';
        return out;
    }

    private static byte[] withoutNewline(byte[] json) {
        int end = json.length;
        while (end > 0 && json[end - 1] <= ' ') {
            end--;
        }
        return end == json.length ? json : Arrays.copyOf(json, end);
    }
}
