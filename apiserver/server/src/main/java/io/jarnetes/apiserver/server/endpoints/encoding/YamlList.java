package io.jarnetes.apiserver.server.endpoints.encoding;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * A list in YAML, of which only one item is in memory at a time. Each is encoded as the only item
 * of the list, so that it is indented and folded as it would be among the others.
 *
 * @param list without items
 * @param custom whether the items keep their kind and apiVersion
 */
record YamlList(
        TreeCodec codec,
        Versions versions,
        ObjectNode list,
        List<StoredObject> items,
        boolean custom)
        implements Body {

    private static final String BEFORE = "\nitems:\n";
    private static final String AFTER = "\nkind: ";

    @Override
    public void writeTo(Consumer<byte[]> out) {
        if (items.isEmpty()) {
            list.putArray("items");
            out.accept(codec.encode(list, MediaType.YAML));
        }
        Iterator<StoredObject> left = items.iterator();
        for (int i = 0; i < items.size(); i++) {
            ObjectNode item = versions.tree(left.next());
            list.putArray("items").add(custom ? item : item.remove(List.of("kind", "apiVersion")));
            byte[] yaml = codec.encode(list, MediaType.YAML);
            String text = new String(yaml, ISO_8859_1);
            int from = i == 0 ? 0 : text.indexOf(BEFORE) + BEFORE.length();
            int end = i == items.size() - 1 ? yaml.length : text.lastIndexOf(AFTER) + 1;
            out.accept(Arrays.copyOfRange(yaml, from, end));
        }
    }
}
