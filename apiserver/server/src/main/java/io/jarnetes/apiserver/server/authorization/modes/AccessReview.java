package io.jarnetes.apiserver.server.authorization.modes;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.registry.selectors.FieldSelector;
import io.jarnetes.kubemodel.Requirement;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.LabelSelectorParser;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ObjectNode;

/** The {@code spec} of a SubjectAccessReview that describes a request. */
final class AccessReview {

    /** Other verbs ignore selectors, so these must not help them to get permission. */
    private static final Set<String> SELECTING = Set.of("list", "watch", "deletecollection");

    private AccessReview() {}

    /**
     * @param full whether empty fields are included, as conditions see them; otherwise as it is
     *     sent
     */
    static ObjectNode spec(Attributes asked, boolean full) {
        ObjectNode spec = Trees.object();
        if (asked.resourceRequest()) {
            ObjectNode resource = spec.putObject("resourceAttributes");
            put(resource, "namespace", asked.namespace(), full);
            put(resource, "verb", asked.verb(), full);
            put(resource, "group", asked.apiGroup(), full);
            put(resource, "version", asked.apiVersion(), full);
            put(resource, "resource", asked.resource(), full);
            put(resource, "subresource", asked.subresource(), full);
            put(resource, "name", asked.name(), full);
            // In "impersonate-on:user-info:list", the last part counts.
            if (SELECTING.contains(asked.verb().substring(asked.verb().lastIndexOf(':') + 1))) {
                fields(resource, asked.fieldSelector());
                labels(resource, asked.labelSelector());
            }
        } else {
            ObjectNode path = spec.putObject("nonResourceAttributes");
            put(path, "path", asked.path(), full);
            put(path, "verb", asked.verb(), full);
        }
        UserInfo user = asked.user();
        put(spec, "user", user.name(), full);
        if (full || !user.groups().isEmpty()) {
            user.groups().forEach(spec.putArray("groups")::add);
        }
        if (full || !user.extra().isEmpty()) {
            ObjectNode extra = spec.putObject("extra");
            new TreeMap<>(user.extra())
                    .forEach((key, values) -> values.forEach(extra.withArray(key)::add));
        }
        put(spec, "uid", user.uid(), full);
        return spec;
    }

    private static void put(ObjectNode node, String field, String text, boolean full) {
        if (full || !text.isEmpty()) {
            node.put(field, text);
        }
    }

    private static void fields(ObjectNode resource, String selector) {
        if (selector.isEmpty()) {
            return;
        }
        try {
            FieldSelector parsed = FieldSelector.parse(selector);
            for (FieldSelector.Term term : parsed.terms()) {
                String operator = term.negated() ? "NotIn" : "In";
                require(resource, "fieldSelector", term.field(), operator, List.of(term.value()));
            }
        } catch (SelectorException e) {
            // An invalid selector must not help to get permission, so it counts as none.
            return;
        }
    }

    private static void labels(ObjectNode resource, String selector) {
        try {
            for (Requirement each : LabelSelectorParser.parse(selector).requirements()) {
                String operator =
                        switch (each.operator()) {
                            case IN, EQUALS -> "In";
                            case NOT_IN, NOT_EQUALS -> "NotIn";
                            case EXISTS -> "Exists";
                            case DOES_NOT_EXIST -> "DoesNotExist";
                            // Reviews lack these operators. Dropping one widens the request.
                            case GREATER_THAN, LESS_THAN -> null;
                        };
                if (operator != null) {
                    require(resource, "labelSelector", each.key(), operator, each.values());
                }
            }
        } catch (SelectorException e) {
            // An invalid label selector is ignored, just like an invalid field selector.
            return;
        }
    }

    private static void require(
            ObjectNode resource,
            String selector,
            String key,
            String operator,
            List<String> values) {
        ObjectNode requirement =
                resource.withObjectProperty(selector)
                        .withArrayProperty("requirements")
                        .addObject()
                        .put("key", key)
                        .put("operator", operator);
        values.forEach(value -> requirement.withArrayProperty("values").add(value));
    }
}
