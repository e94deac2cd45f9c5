package io.jarnetes.apiserver.server.registry.admissionregistration;

import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoUrl;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Admission webhooks: for which requests they are called, where and how. */
public final class WebhookRules implements Strategy {

    private static final String ANY = "*";
    private static final String FORM = "; desired format: https://host[/path]";
    private static final List<String> OPERATIONS =
            List.of(ANY, "CONNECT", "CREATE", "DELETE", "UPDATE");
    private static final List<String> SCOPES = List.of(ANY, "Cluster", "Namespaced");
    private static final List<String> NO_EFFECTS = List.of("None", "NoneOnDryRun");
    private static final List<String> REVIEWS = List.of("v1", "v1beta1");
    private static final int MAX_SECONDS = 30;
    private static final String STATIC = ".static.k8s.io";
    private static final String RESERVED =
            "names ending with \".static.k8s.io\" are reserved for static manifest-based configurations and cannot be managed via the API";

    WebhookRules() {}

    @Override
    public void validate(Field configuration) {
        hooks(configuration, true);
        reservedName(configuration);
    }

    /** Checks a changed configuration; unchanged conditions aren't compiled again. */
    @Override
    public void validateUpdate(Field configuration, ObjectNode old) {
        hooks(configuration, !conditions(configuration.value()).equals(conditions(old)));
    }

    private static List<JsonNode> conditions(JsonNode configuration) {
        return configuration
                .path("webhooks")
                .valueStream()
                .map(hook -> hook.path("matchConditions"))
                .toList();
    }

    private static void hooks(Field configuration, boolean conditions) {
        Set<String> names = new HashSet<>();
        for (Field hook : configuration.at("webhooks").items()) {
            hook(hook);
            if (conditions) {
                PolicyRules.conditions(hook.at("matchConditions"), false);
            }
            reviews(hook.at("admissionReviewVersions"));
            Field name = hook.at("name");
            if (!name.empty() && !names.add(name.text())) {
                name.duplicate();
            }
        }
    }

    private static void hook(Field hook) {
        qualified(hook.at("name"));
        hook.at("rules").items().forEach(WebhookRules::rule);
        hook.at("failurePolicy").optionalOneOf(List.of("Fail", "Ignore"));
        hook.at("matchPolicy").optionalOneOf(List.of("Equivalent", "Exact"));
        Field effects = hook.at("sideEffects");
        if (!effects.set()) {
            effects.required("must specify one of " + String.join(", ", NO_EFFECTS));
        }
        effects.optionalOneOf(NO_EFFECTS);
        Field timeout = hook.at("timeoutSeconds");
        if (timeout.set() && (timeout.number() < 1 || timeout.number() > MAX_SECONDS)) {
            timeout.invalid("the timeout value must be between 1 and " + MAX_SECONDS + " seconds");
        }
        for (String selector : List.of("namespaceSelector", "objectSelector")) {
            hook.at(selector).whenSet(SelectorRules::validate);
        }
        hook.at("reinvocationPolicy").optionalOneOf(List.of("IfNeeded", "Never"));
        client(hook.at("clientConfig"));
    }

    /** The name must be a domain with at least three parts. */
    private static void qualified(Field name) {
        if (name.empty()) {
            name.required("");
            return;
        }
        List<String> complaints = NameRules.dns1123Subdomain(name.text());
        name.follows(text -> complaints);
        if (complaints.isEmpty() && name.text().split("\\.", -1).length < 3) {
            name.invalid("should be a domain with at least three segments separated by dots");
        }
    }

    /** Checks a rule that selects requests; policies have the same ones. */
    static void rule(Field rule) {
        Field operations = rule.at("operations");
        operations.needed();
        alone(operations, "operations");
        operations.items().forEach(each -> each.optionalOneOf(OPERATIONS));
        rule.at("apiGroups").needed();
        alone(rule.at("apiGroups"), "API groups");
        rule.at("apiVersions").needed();
        alone(rule.at("apiVersions"), "API versions");
        rule.at("apiVersions").items().forEach(Field::needed);
        resources(rule.at("resources"));
        rule.at("scope").optionalOneOf(SCOPES);
    }

    /** A star includes everything, so it must be the only value. */
    private static void alone(Field list, String what) {
        if (list.size() > 1 && texts(list).contains(ANY)) {
            list.invalid("if '*' is present, must not specify other " + what);
        }
    }

    private static List<String> texts(Field list) {
        return list.items().stream().map(Field::text).toList();
    }

    private static void resources(Field resources) {
        resources.needed();
        Set<String> allBelow = new HashSet<>();
        Set<String> ofAll = new HashSet<>();
        for (Field each : resources.items()) {
            each.needed();
            int slash = each.text().indexOf('/');
            if (slash < 0) {
                continue;
            }
            String resource = each.text().substring(0, slash);
            String sub = each.text().substring(slash + 1);
            String rest = " is present, must not specify " + each.text();
            if (allBelow.contains(resource)) {
                each.invalid("if '" + resource + "/*'" + rest);
            }
            if (ofAll.contains(sub)) {
                each.invalid("if '*/" + sub + "'" + rest);
            }
            if (sub.equals(ANY)) {
                allBelow.add(resource);
            }
            if (resource.equals(ANY)) {
                ofAll.add(sub);
            }
        }
        List<String> names = texts(resources);
        if (names.size() > 1 && names.contains("*/*")) {
            resources.invalid("if '*/*' is present, must not specify other resources");
        }
        // Upstream only looks at the last of the resources without a subresource.
        List<String> whole = new ArrayList<>(names);
        whole.removeIf(each -> each.isEmpty() || each.contains("/"));
        if (whole.contains(ANY) && !whole.getLast().equals(ANY)) {
            resources.invalid(
                    "if '*' is present, must not specify other resources without subresources");
        }
    }

