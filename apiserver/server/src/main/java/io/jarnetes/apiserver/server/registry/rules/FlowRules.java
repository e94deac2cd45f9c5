package io.jarnetes.apiserver.server.registry.rules;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Flow schemas and priority levels. */
final class FlowRules {

    private static final int MAX_PRECEDENCE = 10_000;
    private static final int MAX_QUEUES = 10_000_000;

    /** The hash from which queues are dealt has this many usable bits. */
    private static final int MAX_HASH_BITS = 60;

    private static final String ANY = "*";
    private static final List<String> METHODS = List.of("ByNamespace", "ByUser");
    private static final List<String> SUBJECTS = List.of("Group", "ServiceAccount", "User");
    private static final List<String> VERBS =
            List.of(
                    "create",
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "proxy",
                    "update",
                    "watch");

    private FlowRules() {}

    static void schema(Field schema) {
        Field spec = schema.at("spec");
        Field precedence = spec.at("matchingPrecedence");
        long number = precedence.number();
        if (number <= 0) {
            invalid(precedence, number, "must be a positive value");
        }
        if (number > MAX_PRECEDENCE) {
            invalid(precedence, number, "must not be greater than " + MAX_PRECEDENCE);
        }
        if (number == 1 && !name(schema).equals("exempt")) {
            invalid(
                    precedence,
                    number,
                    "only the schema named 'exempt' may have matchingPrecedence 1");
        }
        Field method = spec.at("distinguisherMethod");
        if (method.set() && !METHODS.contains(method.at("type").text())) {
            method.errors()
                    .notSupported(
                            method.path() + ".type",
                            Trees.object().put("Type", method.at("type").text()),
                            METHODS);
        }
        Field level = spec.at("priorityLevelConfiguration").at("name");
        if (level.empty()) {
            level.required("must reference a priority level");
        } else {
            level.follows(NameRules::dns1123Subdomain);
        }
        spec.at("rules").items().forEach(FlowRules::rule);
        FlowDefaults.validate("flowschemas", "FlowSchemaSpec", schema);
        conditions(schema);
    }

    private static String name(Field object) {
        return object.at("metadata").at("name").text();
    }

    private static void invalid(Field field, long number, String detail) {
        field.errors().invalid(field.path(), number, detail);
    }

    private static void rule(Field rule) {
        if (rule.at("subjects").empty()) {
            rule.at("subjects").required("subjects must contain at least one value");
        }
        rule.at("subjects").items().forEach(FlowRules::subject);
        if (rule.at("resourceRules").empty() && rule.at("nonResourceRules").empty()) {
            rule.required("at least one of resourceRules and nonResourceRules has to be non-empty");
        }
        rule.at("resourceRules").items().forEach(FlowRules::resources);
        rule.at("nonResourceRules").items().forEach(FlowRules::paths);
    }

    /** Checks a subject. Each kind has its own field, and may set only that one. */
    private static void subject(Field subject) {
        String kind = subject.at("kind").text();
        if (!SUBJECTS.contains(kind)) {
            subject.errors().notSupported(subject.path() + ".kind", kind, SUBJECTS);
            return;
        }
        Field own = subject.at(field(kind));
        if (!own.set()) {
            own.required(field(kind) + " is required when subject kind is '" + kind + "'");
        } else if (kind.equals("ServiceAccount")) {
            account(own);
        } else {
            own.at("name").needed();
        }
        for (String other : List.of("ServiceAccount", "User", "Group")) {
            if (!other.equals(kind) && subject.at(field(other)).set()) {
                subject.at(field(other))
                        .forbidden(
                                field(other)
                                        + " is forbidden when subject kind is not '"
                                        + other
                                        + "'");
            }
        }
    }

    private static String field(String kind) {
        return Character.toLowerCase(kind.charAt(0)) + kind.substring(1);
    }

    private static void account(Field account) {
        Field name = account.at("name");
        if (!name.text().equals(ANY)) {
            name.needed(NameRules::dns1123Subdomain);
        }
        Field namespace = account.at("namespace");
        if (namespace.empty()) {
            namespace.required("must specify namespace for service account");
        } else {
            namespace.follows(NameRules::dns1123Label);
        }
    }

    private static void verbs(Field verbs) {
        List<String> all = Trees.texts(verbs.value());
        if (all.isEmpty()) {
            verbs.required("verbs must contain at least one value");
        } else if (all.contains(ANY)) {
            alone(verbs, "verbs");
        } else if (!VERBS.containsAll(all)) {
            verbs.errors().notSupported(verbs.path(), verbs.value(), VERBS);
        }
    }

    private static void alone(Field list, String called) {
        if (list.value().size() > 1 && Trees.texts(list.value()).contains(ANY)) {
            list.invalid("if '*' is present, must not specify other " + called);
        }
    }

    private static void resources(Field rule) {
        verbs(rule.at("verbs"));
        if (rule.at("apiGroups").empty()) {
            rule.at("apiGroups").required("resource rules must supply at least one api group");
        }
        alone(rule.at("apiGroups"), "api groups");
        if (rule.at("resources").empty()) {
            rule.at("resources").required("resource rules must supply at least one resource");
        }
        alone(rule.at("resources"), "resources");
        Field namespaces = rule.at("namespaces");
        if (namespaces.empty() && !rule.at("clusterScope").flag()) {
            namespaces.required(
                    "resource rules that are not cluster scoped must supply at least one"
                            + " namespace");
        } else if (Trees.texts(namespaces.value()).contains(ANY)) {
            alone(namespaces, "namespaces");
        } else {
            for (Field namespace : namespaces.items()) {
                for (String why : NameRules.dns1123Label(namespace.text())) {
                    namespace.invalid(
                            "each member of this list must be '*' or a DNS-1123 label; " + why);
                }
            }
        }
    }

