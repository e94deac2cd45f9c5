package io.jarnetes.apiserver.server.bootstrap;

import static io.jarnetes.apiserver.server.bootstrap.SystemObjects.NETWORKING;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.AddressRange;
import java.math.BigInteger;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps the Service {@code kubernetes}, through which pods reach the API server, and the
 * ServiceCIDR of the same name. Both outlast a change of {@code --service-cluster-ip-range}, until
 * somebody deletes them.
 */
final class KubernetesService {

    private static final String NAME = "kubernetes";
    private static final String CIDRS = "servicecidrs";
    private static final String CONTROLLER = "kubernetes-service-cidr-controller";

    private final Seeder seeder;
    private final Bootstrap.Settings settings;
    private final WarningEvents warnings;
    private final Clock clock;

    KubernetesService(
            Seeder seeder, Bootstrap.Settings settings, WarningEvents warnings, Clock clock) {
        this.seeder = seeder;
        this.settings = settings;
        this.warnings = warnings;
        this.clock = clock;
    }

    /** Creates what is missing, and updates the node port. */
    void renew() {
        ObjectNode cidr = cidr();
        try {
            service();
        } catch (ApiException e) {
            if (!e.is("Invalid")) {
                throw e;
            }
            // The server must become ready: somebody has to delete what holds the address or port.
            warnings.warn(
                    CONTROLLER,
                    cidr,
                    "KubernetesServiceError",
                    "unable to sync kubernetes service: " + e.getMessage());
        }
    }

    private ObjectNode cidr() {
        ObjectNode wanted = SystemObjects.serviceCidr(settings.serviceCidrs());
        ObjectNode found = seeder.get(NETWORKING, CIDRS, "", NAME).orElse(null);
        if (found == null) {
            seeder.create(NETWORKING, CIDRS, wanted);
            found = wanted;
        }
        List<String> ours = Trees.texts(wanted, "spec", "cidrs");
        List<String> stored = Trees.texts(found, "spec", "cidrs");
        if (Meta.deleting(found)) {
            return found;
        }
        if (ours.size() == 2 && stored.equals(ours.subList(0, 1))) {
            seeder.update(
                    NETWORKING,
                    CIDRS,
                    "",
                    NAME,
                    current -> Objects.requireNonNull(current).set("spec", wanted.path("spec")));
        } else if (!ours.equals(stored)) {
            warnings.warn(
                    CONTROLLER,
                    found,
                    "KubernetesDefaultServiceCIDRInconsistent",
                    "The default ServiceCIDR [%s] does not match the controller flag configurations [%s]"
                            .formatted(String.join(" ", stored), String.join(" ", ours)));
        } else if (Trees.items(found, "status", "conditions").isEmpty()) {
            ObjectNode status = SystemObjects.serviceCidrStatus(clock.instant());
            seeder.updateStatus(
                    RequestContext.internal(""),
                    NETWORKING,
                    CIDRS,
                    NAME,
                    current -> Objects.requireNonNull(current).set("status", status));
        }
        return found;
    }

    private void service() {
        String address = AddressRange.parse(settings.serviceCidrs().getFirst()).at(BigInteger.ZERO);
        ObjectNode wanted =
                SystemObjects.kubernetesService(
                        address, address.contains(":"), settings.port(), settings.nodePort());
        ObjectNode service = seeder.get("", "services", "default", "kubernetes").orElse(null);
        if (service == null) {
            seeder.create("", "services", wanted);
        } else if (settings.nodePort() != 0 && !servesAt(service, settings.nodePort())) {
            seeder.update(
                    "",
                    "services",
                    "default",
                    "kubernetes",
                    current -> {
                        ObjectNode next = current == null ? wanted : current;
                        Trees.child(next, "spec").put("type", "NodePort");
                        Trees.child(next, "spec").set("ports", wanted.path("spec").path("ports"));
                        return next;
                    });
        }
    }

    private static boolean servesAt(ObjectNode service, int nodePort) {
        return Trees.items(service, "spec", "ports").stream()
                .anyMatch(port -> Trees.number(port, 0, "nodePort") == nodePort);
    }
}
