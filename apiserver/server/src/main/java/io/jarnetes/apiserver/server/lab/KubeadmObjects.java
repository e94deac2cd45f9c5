package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.endpoints.Warnings;
import io.jarnetes.apiserver.server.endpoints.request.ApiHandler;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.errors.ApiStatus;
import io.jarnetes.apiserver.server.nodes.KubeletConfig;
import java.util.Optional;

/**
 * Gives a hint to a user of kubectl who asks for an object that every kubeadm cluster has, and
 * {@code up} lacks. Exercises begin that way. Like {@link MissingAddons}, this needs {@code
 * --missing-addons}.
 */
record KubeadmObjects(KubeletConfig kubelets, ApiHandler resources) implements ApiHandler {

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
        Optional<String> hint = lacksObject ? hint(request) : Optional.empty();
        if (hint.isEmpty() || !isCommand(request, MAY_SUCCEED)) {
            hint.ifPresent(text -> response.addHeader("Warning", Warnings.header(text)));
            return error;
        }
        String message = status.message() + "\nHint: " + hint.get();
        return new ApiException(
                new ApiStatus(status.code(), status.reason(), message, status.details()));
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
                        Warning.useWorkers("this cluster has no CoreDNS and no kube-proxy").text())
                : Optional.empty();
    }
}
