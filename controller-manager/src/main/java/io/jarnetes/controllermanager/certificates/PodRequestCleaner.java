package io.jarnetes.controllermanager.certificates;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Clock;
import java.time.Duration;

/** Deletes PodCertificateRequests, issued or not, when their kubelet has had time to read them. */
public final class PodRequestCleaner {

    private static final Duration LIFETIME = Duration.ofMinutes(15);

    private final ApiClient client;
    private final Clock clock;
    private final Informer requests;
    private final Keyed keyed;

    private PodRequestCleaner(ControllerContext context) {
        this.client = context.client("podcertificaterequestcleaner");
        this.clock = context.clock();
        this.requests = context.informer(Resource.POD_CERTIFICATE_REQUESTS);
        this.keyed = new Keyed(context, "pcr-cleaning", 1, this::reconcile).watch(requests);
    }

    public static Controller start(ControllerContext context) {
        return new PodRequestCleaner(context).keyed.start();
    }

    private void reconcile(String key) {
        KubeObject request = requests.get(key).orElse(null);
        if (request == null || request.deleting()) {
            return;
        }
        Duration left =
                Duration.between(clock.instant(), request.creationTimestamp().plus(LIFETIME));
        if (left.isPositive()) {
            keyed.addAfter(key, left);
        } else {
            client.deleteIfThere(
                    requests.resource().path(request), ApiClient.onlyUid(request.uid()));
        }
    }
}
