package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.MissingAddons;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.nodes.KubeletConfig;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import java.util.Optional;

/**
 * Warns a user of kubectl who looks for an object that every kubeadm cluster has, and {@code up}
 * lacks. Exercises begin that way. Like {@link MissingAddons}, this needs {@code --missing-addons}.
 */
record KubeadmObjects(Registry registry, KubeletConfig kubelets) {

    private static final String SYSTEM = "kube-system";
    private static final String COMPONENT = "(etcd|kube-(apiserver|controller-manager|scheduler))";
    private static final String NETWORK = "(coredns|kube-dns|kube-proxy)";

    /** Other commands, such as apply, expect that their object may be missing. */
    private static final String SEARCHES =
            "kubectl (get|describe|logs|exec|edit|label|taint|drain|cordon|uncordon)";

    Optional<String> listed(ApiRequest request) {
        RequestInfo info = request.info();
        boolean everywhere = info.namespace().isEmpty();
        if (!info.resource().equals("pods")
                || !(everywhere || info.namespace().equals(SYSTEM))
                || !isSearch(request)) {
            return Optional.empty();
        }
        String labels = info.labelSelector();
        if (labels.matches("tier==?control-plane|component==?" + COMPONENT)) {
            return controlPlane();
        }
        if (labels.matches("k8s-app==?" + NETWORK)) {
            return network();
        }
        // Workers have Pods in kube-system, and a list of all namespaces is mostly for the user's
        // own.
        return labels.isEmpty()
                        && info.fieldSelector().isEmpty()
                        && kubelets.simulatesWorkloads()
                        && !(everywhere && hasPods())
                ? controlPlane()
                : Optional.empty();
    }

    Optional<String> notFound(ApiRequest request) {
        if (!isSearch(request)) {
            return Optional.empty();
        }
        RequestInfo info = request.info();
        String name = info.name();
        if (info.resource().equals("nodes")) {
            return name.matches("control-?plane|master") ? controlPlane() : Optional.empty();
        }
        if (!info.namespace().equals(SYSTEM)) {
            return Optional.empty();
        }
        if (info.resource().equals("pods") && name.matches(COMPONENT + "(-.*)?")) {
            return controlPlane();
        }
        return name.matches(NETWORK + "(-.*)?") ? network() : Optional.empty();
    }

    private static boolean isSearch(ApiRequest request) {
        String command = request.headers().first("Kubectl-Command");
        return command != null && command.matches(SEARCHES);
    }

    private boolean hasPods() {
        return registry.find(new GroupResource("", "pods"), "")
                .filter(pods ->
                        !pods.list(RequestContext.internal(""), ListOptions.CACHED)
                                .items()
                                .isEmpty())
                .isPresent();
    }

    private Optional<String> controlPlane() {
        return kubelets.hasStaticPods()
                ? Optional.empty()
                : Optional.of(
                        "the control plane has no Pods and no Node here: see `jarnetes status` and `jarnetes logs`"
                                + (kubelets.simulatesWorkloads()
                                        ? ", or start it with `jarnetes up --static-pods`"
                                        : ""));
    }

    private Optional<String> network() {
        return kubelets.simulatesWorkloads()
                ? Optional.of(
                        MissingAddons.useWorkers("this cluster has no CoreDNS and no kube-proxy"))
                : Optional.empty();
    }
}
