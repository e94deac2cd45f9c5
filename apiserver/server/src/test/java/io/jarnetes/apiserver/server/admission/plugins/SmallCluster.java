package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionChain;
import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.podsecurity.PodSecurityConfig;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.AlwaysAllow;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The default plugins, on a cluster with two namespaces. */
final class SmallCluster {

    static final UserInfo ADMIN = new UserInfo("admin", List.of());

    final FakeListers listers = new FakeListers();
    final List<String> warnings = new ArrayList<>();
    final Map<String, String> annotations = new HashMap<>();
    final AdmissionPlugins plugins =
            new AdmissionPlugins(
                    BuiltInPlugins.all(
                            listers,
                            this::changeQuota,
                            new AlwaysAllow(),
                            new Random(1),
                            300,
                            300,
                            PodSecurityConfig.NONE,
                            LimitedResources.NONE));
    final AdmissionChain chain = plugins.chain(List.of(), List.of());

    SmallCluster() {
        listers.add("", "namespaces", "{'metadata':{'name':'ns'},'status':{'phase':'Active'}}");
        listers.add(
                "", "namespaces", "{'metadata':{'name':'going'},'status':{'phase':'Terminating'}}");
        listers.add("", "serviceaccounts", "{'metadata':{'name':'default','namespace':'ns'}}");
    }

    AdmissionAttributes attributes(
            Operation operation,
            String resource,
            String namespace,
            String name,
            @Nullable ObjectNode object,
            @Nullable ObjectNode old,
            UserInfo user) {
        String[] parts = resource.split("/");
        String[] words = parts[0].split("\\.", 2);
        return new AdmissionAttributes(
                operation,
                words.length > 1 ? words[1] : "",
                "v1",
                "",
                words[0],
                parts.length > 1 ? parts[1] : "",
                namespace,
                name,
                object,
                old,
                null,
                false,
                user,
                warnings::add,
                annotations::put);
    }

    private void changeQuota(String namespace, String name, UnaryOperator<ObjectNode> change) {
        ObjectNode quota = listers.get("", "resourcequotas", namespace, name).orElseThrow();
        listers.add("", "resourcequotas", change.apply(quota.deepCopy()).toString());
    }

    /** Admits a new object, and returns it as the plugins have changed it. */
    ObjectNode create(String resource, String namespace, String json) {
        ObjectNode object = FakeListers.object(json);
        AdmissionAttributes attributes =
                attributes(
                        Operation.CREATE,
                        resource,
                        namespace,
                        Trees.name(object),
                        object,
                        null,
                        ADMIN);
        chain.mutate(attributes);
        chain.validate(attributes);
        return object;
    }

    /** Admits a change of an object. */
    void update(String resource, String old, String json) {
        ObjectNode object = FakeListers.object(json);
        chain.validate(
                attributes(
                        Operation.UPDATE,
                        resource,
                        resource.equals("namespaces") ? "" : "ns",
                        Trees.name(object),
                        object,
                        FakeListers.object(old),
                        ADMIN));
    }

    /**
     * A pod with one container.
     *
     * @param spec more fields of the container, after a comma
     */
    static String pod(String name, String spec) {
        return "{'metadata':{'name':'%s'},'spec':{'containers':[{'name':'c'%s}]}}"
                .formatted(name, spec);
    }
}
