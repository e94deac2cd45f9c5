package io.jarnetes.challenges.goals;

import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.syntax.LabelSelectorParser;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The checks of objects' presence and content. */
record ObjectChecks(Checks checks) {

    Rule exists(Entry entry) {
        ObjectRef object = checks.object(entry.keys("object", "namespace"));
        return cluster -> {
            Optional<KubeObject> found = cluster.find(object);
            Shortfall.MISSING.failUnless(found.isPresent(), object);
            Shortfall.TERMINATING.failUnless(!found.orElseThrow().deleting(), object);
        };
    }

    Rule absent(Entry entry) {
        ObjectRef object = checks.object(entry.keys("object", "namespace"));
        return cluster -> Shortfall.EXISTS.failUnless(cluster.find(object).isEmpty(), object);
    }

    Rule kept(Entry entry) {
        Rule exists = exists(entry);
        ObjectRef object = ObjectRef.parse(entry);
        String subject = subject(object, "uid");
        checks.afterSetup(
                baseline -> baseline.record(subject, baseline.original(object, entry).uid()));
        return cluster -> {
            exists.require(cluster);
            Shortfall.REPLACED.failUnless(
                    cluster.baseline.matches(subject, cluster.object(object).uid()), object);
        };
    }

    private static String subject(ObjectRef object, String part) {
        return object.namespace() + " " + object + " " + part;
    }

    Rule unchanged(Entry entry) {
        ObjectRef object = checks.object(entry.keys("object", "namespace", "paths"));
        List<Rule> paths =
                Checks.nonEmpty(entry.get("paths")).stream()
                        .map(path -> unchanged(object, path))
                        .toList();
        return cluster -> cluster.requireAll(paths);
    }

    private Rule unchanged(ObjectRef object, Entry entry) {
        FieldPath path = FieldPath.parse(entry);
        String subject = subject(object, entry.text());
        checks.afterSetup(baseline -> {
            List<String> values = path.values(baseline.original(object, entry)).orElse(List.of());
            if (values.isEmpty()) {
                throw entry.mistake("this path selects nothing in " + object);
            }
            baseline.record(subject, String.join("\0", values));
        });
        return cluster -> {
            KubeObject found = cluster.object(object);
            if (found.deleting()) {
                throw Shortfall.TERMINATING.unknown(object);
            }
            List<String> values = path.values(found).orElse(List.of());
            Shortfall.CHANGED.failUnless(
                    !values.isEmpty()
                            && cluster.baseline.matches(subject, String.join("\0", values)),
                    object);
        };
    }

    Rule field(Entry entry) {
        entry.keys("object", "namespace", "path", "equals", "matches", "at-least", "at-most");
        ObjectRef object = checks.object(entry);
        FieldPath path = FieldPath.parse(entry.get("path"));
        Predicate<List<String>> wanted = comparison(entry);
        return cluster -> {
            List<String> values =
                    path.values(cluster.object(object))
                            .orElseThrow(() -> Shortfall.DIFFERENT.unknown(object, path.name()));
            try {
                Shortfall.DIFFERENT.failUnless(wanted.test(values), object, path.name());
            } catch (RegexpException tooSlow) {
                throw Shortfall.DIFFERENT.unknown(object, path.name());
            }
        };
    }

    private static Predicate<List<String>> comparison(Entry entry) {
        boolean numeric = entry.has("at-least") || entry.has("at-most");
        if (Stream.of("equals", "matches").filter(entry::has).count() != (numeric ? 0 : 1)) {
            throw entry.mistake(
                    "field needs either equals, or matches, or one or both of at-least and at-most");
        }
        if (numeric) {
            Bounds bounds = Bounds.parse(entry);
            return values ->
                    !values.isEmpty()
                            && values.stream()
                                    .allMatch(value ->
                                            Bounds.quantity(value)
                                                    .filter(bounds::contains)
                                                    .isPresent());
        }
        Predicate<String> wanted =
                entry.has("equals")
                        ? entry.get("equals").text()::equals
                        : regexp(entry.get("matches"))::occursIn;
        return values -> wanted.test(String.join(" ", values));
    }

    private static GoRegexp regexp(Entry entry) {
        try {
            return GoRegexp.compile(entry.text());
        } catch (RegexpException e) {
            throw entry.mistake(String.valueOf(e.getMessage()));
        }
    }

    /** Judges the template, because a Pod's other labels don't outlast a rollout. */
    Rule selects(Entry entry) {
        entry.keys("object", "namespace", "pods-of");
        ObjectRef service = ofKind(entry, "object", List.of("services"));
        ObjectRef workload =
                ofKind(entry, "pods-of", List.of("deployments", "statefulsets", "daemonsets"));
        return cluster -> {
            JsonNode selector = cluster.object(service).at("spec", "selector");
            JsonNode labels = cluster.object(workload).at("spec", "template", "metadata", "labels");
            Shortfall.NOT_SELECTED.failUnless(
                    !selector.isEmpty() && labels.properties().containsAll(selector.properties()),
                    service,
                    workload);
        };
    }

    private static ObjectRef ofKind(Entry entry, String key, List<String> plurals) {
        ObjectRef object = ObjectRef.parse(entry, key);
        if (!plurals.contains(
                Kinds.BUILT_IN.named(object.kind()).map(Resource::plural).orElse(""))) {
            throw entry.get(key).mistake(key + " is for " + String.join(", ", plurals) + " here");
        }
        return object;
    }

    Rule count(Entry entry) {
        entry.keys("resource", "namespace", "labels", "fields", "equals", "at-least", "at-most");
        String kind = entry.get("resource").matching(Kinds.NAME, "a resource type, such as pods");
        checks.requireKind(entry, kind);
        String namespace = ObjectRef.namespace(entry, "");
        String query = selectors(entry);
        Bounds bounds = Bounds.parse(entry);
        return cluster -> {
            int found =
                    cluster.wasUninstalled(kind)
                            ? 0
                            : cluster.list(cluster.resource(kind), namespace, query).size();
            Shortfall.COUNT.failUnless(bounds.contains(found), kind, found);
        };
    }

    private static String selectors(Entry entry) {
        String labels = entry.text("labels", "");
        try {
            var _ = LabelSelectorParser.parse(labels);
        } catch (SelectorException e) {
            throw entry.get("labels").mistake("this selector is invalid: " + e.getMessage());
        }
        String fields =
                entry.find("fields")
                        .map(each ->
                                each.matching(
                                        "[\\w.]+!?=.*",
                                        "a field selector, such as status.phase=Running"))
                        .orElse("");
        return "?labelSelector="
                + Resource.escape(labels)
                + "&fieldSelector="
                + Resource.escape(fields);
    }
}
