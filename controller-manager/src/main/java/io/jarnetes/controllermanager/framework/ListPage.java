package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import tools.jackson.databind.node.ObjectNode;

/**
 * One page of a list from the API server. A whole list may not fit into memory.
 *
 * @param address the path and query that select these items
 */
public record ListPage(String address, List<KubeObject> items) {
    /** Few enough that even a busy server deletes them within the time limit of one request. */
    private static final int MAX_ITEMS = 200;

    /** Even metadata can be large: kubectl apply copies the whole object into an annotation. */
    private static final int FIRST_ITEMS = 10;

    private static final long PAGE_BYTES = 2 << 20;

    /** The pages of a list. Each is requested when the iteration reaches it. */
    public static Iterable<ListPage> all(ApiClient client, String path, String accept) {

        return () ->
                new Iterator<>() {
                    private String address = path + "?limit=" + FIRST_ITEMS;

                    @Override
                    public boolean hasNext() {
                        return !address.isEmpty();
                    }

                    @Override
                    public ListPage next() {
                        if (!hasNext()) {
                            throw new NoSuchElementException();
                        }
                        ObjectNode list = client.get(address, accept);
                        ListPage page =
                                new ListPage(
                                        address,
                                        Trees.objects(list, "items").stream()
                                                .map(KubeObject::of)
                                                .toList());
                        String token = Trees.text(list, "metadata", "continue");
                        address =
                                token.isEmpty()
                                        ? ""
                                        : path
                                                + "?limit="
                                                + nextLimit(list)
                                                + "&continue="
                                                + URLEncoder.encode(token, StandardCharsets.UTF_8);
                        return page;
                    }
                };
    }

    /** Pages grow in steps, because the next objects may be larger than the last ones. */
    private static int nextLimit(ObjectNode list) {
        long items = list.path("items").size();
        long fitting = items * PAGE_BYTES / Json.bytes(list).length;
        return Math.clamp(Math.min(fitting, 2 * items), 1, MAX_ITEMS);
    }
}
