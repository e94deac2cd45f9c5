package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.yaml.Nesting;
import io.jarnetes.kubemodel.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and changes parts of an object's JSON without building a tree. */
final class StoredJson {

    /** The fields of ObjectMeta that Go writes before resourceVersion. */
    private static final Set<String> BEFORE =
            Set.of("name", "generateName", "namespace", "selfLink", "uid");

    private static final JsonFactory FACTORY = Nesting.factory().build();

    private StoredJson() {}

    /**
     * Copies {@code json} with {@code "resourceVersion"} at the place where Go writes it.
     *
     * @param json a stored object, which has a resourceVersion only if it was put by hand
     * @throws StorageException CORRUPT if it isn't an object with metadata
     */
    static byte[] withRevision(byte[] json, long revision) {
        try (JsonParser parser = inMetadata(json)) {
            boolean first = true;
            JsonToken token;
            while ((token = parser.nextToken()) == JsonToken.PROPERTY_NAME
                    && BEFORE.contains(parser.currentName())) {
                first = false;
                parser.nextToken();
                parser.skipChildren();
            }
            int at = (int) parser.currentTokenLocation().getByteOffset();
            if ("resourceVersion".equals(parser.currentName())
                    && parser.nextToken() == JsonToken.VALUE_STRING) {
                return replaceRevision(json, revision);
            }
            return splice(json, at, first, token == JsonToken.END_OBJECT, revision);
        }
    }

    /** {@code json}, which has a resourceVersion, with another one. */
    static byte[] replaceRevision(byte[] json, long revision) {
        try (JsonParser parser = inMetadata(json)) {
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean found = parser.currentName().equals("resourceVersion");
                parser.nextToken();
                if (!found) {
                    parser.skipChildren();
                    continue;
                }
                int from = (int) parser.currentTokenLocation().getByteOffset() + 1;
                int end = from + parser.getString().length();
                byte[] number = Long.toString(revision).getBytes(StandardCharsets.US_ASCII);
                byte[] out = new byte[json.length - (end - from) + number.length];
                System.arraycopy(json, 0, out, 0, from);
                System.arraycopy(number, 0, out, from, number.length);
                System.arraycopy(json, end, out, from + number.length, json.length - end);
                return out;
            }
        }
        throw corrupt("has no resourceVersion");
    }

    /** {@code metadata.labels}. */
    static Map<String, String> labels(byte[] json) {
        Map<String, String> labels = new HashMap<>();
        try (JsonParser parser = inMetadata(json)) {
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean found = parser.currentName().equals("labels");
                JsonToken value = parser.nextToken();
                if (!found || value != JsonToken.START_OBJECT) {
                    parser.skipChildren();
                    continue;
                }
                while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                    String key = parser.currentName();
                    parser.nextToken();
                    labels.put(key, parser.getString());
                }
                break;
            }
        }
        return Map.copyOf(labels);
    }

    /** {@code metadata} as a tree; the rest of the JSON isn't read. */
    static ObjectNode metadata(byte[] json) {
        try (JsonParser parser = inMetadata(json)) {
            return (ObjectNode) JsonText.read(parser);
        }
    }

    static StoredObject.Range metadataRange(byte[] json) {
        try (JsonParser parser = inMetadata(json)) {
            int from = (int) parser.currentTokenLocation().getByteOffset();
            parser.skipChildren();
            return new StoredObject.Range(from, (int) parser.currentLocation().getByteOffset());
        }
    }

    /** The value at a dotted path; a missing node if there is none. */
    static JsonNode at(byte[] json, String path) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json)) {
            parser.nextToken();
            for (String name : path.split("\\.", -1)) {
                if (!enter(parser, name)) {
                    return MissingNode.getInstance();
                }
            }
            return JsonText.read(parser);
        }
    }

    /** Moves from the start of an object to the value of a field; false if there is none. */
    private static boolean enter(JsonParser parser, String field) {
        if (parser.currentToken() != JsonToken.START_OBJECT) {
            return false;
        }
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            boolean found = parser.currentName().equals(field);
            parser.nextToken();
            if (found) {
                return true;
            }
            parser.skipChildren();
        }
        return false;
    }

    /** A parser at the opening brace after {@code "metadata":}. */
    private static JsonParser inMetadata(byte[] json) {
        JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), json);
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            throw corrupt("is not a JSON object");
        }
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String field = parser.currentName();
            JsonToken value = parser.nextToken();
            if (field.equals("metadata") && value == JsonToken.START_OBJECT) {
                return parser;
            }
            parser.skipChildren();
        }
        throw corrupt("has no metadata");
    }

    private static byte[] splice(
            byte[] json, int at, boolean first, boolean closes, long revision) {
        String text = "\"resourceVersion\":\"" + revision + "\"";
        if (!closes) {
            text = text + ",";
        } else if (!first) {
            text = "," + text;
        }
        byte[] piece = text.getBytes(StandardCharsets.US_ASCII);
        byte[] out = new byte[json.length + piece.length];
        System.arraycopy(json, 0, out, 0, at);
        System.arraycopy(piece, 0, out, at, piece.length);
        System.arraycopy(json, at, out, at + piece.length, json.length - at);
        return out;
    }

    private static StorageException corrupt(String what) {
        return new StorageException(StorageException.Kind.CORRUPT, "a stored object " + what);
    }
}
