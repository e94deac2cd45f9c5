package io.jarnetes.tests.kubernetes.histories;

import static io.jarnetes.kubeclient.Resource.NAMESPACES;
import static io.jarnetes.kubeclient.Resource.POD_DISRUPTION_BUDGETS;
import static io.jarnetes.kubeclient.Resource.RESOURCE_QUOTAS;
import static io.jarnetes.kubeclient.Resource.SERVICES;
import static io.jarnetes.kubeclient.Resource.SERVICE_ACCOUNTS;
import static io.jarnetes.tests.kubernetes.histories.Choices.join;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.tests.kubernetes.histories.Action.Request;
import java.util.function.Supplier;

/** The namespace, and its Services, budgets, quotas and service accounts. */
record NamespaceActions(Choices choose, PodActions pods) {

    Request create() {
        return choose.create(NAMESPACES, choose.namespace(), "", "");
    }

    Request delete() {
        choose.forgetNamespace();
        return Request.delete(NAMESPACES.path("", choose.namespace()));
    }

    Request next() {
        return switch (choose.upTo(6)) {
            case 0, 1 -> step(SERVICES, pods.app(), this::service);
            case 2, 3 -> step(POD_DISRUPTION_BUDGETS, pods.app(), this::budget);
            case 4, 5 -> step(RESOURCE_QUOTAS, "limits", this::quota);
            default -> account();
        };
    }

    private Request step(Resource kind, String name, Supplier<String> spec) {
        return choose.step(
                kind,
                name,
                () -> choose.create(kind, name, "", "spec: {%s}".formatted(spec.get())),
                () -> choose.patchSpec(kind, name, spec.get()));
    }

    private String service() {
        return join(
                "selector: {app: %s}".formatted(pods.app()),
                "ports: [{port: %d}]".formatted(choose.of(80, 81)),
                "publishNotReadyAddresses: " + choose.oneIn(4));
    }

    private String budget() {
        String amount = choose.of("0", "1", "2", "50%");
        return join(
                "selector: {matchLabels: {app: %s}}".formatted(pods.app()),
                choose.oneIn(2)
                        ? "maxUnavailable: null, minAvailable: " + amount
                        : "minAvailable: null, maxUnavailable: " + amount);
    }

    /** Controllers race for what a quota has left, so without races it is never used up. */
    private String quota() {
        int most = choose.racy() ? choose.of(1, 3, 6, 100) : choose.of(100, 200);
        return "hard: {%s: '%d'}"
                .formatted(
                        choose.of(
                                "pods",
                                "pods",
                                "requests.cpu",
                                "persistentvolumeclaims",
                                "count/replicasets.apps"),
                        most);
    }

    private Request account() {
        return choose.oneIn(2)
                ? choose.create(SERVICE_ACCOUNTS, "robot", "", "")
                : choose.delete(SERVICE_ACCOUNTS, choose.of("robot", "default"));
    }
}
