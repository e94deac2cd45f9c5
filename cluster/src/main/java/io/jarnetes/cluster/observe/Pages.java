package io.jarnetes.cluster.observe;

import io.jarnetes.cluster.network.Answer;
import io.jarnetes.kubemodel.Trees;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a list in pages, so that neither the memory nor the time of a request grows with it.
 *
 * @param size the objects of a page
 */
public record Pages(Function<String, Answer> get, int size) {
    /** For objects of a few kilobytes. */
    public static final int USUAL_SIZE = 200;

    /** Returns the first failure, or else a success without a body. */
    public Answer forEach(String path, Consumer<ObjectNode> taker) {
        String first = path + (path.contains("?") ? "&" : "?") + "limit=" + size;
        Answer page = get.apply(first);
        while (page.ok()) {
            page.items().forEach(taker);
            String next = Trees.text(page.json(), "metadata", "continue");
            if (next.isEmpty()) {
                return new Answer(page.code(), "", Trees.object());
            }
            page =
                    get.apply(
                            first + "&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8));
        }
        return page;
    }
}
