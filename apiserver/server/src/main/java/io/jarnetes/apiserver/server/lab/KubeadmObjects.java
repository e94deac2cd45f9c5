package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.server.endpoints.Warnings;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import java.util.Optional;

/**
 * Gives a hint to a user of kubectl who asks for an object that every kubeadm cluster has, and
 * {@code up} lacks. Exercises begin that way. Like {@link MissingAddons}, this needs {@code
 * --missing-addons}.
 */
record KubeadmObjects(NodeRoutes nodes, ApiHandler resources) implements ApiHandler {

    private static final String SYSTEM = "kube-system";
    private static final String COMPONENT = "(etcd|kube-(apiserver|controller-manager|scheduler))";
    private static final String NETWORK = "(coredns|kube-dns|kube-proxy)";

    /** Other commands, such as apply, expect that their object may be missing. */
    private static final String SEARCHES =
            "kubectl (get|describe|logs|exec|edit|label|taint|drain|cordon|uncordon)";

    /**
     * These can succeed after a NotFound, as with {@code --ignore-not-found}. A warning would then
     * fail {@code --warnings-as-errors}, so their hint is a second line of the error.
     */
    private static final String MAY_SUCCEED = "kubectl (get|describe)";

    @Override
    public void handle(ApiRequest request, ApiResponse response) throws Exception {
        try {
            resources.handle(request, response);
        } catch (ApiException error) {
            throw explain(request, error, response);
        }
    }

    /** Returns the error, and adds any hint to it or to the response's warnings. */
    private ApiException explain(ApiRequest request, ApiException error, ApiResponse response) {
        ApiStatus status = error.status();
        boolean lacksObject =
                error.is("NotFound")
                        && status.details() != null
                        && !status.details().name().isEmpty();
        if (!lacksObject || !isCommand(request, "kubectl .*") || isMadeByKubeadm()) {
            return error;
        }
        Optional<String> hint = hint(request);
        if (hint.isPresent() && !isCommand(request, MAY_SUCCEED)) {
            response.addHeader("Warning", Warnings.header(hint.get()));
            return error;
        }
        return hint.or(() -> otherNodes(request))
                .map(text -> status.message() + "\nHint: " + text)
                .map(text -> new ApiStatus(status.code(), status.reason(), text, status.details()))
                .map(ApiException::new)
                .orElse(error);
    }

    /** There, an object is missing because the student has broken something. */
    private boolean isMadeByKubeadm() {
        return nodes.listers()
                .get(
                        "rbac.authorization.k8s.io",
                        "clusterrolebindings",
                        "",
                        "kubeadm:cluster-admins")
                .isPresent();
    }

    /** Never a warning, which would fail scripts that work without it. */
    private Optional<String> otherNodes(ApiRequest request) {
        return request.info().resource().equals("nodes")
                ? CourseNodes.hint(nodes.listers(), request.info().name())
                : Optional.empty();
    }

    private Optional<String> hint(ApiRequest request) {
        if (!isCommand(request, SEARCHES)) {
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

    private static boolean isCommand(ApiRequest request, String pattern) {
        String command = request.headers().first("Kubectl-Command");
        return command != null && command.matches(pattern);
    }

    private Optional<String> controlPlane() {
        return nodes.config().hasStaticPods()
                ? Optional.empty()
                : Optional.of(
                        "the control plane has no Pods and no Node here: see `jarnetes status` and `jarnetes logs`"
                                + (nodes.config().simulatesWorkloads()
                                        ? ", or start it with `jarnetes up --static-pods`"
                                        : ""));
    }

    private Optional<String> network() {
        return nodes.config().simulatesWorkloads()
                ? Optional.of(
                        Warning.useWorkers("this cluster has no CoreDNS and no kube-proxy")
                                .text(nodes.workers()))
                : Optional.empty();
    }
}
