package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Objects of one resource in the version of a request. If that is the hub version, the cached bytes
 * are sent as they are; other versions are encoded once for each object and shared.
 */
public final class Versions {

    private static final byte[] OPENING = {'{'};

    private final TreeCodec codec;
    private final VersionConverter converter;
    private final GroupVersionKind hub;
    private final GroupVersionKind asked;
    private final byte[] head;

    public Versions(
            TreeCodec codec,
            VersionConverter converter,
            GroupVersionKind hub,
            ResourceDefinition definition) {
        this.codec = codec;
        this.converter = converter;
        this.hub = hub;
        this.asked = definition.gvk();
        String text =
                "{\"kind\":\"" + asked.kind() + "\",\"apiVersion\":\"" + asked.apiVersion() + "\",";
        this.head = text.getBytes(StandardCharsets.UTF_8);
    }

    /** Whether the requested version is the one in the cache. */
    public boolean same() {
        return hub.equals(asked);
    }

    /** Converts from the request's version to the store's. */
    public ObjectNode toHub(ObjectNode object) {
        if (same()) {
            return object;
        }
        // An empty list of managers resets them, so the conversion must not drop it.
        JsonNode managers = object.path("metadata").path("managedFields");
        ObjectNode converted = converter.convert(object, hub);
        if (managers.isArray()) {
            converted.withObjectProperty("metadata").set("managedFields", managers);
        }
        return converted;
    }

    /** Converts from the store's version to the request's; a Status isn't changed. */
    public ObjectNode toAsked(ObjectNode object) {
        return same() || !GroupVersionKind.of(object).equals(hub)
                ? object
                : converter.convert(object, asked);
    }

    ObjectNode tree(StoredObject object) {
        return toAsked(object.tree());
    }

    /**
     * The object in canonical form. Stored objects have it already; converted ones may lack zero
     * values of their new version.
     */
    ObjectNode canonical(StoredObject object) {
        return same() ? object.tree() : codec.canonical(tree(object));
    }

    /** The whole object, without a line feed at the end. */
    byte[] encode(StoredObject object, MediaType type) {
        if (type == MediaType.JSON) {
            return same()
                    ? object.json()
                    : object.encoding(asked.apiVersion(), o -> line(codec.encode(tree(o), type)));
        }
        // Not cached here: watches cache their whole frames, and lists their items.
        return codec.encodeCanonical(canonical(object), type);
    }

    private static byte[] line(byte[] json) {
        return json[json.length - 1] == '\n' ? Arrays.copyOf(json, json.length - 1) : json;
    }

    /** Adds the object as an item of a list, where Go leaves out kind and apiVersion. */
    void item(StoredObject object, Pieces out) {
        byte[] json = encode(object, MediaType.JSON);
        boolean usual =
                json.length > head.length
                        && Arrays.equals(json, 0, head.length, head, 0, head.length);
        if (usual) {
            out.add(OPENING);
            out.add(json, head.length, json.length);
        } else {
            out.add(json);
        }
    }

    /** The object as an item of a protobuf list. */
    byte[] protobufItem(StoredObject object) {
        return codec.protobufItem(canonical(object));
    }
}
