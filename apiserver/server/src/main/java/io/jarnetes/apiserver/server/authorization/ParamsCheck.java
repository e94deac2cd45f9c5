package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.ServedResources;
import io.jarnetes.apiserver.server.registry.WriteGuard;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An admission policy can show its parameters in its messages. So whoever chooses the parameters,
 * in a policy or in a binding, must be allowed to read them.
 */
public record ParamsCheck(Registry registry, ServedResources served, Authorizer authorizer)
        implements WriteGuard {

    private static final String ANY = "*";

    @Override
    public void afterValidation(Write write) {
        if (write.context().user().inGroup(UserInfo.GROUP_MASTERS)) {
            return;
        }
        FieldErrors errors = new FieldErrors();
        Field spec = Field.of(write.object(), errors).at("spec");
        String policy = mutating(write) ? "MutatingAdmissionPolicy" : "ValidatingAdmissionPolicy";
        if (spec.at("paramKind").set() && changed(write, "paramKind")) {
            policy(write.context().user(), spec.at("paramKind"));
            write.refuse(policy, errors);
        } else if (spec.at("paramRef").set()) {
            // Upstream takes every update of a binding for a change of its reference.
            binding(write, spec.at("policyName").text(), spec.at("paramRef"));
            write.refuse(policy + "Binding", errors);
        }
    }

    private static boolean mutating(Write write) {
        return write.resource().resource().startsWith("mutating");
    }

    private static boolean changed(Write write, String field) {
        return !Trees.at(write.object(), "spec", field)
                .equals(Trees.at(write.old(), "spec", field));
    }

    private void policy(UserInfo user, Field kind) {
        Decision decision = authorizer.authorize(reading(user, "get", kind.value(), ANY, ANY));
        if (decision.failed()) {
            kind.forbidden(decision.error());
        } else if (!decision.allowed()) {
            kind.forbidden(
                    "user %s must have \"get\" permission on all objects of the referenced paramKind (kind=%s, apiVersion=%s)"
                            .formatted(
                                    shown(user),
                                    kind.at("kind").text(),
                                    kind.at("apiVersion").text()));
        }
    }

    private void binding(Write write, String policyName, Field reference) {
        String policies = write.resource().resource().replace("policybindings", "policies");
        ObjectNode policy =
                registry.find(new GroupResource(write.resource().group(), policies), "")
                        .flatMap(store -> store.find("", policyName))
                        .orElse(null);
        JsonNode kind = Trees.at(policy, "spec", "paramKind");
        String verb = reference.at("name").empty() ? "list" : "get";
        Attributes reading =
                reading(
                        write.context().user(),
                        verb,
                        kind,
                        reference.at("namespace").text(),
                        reference.at("name").text());
        Decision decision = authorizer.authorize(reading);
        if (decision.failed()) {
            reference.forbidden(
                    (mutating(write) ? "" : "failed to authorize request: ") + decision.error());
        } else if (!decision.allowed()) {
            reference.forbidden(refusal(write, reading, policyName, policy));
        }
    }

    private static String refusal(
            Write write, Attributes reading, String policyName, @Nullable ObjectNode policy) {
        JsonNode kind = Trees.at(policy, "spec", "paramKind");
        String verb = reading.verb();
        String user = shown(reading.user());
        String unknown =
                " to determine minimum required permissions and "
                        + lacks(user, verb)
                        + " for all groups, versions and resources";
        if (policy == null) {
            return "unable to get policy " + policyName + unknown;
        }
        if (kind.isObject() && reading.resource().equals(ANY)) {
            return "unable to resolve paramKind &{%s %s}%s"
                    .formatted(Trees.text(kind, "apiVersion"), Trees.text(kind, "kind"), unknown);
        }
        // Upstream swaps the two for mutating policies.
        return (mutating(write) ? lacks(verb, user) : lacks(user, verb))
                + " on the object referenced by paramRef";
    }

    private static String lacks(String who, String what) {
        return "user " + who + " does not have \"" + what + "\" permission";
    }

    /** Whatever isn't known about the kind could become anything, so it needs the right for all. */
    private Attributes reading(
            UserInfo user, String verb, JsonNode paramKind, String namespace, String name) {
        if (!paramKind.isObject()) {
            return Attributes.resource(user, verb, ANY, ANY, ANY, "", namespace, name);
        }
        GroupVersionKind kind = GroupVersionKind.of(paramKind);
        String resource = served.all().find(kind).map(ResourceDefinition::plural).orElse(ANY);
        return Attributes.resource(
                user, verb, kind.group(), kind.version(), resource, "", namespace, name);
    }

    /** The user as Go prints upstream's struct. */
    private static String shown(UserInfo user) {
        List<String> extra = new ArrayList<>();
        new TreeMap<>(user.extra())
                .forEach((key, values) -> extra.add(key + ":[" + String.join(" ", values) + "]"));
        return "&{%s %s [%s] map[%s]}"
                .formatted(
                        user.name(),
                        user.uid(),
                        String.join(" ", user.groups()),
                        String.join(" ", extra));
    }
}
