package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.ApiClient;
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
    public static final int SIZE = 200;

    /** The pages of a list. Each is requested when the iteration reaches it. */
    public static Iterable<ListPage> all(ApiClient client, String path, String accept) {
        String first = path + "?limit=" + SIZE;
        return () ->
                new Iterator<>() {
                    private String address = first;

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
                                        : first
                                                + "&continue="
                                                + URLEncoder.encode(token, StandardCharsets.UTF_8);
                        return page;
                    }
                };
    }
}
