package io.jarnetes.apiserver.server.listers;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.NamespaceCreator;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Creates namespaces as the server's own user. They pass admission like any others. */
public final class RegistryNamespaces implements NamespaceCreator {

    private final Registry registry;
    private final Provider<AdmissionChain> chain;

    @Inject
    public RegistryNamespaces(Registry registry, Provider<AdmissionChain> chain) {
        this.registry = registry;
        this.chain = chain;
    }

    @Override
    public void create(String name) {
        ObjectNode metadata =
                Json.of("name", name, "labels", Json.of("kubernetes.io/metadata.name", name));
        ObjectNode namespace =
                Json.of("apiVersion", "v1", "kind", "Namespace", "metadata", metadata);
        registry.find(new GroupResource("", "namespaces"), "")
                .orElseThrow()
                .create(RequestContext.internal(""), "", namespace, new Admitted(chain.get()));
    }

    private record Admitted(AdmissionChain chain) implements AdmissionHook {

        @Override
        public void mutate(ObjectNode object, @Nullable ObjectNode old) {
            chain.mutate(attributes(object));
        }

        @Override
        public void validate(@Nullable ObjectNode object, @Nullable ObjectNode old) {
            chain.validate(attributes(object));
        }

        private static AdmissionAttributes attributes(@Nullable ObjectNode namespace) {
            return new AdmissionAttributes(
                    Operation.CREATE,
                    "",
                    "v1",
                    "Namespace",
                    "namespaces",
                    "",
                    "",
                    Trees.name(namespace),
                    namespace,
                    null,
                    Json.of("kind", "CreateOptions", "apiVersion", "meta.k8s.io/v1"),
                    false,
                    UserInfo.loopback(),
                    warning -> {},
                    (key, value) -> {});
        }
    }
}
