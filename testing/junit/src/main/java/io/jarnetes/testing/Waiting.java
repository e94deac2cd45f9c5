package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Waits for objects by watching them. They are read without the caller's model class, which may
 * lack the conditions, or make up a status.
 */
final class Waiting {

    private static final Duration POLL = Duration.ofMillis(500);

    private final KubernetesClient client;
    private final KubernetesSerialization json;
    private final Tree asked;
    private final Resource<GenericKubernetesResource> resource;

    private Waiting(KubernetesClient client, HasMetadata item) {
        this.client = client;
        this.json = client.getKubernetesSerialization();
        GenericKubernetesResource generic = new GenericKubernetesResource();
        generic.setApiVersion(item.getApiVersion());
        generic.setKind(item.getKind());
        generic.setMetadata(item.getMetadata());
        this.asked = Tree.of(json, generic);
        this.resource =
                item instanceof GenericKubernetesResource
                        ? client.resource(generic)
                        : client.genericKubernetesResources(
                                        ResourceDefinitionContext.fromResourceType(item.getClass()))
                                .resource(generic);
    }

    /** Waits for the object with this name, which may be a replacement of the given one. */
    @SuppressWarnings("unchecked") // the class of a T
    static <T extends HasMetadata> T awaitReady(KubernetesClient client, T item, Duration limit) {
        Waiting waiting = new Waiting(client, item);
        Tree definition = waiting.definition();
        // Fabric8 passes every watch event through the class that is registered for its kind.
        boolean lossy =
                definition.has()
                        && waiting.json.getRegisteredKubernetesResource(
                                        item.getApiVersion(), item.getKind())
                                != null;
        Tree ready =
                waiting.await(
                        now -> ReadyCheck.isReady(now, definition), lossy, limit, "isn't ready");
        return (T) waiting.json.convertValue(ready.map(), item.getClass());
    }

    /**
     * Waits until the object is gone; a new object with the same name doesn't count as this one.
     */
    static void awaitDeleted(KubernetesClient client, HasMetadata item, Duration limit) {
        String uid = item.getMetadata().getUid();
        Predicate<Tree> gone =
                now -> !now.has() || (uid != null && !uid.equals(now.text("metadata", "uid")));
        new Waiting(client, item).await(gone, false, limit, "isn't deleted");
    }

    /** The entry for the object's version in its CRD; missing for other kinds. */
    private Tree definition() {
        String group = asked.group();
        if (!group.contains(".") || group.equals("apiextensions.k8s.io")) {
            return new Tree(null);
        }
        String version = asked.text("apiVersion");
        return Tree.get(client, "/apis/" + version).list("resources").stream()
                .filter(each ->
                        each.text("kind").equals(asked.text("kind"))
                                && !each.text("name").contains("/"))
                .map(each ->
                        Tree.get(
                                client,
                                ClusterObjects.CRDS + "/" + each.text("name") + "." + group))
                .flatMap(crd -> crd.list("spec", "versions").stream())
                .filter(each -> version.endsWith("/" + each.text("name")))
                .findFirst()
                .orElse(new Tree(null));
    }

    /**
     * Fabric8's watch begins with the server's cache, which may not have the test's last write yet.
     * So its result only counts if it is newer than a consistent read.
     *
     * @param lossy whether watch events may lack fields, so that only reads count
     */
    private Tree await(Predicate<Tree> condition, boolean lossy, Duration limit, String complaint) {
        long start = System.nanoTime();
        while (true) {
            Tree now = Tree.of(json, resource.get());
            if (condition.test(now)) {
                return now;
            }
            long leftMillis = limit.minusNanos(System.nanoTime() - start).toMillis();
            if (leftMillis <= 0) {
                throw new AssertionError(
                        "%s %s after %s s: %s"
                                .formatted(
                                        asked.title(),
                                        complaint,
                                        limit.toMillis() / 1000.0,
                                        Report.onObject(client, now)));
            }
            Tree seen =
                    watch(condition, lossy ? Math.min(leftMillis, POLL.toMillis()) : leftMillis);
            if (!lossy && now.has() && seen.revision() > now.revision()) {
                return seen;
            }
        }
    }

    /** The result is missing if the object is gone, or the time has run out. */
    private Tree watch(Predicate<Tree> condition, long millis) {
        try {
            return Tree.of(
                    json,
                    resource.waitUntilCondition(
                            now -> condition.test(Tree.of(json, now)),
                            millis,
                            TimeUnit.MILLISECONDS));
        } catch (KubernetesClientTimeoutException e) {
            return new Tree(null);
        }
    }
}
