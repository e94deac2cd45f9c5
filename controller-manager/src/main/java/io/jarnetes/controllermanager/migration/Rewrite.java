package io.jarnetes.controllermanager.migration;

import io.jarnetes.controllermanager.framework.ListPage;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import tools.jackson.databind.node.ObjectNode;

/** One migration's pass over its objects. It holds no more than the metadata of one page. */
final class Rewrite {

    private final ApiClient client;
    private final Resource resource;
    private final String startVersion;
    private final Queue<KubeObject> page = new ArrayDeque<>();
    private String address;
    private long total;
    private long waiting;

    /** Counts the objects, for the migration's messages. */
    Rewrite(ApiClient client, Resource resource, String startVersion) {
        this.client = client;
        this.resource = resource;
        this.startVersion = startVersion;
        this.address = ListPage.firstAddress(resource.path());
        for (ListPage one : ListPage.all(client, resource.path(), ApiClient.METADATA_LIST)) {
            total += one.items().size();
            waiting += old(one).size();
        }
    }

    private List<KubeObject> old(ListPage listed) {
        return listed.items().stream().filter(object -> !object.newerThan(startVersion)).toList();
    }

    boolean done() {
        return address.isEmpty() && page.isEmpty();
    }

    /**
     * Writes the objects of the next page, one at a time, and returns how many those were. After an
     * error, it continues with the object that failed.
     */
    int nextPage() {
        if (page.isEmpty()) {
            ListPage next = read();
            page.addAll(old(next));
            address = next.next();
        }
        int count = page.size();
        while (!page.isEmpty()) {
            write(page.element());
            page.remove();
            waiting--;
        }
        return count;
    }

    private ListPage read() {
        try {
            return ListPage.read(client, address, ApiClient.METADATA_LIST);
        } catch (ApiException e) {
            if (!e.gone()) {
                throw e;
            }
            // etcd has compacted the list's revision. The error's token continues in the newest
            // one, which is as good, because whatever has changed since then needs no write.
            String token = Trees.text(e.status(), "metadata", "continue");
            address =
                    ListPage.firstAddress(resource.path()) + "&continue=" + Resource.escape(token);
            return ListPage.read(client, address, ApiClient.METADATA_LIST);
        }
    }

    private void write(KubeObject object) {
        ObjectNode nothing =
                Json.of(
                        "apiVersion", resource.apiVersion(),
                        "kind", resource.kind(),
                        "metadata", Json.of("resourceVersion", object.resourceVersion()));
        try {
            client.submit(
                    resource.path(object) + "?fieldManager=" + MigrationController.ACCOUNT,
                    ApiClient.Patch.MERGE,
                    nothing);
        } catch (ApiException e) {
            // Somebody else has written or deleted it meanwhile, which does the job too. But
            // admission may refuse with the same codes, as for an object whose namespace is gone.
            boolean own =
                    Trees.text(e.status(), "details", "kind").equals(resource.plural())
                            && Trees.text(e.status(), "details", "name").equals(object.name());
            if (!own || !(e.conflict() || e.notFound())) {
                throw e;
            }
        }
    }

    /** How many objects are left, and of how many, such as {@code 3/20}. */
    String left() {
        return waiting + "/" + total;
    }

    /** The end of the message of the condition Running. */
    String progress() {
        if (total == 0) {
            return "";
        }
        return done()
                ? ", " + total + " objects verified migrated"
                : ", " + left() + " objects not yet migrated";
    }
}
