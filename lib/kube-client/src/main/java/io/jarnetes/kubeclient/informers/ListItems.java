package io.jarnetes.kubeclient.informers;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads a list while it arrives, because its text is several times the size of its trees. */
final class ListItems {
    private ListItems() {}

    /**
     * @param items receives each result of {@link CompactTrees#readApiObject}
     * @return the list's metadata
     * @throws IOException if the list is incomplete; some items may have been passed on by then
     */
    static JsonNode read(InputStream body, CompactTrees trees, Consumer<ObjectNode> items)
            throws IOException {
        try (JsonParser parser = Json.parser(body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw invalid();
            }
            JsonNode metadata = Trees.object();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                if (parser.nextToken() == JsonToken.START_ARRAY && name.equals("items")) {
                    readItems(parser, trees, items);
                } else if (name.equals("metadata")) {
                    metadata = trees.read(parser);
                } else {
                    parser.skipChildren();
                }
            }
            if (parser.nextToken() != null) {
                throw invalid();
            }
            return metadata;
        } catch (JacksonIOException e) {
            throw new IOException(e.getOriginalMessage(), e);
        } catch (JacksonException e) {
            // The parser's message may quote a part of a Secret.
            throw invalid();
        }
    }

    private static void readItems(
            JsonParser parser, CompactTrees trees, Consumer<ObjectNode> items) {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() == JsonToken.START_OBJECT) {
                items.accept(trees.readApiObject(parser));
            } else {
                parser.skipChildren();
            }
        }
    }

    private static IOException invalid() {
        return new IOException("invalid response: not a JSON object, or nested too deeply");
    }
}