    private static void paths(Field rule) {
        verbs(rule.at("verbs"));
        Field urls = rule.at("nonResourceURLs");
        if (urls.empty()) {
            urls.required("nonResourceURLs must contain at least one value");
        } else if (Trees.texts(urls.value()).contains(ANY)) {
            alone(urls, "non-resource URLs");
        } else {
            for (Field url : urls.items()) {
                String why = path(url.text());
                if (!why.isEmpty()) {
                    url.invalid(why);
                }
            }
        }
    }

    private static String path(String path) {
        if (path.isEmpty()) {
            return "must not be empty";
        }
        if (!path.startsWith("/")) {
            return "must start with slash";
        }
        if (path.contains(" ")) {
            return "must not contain white-space";
        }
        if (path.contains("//")) {
            return "must not contain double slash";
        }
        int star = path.indexOf(ANY);
        boolean last = star == path.length() - 1 && path.endsWith("/*");
        return star < 0 || last ? "" : "wildcard can only do suffix matching";
    }

    static void conditions(Field object) {
        Set<String> seen = new HashSet<>();
        for (Field condition : object.at("status").at("conditions").items()) {
            Field type = condition.at("type");
            if (!seen.add(type.text())) {
                type.duplicate();
            }
            type.needed();
        }
    }

    static void level(Field level) {
        Field spec = level.at("spec");
        Field type = spec.at("type");
        if (name(level).equals("exempt") != type.text().equals("Exempt")) {
            type.errors()
                    .invalid(
                            type.path(),
                            type.text(),
                            "must be 'Exempt' if and only if `name` is 'exempt'");
        }
        Field limited = spec.at("limited");
        Field exempt = spec.at("exempt");
        switch (type.text()) {
            case "Exempt" -> {
                if (limited.set()) {
                    limited.forbidden("must be nil if the type is not Limited");
                }
                if (exempt.set()) {
                    shares(exempt);
                }
            }
            case "Limited" -> {
                if (exempt.set()) {
                    exempt.forbidden("must be nil if the type is Limited");
                }
                if (limited.set()) {
                    limited(limited);
                } else {
                    limited.required("must not be empty when type is Limited");
                }
            }
            default ->
                    type.errors()
                            .notSupported(type.path(), type.text(), List.of("Exempt", "Limited"));
        }
        FlowDefaults.validate(
                "prioritylevelconfigurations", "PriorityLevelConfigurationSpec", level);
        conditions(level);
    }

    private static void shares(Field level) {
        notNegative(level.at("nominalConcurrencyShares"), "must be a non-negative integer");
        lendable(level);
    }

    private static void notNegative(Field field, String detail) {
        if (field.number() < 0) {
            field.invalid(detail);
        }
    }

    private static void lendable(Field level) {
        Field percent = level.at("lendablePercent");
        if (percent.number() < 0 || percent.number() > 100) {
            percent.invalid("must be between 0 and 100, inclusive");
        }
    }

    private static void limited(Field limited) {
        notNegative(limited.at("nominalConcurrencyShares"), "must be a non-negative integer");
        Field response = limited.at("limitResponse");
        Field queuing = response.at("queuing");
        switch (response.at("type").text()) {
            case "Reject" -> {
                if (queuing.set()) {
                    queuing.forbidden("must be nil if limited.limitResponse.type is not Limited");
                }
            }
            case "Queue" -> {
                if (queuing.set()) {
                    queues(queuing);
                } else {
                    queuing.required("must not be empty if limited.limitResponse.type is Limited");
                }
            }
            default ->
                    response.errors()
                            .notSupported(
                                    response.path() + ".type",
                                    response.at("type").text(),
                                    List.of("Queue", "Reject"));
        }
        lendable(limited);
        notNegative(
                limited.at("borrowingLimitPercent"),
                "if specified, must be a non-negative integer");
    }

    private static void queues(Field queuing) {
        positive(queuing.at("queueLengthLimit"));
        long queues = queuing.at("queues").number();
        if (positive(queuing.at("queues")) && queues > MAX_QUEUES) {
            queuing.at("queues").invalid("must not be greater than " + MAX_QUEUES);
        }
        Field hand = queuing.at("handSize");
        if (!positive(hand)) {
            return;
        }
        long bits = (long) Math.ceil(Math.log(queues) / Math.log(2) * hand.number());
        if (hand.number() > queues) {
            hand.invalid("should not be greater than queues (" + queues + ")");
        } else if (bits > MAX_HASH_BITS) {
            hand.invalid(
                    "required entropy bits of deckSize "
                            + queues
                            + " and handSize "
                            + hand.number()
                            + " should not be greater than "
                            + MAX_HASH_BITS);
        }
    }

    private static boolean positive(Field field) {
        if (field.number() <= 0) {
            field.errors().invalid(field.path(), field.number(), "must be positive");
            return false;
        }
        return true;
    }
}