    public static void client(Field client) {
        boolean url = client.at("url").set();
        if (url == client.at("service").set()) {
            client.required("exactly one of url or service is required");
        } else if (url) {
            url(client.at("url"));
        } else {
            service(client.at("service"));
        }
    }

    private static void url(Field field) {
        GoUrl url;
        try {
            url = GoUrl.parse(field.text());
        } catch (IllegalArgumentException e) {
            field.required("url must be a valid URL: " + e.getMessage() + FORM);
            return;
        }
        if (!url.scheme().equals("https")) {
            field.invalid(url.scheme(), "'https' is the only allowed URL scheme" + FORM);
        }
        if (url.host().isEmpty()) {
            field.invalid("", "host must be specified" + FORM);
        }
        if (url.user() != null) {
            field.invalid(url.escapedUser(), "user information is not permitted in the URL");
        }
        if (!url.fragment().isEmpty()) {
            field.invalid(url.fragment(), "fragments are not permitted in the URL");
        }
        if (!url.rawQuery().isEmpty()) {
            field.invalid(url.rawQuery(), "query parameters are not permitted in the URL");
        }
    }

    private static void service(Field service) {
        // Upstream reports the other field than the one that is missing.
        if (service.at("namespace").empty()) {
            service.at("name").required("");
        }
        if (service.at("name").empty()) {
            service.at("namespace").required("");
        }
        Field port = service.at("port");
        List<String> complaints = NameRules.portNumber(port.number());
        if (!complaints.isEmpty()) {
            port.invalidNumber("port is not valid: " + String.join(", ", complaints));
        }
        path(service.at("path"));
    }

    private static void path(Field path) {
        String text = path.text();
        if (text.isEmpty() || text.equals("/")) {
            return;
        }
        if (text.equals("//")) {
            path.invalid("segment[0] may not be empty");
            return;
        }
        if (!text.startsWith("/")) {
            path.invalid("must start with a '/'");
        }
        // Upstream removes the first character, even if it isn't a slash.
        String below = text.substring(1);
        String bare = below.endsWith("/") ? below.substring(0, below.length() - 1) : below;
        List<String> segments = Arrays.asList(bare.split("/", -1));
        for (int i = 0; i < segments.size(); i++) {
            String at = "segment[" + i + "]";
            if (segments.get(i).isEmpty()) {
                path.invalid(at + " may not be empty");
                continue;
            }
            NameRules.dns1123Subdomain(segments.get(i))
                    .forEach(complaint -> path.invalid(at + ": " + complaint));
        }
    }

    public static void reviews(Field versions) {
        if (versions.empty()) {
            versions.required("must specify one of " + String.join(", ", REVIEWS));
            return;
        }
        Set<String> seen = new HashSet<>();
        for (Field version : versions.items()) {
            if (!seen.add(version.text())) {
                version.invalid("duplicate version");
            } else {
                version.follows(NameRules::dns1035Label);
            }
        }
        if (seen.stream().noneMatch(REVIEWS::contains)) {
            versions.invalid("must include at least one of " + String.join(", ", REVIEWS));
        }
    }

    @Override
    public List<String> warnings(ObjectNode configuration, @Nullable ObjectNode old) {
        List<String> warnings = new ArrayList<>(nameWarnings(configuration));
        warnings.addAll(
                Field.warnings(
                        configuration,
                        whole ->
                                whole.at("webhooks")
                                        .items()
                                        .forEach(hook ->
                                                hook.at("rules")
                                                        .items()
                                                        .forEach(WebhookRules::warnOfReviews))));
        return warnings;
    }

    private static void warnOfReviews(Field rule) {
        List<String> groups = rule.at("apiGroups").texts();
        List<String> resources = rule.at("resources").texts();
        if (resources.contains(ANY)) {
            return;
        }
        groups.stream()
                .flatMap(group -> resources.stream().map(resource -> resource + "." + group))
                .filter(RequestMatcher.REVIEWS::contains)
                .distinct()
                .forEach(name ->
                        rule.warn(
                                name
                                        + " is excluded from admission webhooks; this rule will have no effect"));
    }

    /** For new webhook configurations, admission policies and their bindings. */
    static void reservedName(Field object) {
        Field name = object.at("metadata").at("name");
        if (name.text().endsWith(STATIC)) {
            name.invalid(RESERVED);
        }
    }

    /** An object that is already stored with a reserved name can still be updated. */
    static List<String> nameWarnings(JsonNode object) {
        return Trees.name(object).endsWith(STATIC)
                ? List.of("metadata.name: " + RESERVED)
                : List.of();
    }
}
