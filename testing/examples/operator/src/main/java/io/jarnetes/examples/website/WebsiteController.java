package io.jarnetes.examples.website;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reconciles a Website whenever it or its Deployment changes. */
public final class WebsiteController implements AutoCloseable {

    private static final PatchContext APPLY =
            new PatchContext.Builder()
                    .withPatchType(PatchType.SERVER_SIDE_APPLY)
                    .withFieldManager("website-controller")
                    .withForce(true)
                    .build();
    private static final long RETRY_MILLIS = 500;

    private final KubernetesClient client;
    private final ScheduledExecutorService worker = new ScheduledThreadPoolExecutor(1);
    private final SharedIndexInformer<Website> websites;
    private final SharedIndexInformer<Deployment> deployments;

    /** Starts at once. Closing the controller doesn't close the client. */
    public WebsiteController(KubernetesClient client) {
        this.client = client;
        // Deployments are loaded first, so that the first Websites are compared with the existing
        // ones.
        deployments = client.apps().deployments().inAnyNamespace().inform();
        websites = client.resources(Website.class).inAnyNamespace().inform();
        deployments.addEventHandler(new Changes<>());
        websites.addEventHandler(new Changes<>());
    }

    /** Runs against the cluster of the usual kubeconfig until it is stopped. */
    public static void main(String[] args) throws InterruptedException {
        try (KubernetesClient client = new KubernetesClientBuilder().build();
                WebsiteController controller = new WebsiteController(client)) {
            controller.websites.stopped().toCompletableFuture().join();
        }
    }

    /**
     * A Deployment has the same name as its Website, so events of both reconcile the same Website.
     */
    private final class Changes<T extends HasMetadata> implements ResourceEventHandler<T> {
        @Override
        public void onAdd(T item) {
            worker.execute(() -> reconcile(key(item)));
        }

        @Override
        public void onUpdate(T before, T item) {
            worker.execute(() -> reconcile(key(item)));
        }

        @Override
        public void onDelete(T item, boolean unknown) {
            worker.execute(() -> reconcile(key(item)));
        }
    }

    private static String key(HasMetadata item) {
        return item.getMetadata().getNamespace() + "/" + item.getMetadata().getName();
    }

    private void reconcile(String key) {
        Website website = websites.getIndexer().getByKey(key);
        if (website == null || website.isMarkedForDeletion()) {
            return;
        }
        try {
            WebsiteObjects wanted = new WebsiteObjects(website);
            client.resource(wanted.deployment()).patch(APPLY);
            client.resource(wanted.service()).patch(APPLY);
            report(website, deployments.getIndexer().getByKey(key));
        } catch (KubernetesClientException e) {
            worker.schedule(() -> reconcile(key), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void report(Website website, @Nullable Deployment deployment) {
        Integer ready =
                deployment == null || deployment.getStatus() == null
                        ? null
                        : deployment.getStatus().getReadyReplicas();
        int now = Objects.requireNonNullElse(ready, 0);
        Website.Status status = website.getStatus();
        if (status == null || status.getReadyReplicas() != now) {
            client.resource(website)
                    .editStatus(current -> {
                        Website.Status next = new Website.Status();
                        next.setReadyReplicas(now);
                        current.setStatus(next);
                        return current;
                    });
        }
    }

    @Override
    public void close() {
        websites.close();
        deployments.close();
        worker.shutdownNow();
    }
}
