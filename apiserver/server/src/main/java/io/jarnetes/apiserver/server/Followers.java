package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.policies.Policies;
import io.jarnetes.apiserver.server.admission.webhooks.Webhooks;
import io.jarnetes.apiserver.server.aggregation.Aggregation;
import io.jarnetes.apiserver.server.authorization.PodIndex;
import io.jarnetes.apiserver.server.authorization.RbacPolicy;
import io.jarnetes.apiserver.server.flowcontrol.FlowControl;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.lab.TestOverrides;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes changed objects to the parts whose decisions depend on them. */
@Singleton
final class Followers implements AutoCloseable {

    private final Registry registry;
    private final Storage storage;
    private final TestOverrides overrides;
    private final Metrics metrics;
    private final Supervisor supervisor;
    private final Log log;
    private final List<Follower> followers = new ArrayList<>();
    private final List<Informer> informers = new ArrayList<>();

    private record Follower(
            String group, String resource, Informer.Sink sink, Consumer<Informer> onStart) {}

    @Inject
    Followers(
            Registry registry,
            Storage storage,
            LabSettings lab,
            AccessFiles files,
            PodIndex pods,
            RbacPolicy rbac,
            Aggregation aggregation,
            Webhooks webhooks,
            Policies policies,
            @Nullable FlowControl flows,
            Metrics metrics,
            Supervisor supervisor,
            Log log) {
        this.registry = registry;
        this.storage = storage;
        this.overrides = lab.overrides();
        this.metrics = metrics;
        this.supervisor = supervisor;
        this.log = log;
        if (files.authorizes("Node")) {
            add("", "pods", pods);
        }
        if (files.authorizes("RBAC")) {
            String group = "rbac.authorization.k8s.io";
            add(group, "clusterroles", rbac.clusterRoles());
            add(group, "clusterrolebindings", rbac.clusterRoleBindings());
            add(group, "roles", rbac.roles());
            add(group, "rolebindings", rbac.roleBindings());
        }
        add("apiregistration.k8s.io", "apiservices", aggregation);
        String group = "admissionregistration.k8s.io";
        addWebhooks(group, "mutatingwebhookconfigurations", webhooks.mutatingConfigurations());
        addWebhooks(group, "validatingwebhookconfigurations", webhooks.validatingConfigurations());
        add(group, "validatingadmissionpolicies", policies.validatingPolicies());
        add(group, "validatingadmissionpolicybindings", policies.validatingBindings());
        add(group, "mutatingadmissionpolicies", policies.mutatingPolicies());
        add(group, "mutatingadmissionpolicybindings", policies.mutatingBindings());
        if (flows != null) {
            add("flowcontrol.apiserver.k8s.io", "flowschemas", flows.schemas());
            add("flowcontrol.apiserver.k8s.io", "prioritylevelconfigurations", flows.levels());
        }
    }

    private void add(String group, String resource, Informer.Sink sink) {
        add(group, resource, sink, _ -> {});
    }

    private void add(
            String group, String resource, Informer.Sink sink, Consumer<Informer> onStart) {
        if (registry.find(new GroupResource(group, resource), "").isPresent()) {
            followers.add(new Follower(group, resource, sink, onStart));
        } else {
            sink.replace(Map.of());
        }
    }

    /** A test that serves webhooks expects a new configuration to apply at once. */
    private void addWebhooks(String group, String resource, Catalog<?> webhooks) {
        add(
                group,
                resource,
                webhooks,
                informer ->
                        webhooks.refreshWith(() -> {
                            if (overrides.hasRedirects()) {
                                informer.catchUp(storage);
                            }
                        }));
    }

    /** Starts all informers; completes when each has delivered the existing objects. */
    CompletableFuture<Void> start() {
        for (Follower each : followers) {
            Informer informer =
                    Informer.start(
                            registry.store(each.group(), each.resource()),
                            each.sink(),
                            metrics,
                            supervisor,
                            log);
            informers.add(informer);
            each.onStart().accept(informer);
        }
        return CompletableFuture.allOf(
                informers.stream().map(Informer::synced).toArray(CompletableFuture[]::new));
    }

    void catchUp() {
        informers.forEach(informer -> informer.catchUp(storage));
    }

    @Override
    public void close() {
        informers.forEach(Informer::close);
    }
}
