package io.jarnetes.apiserver.server.storage.codec;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubemodel.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between trees in the hub version and the unencrypted value in etcd. It reads both JSON
 * and protobuf, and writes one of them.
 */
public final class StorageCodec {

    private static final byte[] PROTOBUF_MAGIC = {'k', '8', 's', 0};

    /**
     * Upstream sets a Job's labels and a new claim's phase only when it reads these objects, so
     * they are missing in etcd. Defaults of all other kinds are stored.
     */
    private static final Set<String> DEFAULTED_WHEN_READ = Set.of("Job", "PersistentVolumeClaim");

    private final TreeCodec codec;
    private final Defaulting defaults;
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

    private final boolean defaulted;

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
        this.defaults = defaults;
        this.hub = hub;
        this.stored = stored;
        this.converter = converter;
        this.builtIn = codec.hasProtobuf(stored);
        this.definitions = !builtIn && codec.hasProtobuf(hub);
        this.defaulted = builtIn && DEFAULTED_WHEN_READ.contains(hub.kind());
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
        return mediaType == MediaType.JSON ? recent.add(withNewline(bytes)) : bytes;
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

    /** Compact JSON in the hub version, without resourceVersion. */
    public byte[] decodeToJson(byte[] value) {
        if (isProtobuf(value)) {
            return decodeProtobuf(value);
        }
        // A value that was edited by hand may begin as ours do. If it were passed on unchecked, no
        // client could read a list or watch that contains it.
        if (!defaulted
                && startsWith(value, hubHead)
                && (recent.contains(value) || codec.isWellTyped(value, hub))) {
            return withoutNewline(value);
        }
        try {
            if (!(read(value) instanceof ObjectNode tree)) {
                throw corrupt("it is JSON, but not an object");
            }
            String kind = tree.path("kind").asString("");
            if (!kind.isEmpty() && !kind.equals(hub.kind())) {
                throw corrupt("it is a " + kind + ", not a " + hub.kind());
            }
            if (tree.get("metadata") == null) {
                tree.putObject("metadata");
            }
            return hubJson(converter.convert(tree, hub));
        } catch (JacksonException e) {
            throw corrupt("it is neither JSON nor protobuf");
        }
    }

    /**
     * The schemas make up most of a definition, and no conversion changes them, so they stay text.
     */
    private JsonNode read(byte[] value) {
        return definitions ? JsonText.read(value, "openAPIV3Schema") : JsonText.read(value);
    }

    private byte[] decodeProtobuf(byte[] value) {
        try {
            return toJson(codec.decode(value, MediaType.PROTOBUF, stored).object());
        } catch (DecodeException e) {
            throw corrupt("it is not valid protobuf of kind " + hub.kind());
        }
    }

    /** Like {@link #decodeToJson}, for a canonical tree in any version of the kind. */
    public byte[] toJson(ObjectNode tree) {
        // The tree stays canonical if it isn't converted.
        return !defaulted && GroupVersionKind.of(tree).equals(hub)
                ? withoutNewline(codec.encodeCanonical(tree, MediaType.JSON))
                : hubJson(converter.convert(tree, hub));
    }

    private byte[] hubJson(ObjectNode tree) {
        ObjectNode complete = tree;
        if (defaulted) {
            complete = codec.canonical(tree);
            defaults.apply(complete);
        }
        return withoutNewline(codec.encode(complete, MediaType.JSON));
    }

    private static StorageException corrupt(String why) {
        return new StorageException(StorageException.Kind.CORRUPT, why);
    }

    static boolean isProtobuf(byte[] value) {
        return startsWith(value, PROTOBUF_MAGIC);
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
