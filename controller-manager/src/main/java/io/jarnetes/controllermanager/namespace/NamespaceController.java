package io.jarnetes.controllermanager.namespace;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.ListPage;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Discovery;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Namespace;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Watches namespaces, empties deleted ones, and reports what is left in their status ({@link
 * Contents}).
 */
public final class NamespaceController {

    private static final String ACCOUNT = "namespace-controller";
    private static final String FINALIZER = "kubernetes";

    /**
     * Upstream's delay, in which other API servers can notice that the namespace is being deleted.
     */
    private static final Duration GRACE = Duration.ofSeconds(5);

    private static final Duration FIRST_LOOK_AGAIN = Duration.ofMillis(200);
    private static final Duration LAST_LOOK_AGAIN = Duration.ofSeconds(15);

    private final Clock clock;
    private final ApiClient client;
    private final Discovery discovery;
    private final Informer namespaces;
    private final Keyed keyed;
    private final Clock monotonic;
    private final Duration longest;

    /** When this controller began to empty each namespace. */
    private final Map<String, Instant> leaving = new ConcurrentHashMap<>();

    private NamespaceController(ControllerContext context) {
        this.clock = context.clock();
        this.monotonic = context.monotonic();
        Duration period = context.settings().get(Tunable.NAMESPACE_PERIOD);
        this.longest = period.compareTo(LAST_LOOK_AGAIN) < 0 ? period : LAST_LOOK_AGAIN;
        this.client = context.client(ACCOUNT);
        this.discovery = new Discovery(client);
        this.namespaces = context.informer(Resource.NAMESPACES);
        this.keyed = new Keyed(context, "namespace", Tunable.NAMESPACE_SYNCS, this::reconcile);
        namespaces.handle(
                Informer.Handler.of(namespace -> {
                    if (namespace.deleting()) {
                        keyed.addAfter(namespace.name(), GRACE);
                    }
                }));
    }

    public static Controller start(ControllerContext context) {
        return new NamespaceController(context).keyed.start();
    }

    private void reconcile(String name) {
        // The informer may lag behind our own writes, and finalizing twice is an error.
        Namespace namespace =
                client.find(Resource.NAMESPACES, "", name).map(Namespace::new).orElse(null);
        if (namespace == null || !namespace.deleting()) {
            leaving.remove(name);
            return;
        }
        if (!namespace.contentFinalizers().contains(FINALIZER)) {
            return;
        }
        Contents contents = empty(name);
        KubeObject updated = writeStatus(namespace, contents);
        if (contents.done()) {
            leaving.remove(name);
            finalizeNamespace(updated);
        } else {
            keyed.addAfter(name, lookAgain(name));
        }
    }

    /**
     * The delay before the next attempt, which grows with the time that the namespace has taken
     * already.
     */
    private Duration lookAgain(String name) {
        Instant now = monotonic.instant();
        Instant since = leaving.computeIfAbsent(name, first -> now);
        Duration delay = FIRST_LOOK_AGAIN.plus(Duration.between(since, now).dividedBy(8));
        return delay.compareTo(longest) < 0 ? delay : longest;
    }

    /** Deletes everything in the namespace: first pods, and other objects once these are gone. */
    private Contents empty(String namespace) {
        Contents contents = new Contents();
        Discovery.Answer answer = discovery.all();
        contents.discovered(answer.failures());
        List<Resource> resources = new ArrayList<>();
        for (Discovery.Served served : answer.preferred()) {
            boolean podsOfOwn = served.resource().equals(Resource.PODS);
            if (served.resource().namespaced() && served.can("delete", "list") && !podsOfOwn) {
                resources.add(served.resource());
            }
        }
        empty(Resource.PODS, namespace, contents);
        if (contents.remaining()) {
            return contents;
        }
        for (Resource resource : resources) {
            empty(resource, namespace, contents);
        }
        return contents;
    }

    private void empty(Resource resource, String namespace, Contents contents) {
        String path = resource.path(namespace);
        try {
            if (deletePages(path)) {
                ListPage.all(client, path, ApiClient.METADATA_LIST)
                        .forEach(page -> contents.left(resource, page.items()));
            }
        } catch (ApiException e) {
            // The resource has gone meanwhile, or doesn't support deleting collections.
            if (!e.notFound() && e.code() != 405) {
                contents.failed(e);
            }
        }
    }

    /**
     * Returns whether there were any objects. After deleting a page we start a new list, because a
     * continue token would soon make the server read etcd's history. If an object survives its
     * deletion, we switch to the token, so that we don't list that object again and again.
     */
    private boolean deletePages(String path) {
        ListPage page = read(ListPage.firstAddress(path));
        boolean found = !page.items().isEmpty() || !page.next().isEmpty();
        boolean allGone = true;
        while (true) {
            if (page.items().stream().allMatch(NamespaceController::inGracePeriod)) {
                allGone = false;
            } else {
                deleteAll(path, page);
            }
            if (page.next().isEmpty()) {
                return found;
            }
            if (allGone) {
                ListPage fresh = read(page.restart());
                allGone = Collections.disjoint(names(page), names(fresh));
                page = allGone ? fresh : read(page.next());
            } else {
                page = read(page.next());
            }
        }
    }

    private ListPage read(String address) {
        return ListPage.read(client, address, ApiClient.METADATA_LIST);
    }

    private static Set<String> names(ListPage page) {
        return page.items().stream().map(KubeObject::name).collect(Collectors.toSet());
    }

    /** Deleting such a pod again changes nothing. */
    private static boolean inGracePeriod(KubeObject object) {
        Long seconds = object.deletionGracePeriodSeconds();
        return seconds != null && seconds > 0;
    }

    private void deleteAll(String path, ListPage page) {
        ObjectNode options =
                Json.of(
                        "apiVersion", "v1",
                        "kind", "DeleteOptions",
                        "propagationPolicy", "Background");
        try {
            client.deleteCollection(page.address(), options);
        } catch (ApiException e) {
            if (e.code() != 405) {
                throw e;
            }
            for (KubeObject item : page.items()) {
                client.deleteIfThere(path + "/" + item.name(), options);
            }
        }
    }

    private KubeObject writeStatus(KubeObject namespace, Contents contents) {
        ObjectNode tree = namespace.copy();
        ObjectNode status = tree.withObjectProperty("status");
        status.put("phase", "Terminating");
        contents.conditions(status, clock.instant());
        if (Trees.same(tree, namespace.tree())) {
            return namespace;
        }
        return client.update(Resource.NAMESPACES, tree, "status");
    }

    private void finalizeNamespace(KubeObject namespace) {
        ObjectNode tree = namespace.copy();
        ArrayNode finalizers = tree.withObjectProperty("spec").withArrayProperty("finalizers");
        for (int i = finalizers.size() - 1; i >= 0; i--) {
            if (Trees.text(finalizers.path(i)).equals(FINALIZER)) {
                finalizers.remove(i);
            }
        }
        try {
            client.update(Resource.NAMESPACES, tree, "finalize");
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }
}
