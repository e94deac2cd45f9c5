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
 * @param restart the address of a new list's first page, with a limit that suits these items
 * @param next the address of the following page. Both are empty on the last page
 */
public record ListPage(String address, List<KubeObject> items, String restart, String next) {
    /** Few enough that even a busy server deletes them within the time limit of one request. */
    private static final int MAX_ITEMS = 200;

    /** Even metadata can be large: kubectl apply copies the whole object into an annotation. */
    private static final int FIRST_ITEMS = 10;

    private static final long PAGE_BYTES = 2 << 20;

    public static String firstAddress(String path) {
        return path + "?limit=" + FIRST_ITEMS;
    }

    public static ListPage read(ApiClient client, String address, String accept) {
        ObjectNode list = client.get(address, accept);
        List<KubeObject> items = Trees.objects(list, "items").stream().map(KubeObject::of).toList();
        String token = Trees.text(list, "metadata", "continue");
        if (token.isEmpty()) {
            return new ListPage(address, items, "", "");
        }
        String restart = address.substring(0, address.indexOf('?')) + "?limit=" + nextLimit(list);
        String next = restart + "&continue=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
        return new ListPage(address, items, restart, next);
    }

    /** The pages of a list. Each is requested when the iteration reaches it. */
    public static Iterable<ListPage> all(ApiClient client, String path, String accept) {

        return () ->
                new Iterator<>() {
                    private String address = firstAddress(path);

                    @Override
                    public boolean hasNext() {
                        return !address.isEmpty();
                    }

                    @Override
                    public ListPage next() {
                        if (!hasNext()) {
                            throw new NoSuchElementException();
                        }
                        ListPage page = read(client, address, accept);
                        address = page.next();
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
