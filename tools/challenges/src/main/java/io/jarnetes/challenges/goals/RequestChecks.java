package io.jarnetes.challenges.goals;

import io.jarnetes.backup.registry.Printable;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** The checks that ask the API server what it would allow. None of the requests is stored. */
record RequestChecks(Checks checks, Folder folder) {

    /** A misspelt verb would make {@code cannot} hold. */
    private static final List<String> VERBS =
            List.of(
                    "get list watch create update patch delete deletecollection impersonate bind escalate *"
                            .split(" ", -1));

    Rule can(Entry entry, boolean wanted) {
        entry.keys("user", "groups", "verb", "resource", "subresource", "name", "namespace");
        String user = user(entry);
        List<String> groups = groups(user, entry);
        String verb = entry.get("verb").oneOf(VERBS);
        String kind =
                entry.get("resource")
                        .matching(Kinds.NAME + "|\\*", "a resource type, such as pods");
        if (!kind.equals("*")) {
            checks.requireKind(entry, kind);
        }
        ObjectNode request =
                Json.of("verb", verb, "group", "*", "resource", "*")
                        .put(
                                "subresource",
                                entry.find("subresource")
                                        .map(each -> each.oneOf(Kinds.subresources(kind)))
                                        .orElse(""))
                        .put("name", entry.text("name", ""))
                        .put("namespace", ObjectRef.namespace(entry, ""));
        return cluster -> {
            ObjectNode attributes = request.deepCopy();
            if (!kind.equals("*")) {
                Resource resource = cluster.resource(kind);
                attributes.put("group", resource.group()).put("resource", resource.plural());
            }
            boolean allowed =
                    cluster.api()
                            .client()
                            .isAllowed(
                                    Json.of(
                                            "user",
                                            user,
                                            "groups",
                                            groups,
                                            "resourceAttributes",
                                            attributes));
            (wanted ? Shortfall.FORBIDDEN : Shortfall.ALLOWED)
                    .failUnless(allowed == wanted, user, verb, kind);
        };
    }

    private static String user(Entry entry) {
        return entry.get("user")
                .matching(
                        "system:serviceaccount:[^:]+:[^:]+|(?!system:serviceaccount).+",
                        "a user's name, or system:serviceaccount:NAMESPACE:NAME");
    }

    /** Compares all of RBAC with the set-up's, because no list of {@code cannot} is complete. */
    Rule noNewPermissions(Entry entry) {
        List<Function<Inspection, List<Grant>>> exceptions =
                entry.keys("except").orEmpty("except").list().stream()
                        .map(this::exception)
                        .toList();
        checks.afterSetup(baseline ->
                Grant.allOf(baseline.rbac()).forEach(grant -> baseline.record(grant.key(), "")));
        return cluster -> {
            List<Grant> excepted =
                    exceptions.stream().flatMap(each -> each.apply(cluster).stream()).toList();
            List<KubeObject> rbac =
                    Grant.SOURCES.stream()
                            .flatMap(kind -> cluster.list(cluster.resource(kind), "", "").stream())
                            .toList();
            for (Grant grant : Grant.allOf(rbac)) {
                Shortfall.ALLOWED.failUnless(
                        grant.andWider()
                                .anyMatch(wider ->
                                        cluster.baseline.has(wider.key())
                                                || excepted.contains(wider)),
                        Printable.text(grant.subject()),
                        Printable.text(grant.verb()),
                        Printable.text(grant.resource()));
            }
        };
    }

    private Function<Inspection, List<Grant>> exception(Entry entry) {
        String user = user(entry.keys("user", "verbs", "resource", "namespace"));
        List<String> verbs =
                Checks.nonEmpty(entry.get("verbs")).stream()
                        .map(verb -> verb.oneOf(VERBS))
                        .toList();
        String kind = entry.get("resource").matching(Kinds.NAME, "a resource type, such as pods");
        checks.requireKind(entry, kind);
        String namespace = ObjectRef.namespace(entry, "");
        return cluster -> {
            Resource resource = cluster.resource(kind);
            return verbs.stream()
                    .map(verb ->
                            new Grant(
                                    user, namespace, verb, resource.group(), resource.plural(), ""))
                    .toList();
        };
    }

    /** The given groups, and those that authentication adds. */
    private static List<String> groups(String user, Entry entry) {
        List<String> groups = new ArrayList<>();
        entry.orEmpty("groups").list().forEach(group -> groups.add(group.text()));
        groups.add(
                user.equals("system:anonymous")
                        ? "system:unauthenticated"
                        : "system:authenticated");
        if (user.startsWith("system:serviceaccount:")) {
            groups.add("system:serviceaccounts");
            groups.add("system:serviceaccounts:" + user.split(":", -1)[2]);
        }
        return groups;
    }

    Rule admits(Entry file, boolean wanted) {
        List<Rule> rules =
                folder.manifests(file).stream().map(each -> creation(each, wanted)).toList();
        return cluster -> cluster.requireAll(rules);
    }

    private Rule creation(Entry manifest, boolean wanted) {
        ObjectNode object = manifest.manifest();
        String kind = Kinds.nameOf(object);
        checks.requireKind(manifest, kind);
        String namespace = ObjectRef.namespace(manifest.get("metadata"), "default");
        return cluster -> {
            Resource resource = cluster.resource(kind);
            boolean admitted =
                    isAdmitted(cluster, resource, namespace, object)
                            .orElseThrow(() -> Shortfall.REFUSED.unknown(resource.kind()));
            (wanted ? Shortfall.REFUSED : Shortfall.ADMITTED)
                    .failUnless(admitted == wanted, resource.kind());
        };
    }

    /** Empty if a dry run fails for any other reason than a decision of admission. */
    static Optional<Boolean> isAdmitted(
            Inspection cluster, Resource resource, String namespace, ObjectNode object) {
        Answer answer =
                cluster.api()
                        .send(
                                "POST",
                                resource.path(namespace) + "?dryRun=All&fieldValidation=Strict",
                                object);
        // The name is compared only after admission.
        if (answer.ok() || Trees.text(answer.json(), "reason").equals("AlreadyExists")) {
            return Optional.of(true);
        }
        return UpstreamTexts.isDecision(answer) ? Optional.of(false) : Optional.empty();
    }
}
