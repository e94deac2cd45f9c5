package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusCause;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import tools.jackson.databind.node.ObjectNode;

/**
 * Refuses new objects in a namespace that doesn't exist or is being deleted. Three namespaces can't
 * be deleted.
 */
final class NamespaceLifecycle implements AdmissionPlugin {

    private static final Set<String> IMMORTAL = Set.of("default", "kube-system", "kube-public");

    private static final Duration DISTRUST_CACHE = Duration.ofSeconds(30);
    private static final int MAX_DELETIONS = 100;

    private record Deletion(String namespace, long nanos) {}

    private final Listers listers;
    private final Queue<Deletion> deletions = new ConcurrentLinkedQueue<>();

    NamespaceLifecycle(Listers listers) {
        this.listers = listers;
    }

    @Override
    public String name() {
        return "NamespaceLifecycle";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.DELETE;
    }

    @Override
    public void mutate(AdmissionAttributes attributes) {
        if (attributes.operation() == Operation.DELETE) {
            if (attributes.isResource("", "namespaces")) {
                deleting(attributes);
            }
            return;
        }
        if (!attributes.inNamespace()
                || attributes.isResource("authorization.k8s.io", "localsubjectaccessreviews")) {
            return;
        }
        String name = attributes.namespace();
        ObjectNode namespace = listers.namespace(name);
        if (isTerminating(namespace) || justDeleted(name)) {
            throw terminating(attributes, name);
        }
    }

    private void deleting(AdmissionAttributes attributes) {
        if (IMMORTAL.contains(attributes.name())) {
            throw Refusals.forbidden(attributes, "this namespace may not be deleted");
        }
        deletions.add(new Deletion(attributes.name(), System.nanoTime()));
        if (deletions.size() > MAX_DELETIONS) {
            deletions.poll();
        }
    }

    /** Asks etcd about a namespace whose deletion may not have reached the cache. */
    private boolean justDeleted(String name) {
        deletions.removeIf(each -> System.nanoTime() - each.nanos > DISTRUST_CACHE.toNanos());
        return deletions.stream().anyMatch(each -> each.namespace.equals(name))
                && listers.live("", "namespaces", "", name)
                        .map(NamespaceLifecycle::isTerminating)
                        .orElse(true);
    }

    private static boolean isTerminating(ObjectNode namespace) {
        return Trees.text(namespace, "status", "phase").equals("Terminating");
    }

    private static ApiException terminating(AdmissionAttributes attributes, String namespace) {
        String why =
                "unable to create new content in namespace "
                        + namespace
                        + " because it is being terminated";
        ApiStatus plain = Refusals.forbidden(attributes, why).status();
        StatusCause cause =
                new StatusCause(
                        "NamespaceTerminating",
                        "namespace " + namespace + " is being terminated",
                        "metadata.namespace");
        return new ApiException(
                new ApiStatus(
                        plain.code(),
                        plain.reason(),
                        plain.message(),
                        new StatusDetails(
                                Refusals.name(attributes),
                                attributes.group(),
                                attributes.resource(),
                                "",
                                List.of(cause),
                                0)));
    }
}
