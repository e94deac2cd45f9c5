package io.jarnetes.apiserver.server.registry.apiregistration;

import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * APIServices, whose names consist of version and group. Those that this server serves itself are
 * available as soon as they are created, as in upstream's kube-aggregator.
 */
public final class ApiServices implements Strategy {

    public static final Declaration KIND =
            Declaration.of("apiregistration.k8s.io", "apiservices")
                    .names(NameRule.PATH_SEGMENT)
                    .anyFinalizer()
                    .conditionalUpdate()
                    .statusKeeps(
                            "metadata.labels",
                            "metadata.annotations",
                            "metadata.finalizers",
                            "metadata.ownerReferences")
                    .notOwned("status", "spec", "metadata")
                    .strategy(with -> new ApiServices(with.environment()::now));

    private static final int MAX_GROUP_PRIORITY = 20_000;
    private static final int MAX_VERSION_PRIORITY = 1000;

    private final Supplier<String> now;

    /**
     * @param now returns the current time in the form of {@code metav1.Time}
     */
    private ApiServices(Supplier<String> now) {
        this.now = now;
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode object) {
        if (object.path("spec").path("service").isObject()) {
            return;
        }
        object.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("lastTransitionTime", now.get())
                .put("message", "Local APIServices are always available")
                .put("reason", "Local")
                .put("status", "True")
                .put("type", "Available");
    }

    @Override
    public void validate(Field object) {
        Field spec = object.at("spec");
        Field group = spec.at("group");
        Field version = spec.at("version");
        String name = version.text() + "." + group.text();
        for (String field : List.of("generateName", "name")) {
            Field called = object.at("metadata").at(field);
            if (!called.empty() && !called.text().equals(name)) {
                called.invalid("must be `spec.version+\".\"+spec.group`: \"" + name + "\"");
            }
        }
        if (!group.empty()) {
            group.follows(NameRules::dns1123Subdomain);
        } else if (!version.text().equals("v1")) {
            group.required("only v1 may have an empty group and it better be legacy kube");
        }
        version.follows(NameRules::dns1035Label);
        priority(spec.at("groupPriorityMinimum"), MAX_GROUP_PRIORITY);
        priority(spec.at("versionPriority"), MAX_VERSION_PRIORITY);
        if (spec.at("service").set()) {
            service(spec);
        } else {
            local(spec);
        }
    }

    private static void priority(Field priority, int max) {
        if (priority.number() <= 0 || priority.number() > max) {
            priority.invalidNumber("must be positive and less than " + max);
        }
    }

    private static void local(Field spec) {
        Field bundle = spec.at("caBundle");
        if (!bundle.empty()) {
            int bytes = bundle.text().replaceAll("=+$", "").length() * 3 / 4;
            bundle.invalid(bytes + " bytes", "local APIServices may not have a caBundle");
        }
        if (spec.at("insecureSkipTLSVerify").flag()) {
            spec.at("insecureSkipTLSVerify")
                    .invalid("local APIServices may not have insecureSkipTLSVerify");
        }
    }

    private static void service(Field spec) {
        Field service = spec.at("service");
        service.at("namespace").needed();
        service.at("name").needed();
        Field port = service.at("port");
        List<String> complaints = NameRules.portNumber(port.number());
        if (!complaints.isEmpty()) {
            port.invalid("port is not valid: " + String.join(", ", complaints));
        }
        if (spec.at("insecureSkipTLSVerify").flag() && !spec.at("caBundle").empty()) {
            spec.at("insecureSkipTLSVerify").invalid("may not be true if caBundle is present");
        }
    }

    @Override
    public void validateStatusUpdate(Field service, ObjectNode old) {
        for (Field condition : service.at("status").at("conditions").items()) {
            condition.at("status").alwaysOneOf(List.of("True", "False", "Unknown"));
        }
    }
}
