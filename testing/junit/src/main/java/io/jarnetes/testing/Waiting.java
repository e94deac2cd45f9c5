package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Waits for objects by watching them. */
final class Waiting {

    private Waiting() {}

    static <T extends HasMetadata> T awaitReady(KubernetesClient client, T item, Duration limit) {
        T ready = await(client, item, ReadyCheck::isReady, limit, "isn't ready");
        if (ready == null) {
            throw new IllegalStateException("what is ready is there");
        }
        return ready;
    }

    /**
     * Waits until the object is gone; a new object with the same name doesn't count as this one.
     */
    static void awaitDeleted(KubernetesClient client, HasMetadata item, Duration limit) {
        String uid = item.getMetadata().getUid();
        await(
                client,
                item,
                now -> now == null || uid != null && !uid.equals(now.getMetadata().getUid()),
                limit,
                "isn't deleted");
    }

    private static <T extends HasMetadata> @Nullable T await(
            KubernetesClient client,
            T item,
            Predicate<@Nullable T> condition,
            Duration limit,
            String complaint) {
        try {
            return client.resource(item)
                    .waitUntilCondition(condition, limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (KubernetesClientTimeoutException e) {
            String namespace = item.getMetadata().getNamespace();
            throw new AssertionError(
                    "%s %s%s %s after %s s: %s"
                            .formatted(
                                    item.getKind(),
                                    namespace == null ? "" : namespace + "/",
                                    item.getMetadata().getName(),
                                    complaint,
                                    limit.toMillis() / 1000.0,
                                    ReadyCheck.describe(client.resource(item).get())),
                    e);
        }
    }
}
