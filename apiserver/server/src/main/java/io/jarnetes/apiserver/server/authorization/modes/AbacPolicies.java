package io.jarnetes.apiserver.server.authorization.modes;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.authorization.Rules;
import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code --authorization-policy-file}: one JSON object on each line, which allows something. Read
 * once, as upstream does.
 */
public final class AbacPolicies implements Authorizer {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();
    private static final String VERSION = "abac.authorization.kubernetes.io/v1beta1";
    private static final String ALL = "*";

    private static final FieldTypes FIELDS =
            new FieldTypes(
                    """
                    spec.user string
                    spec.group string
                    spec.readonly bool
                    spec.apiGroup string
                    spec.resource string
                    spec.namespace string
                    spec.nonResourcePath string
                    """);
    private static final FieldTypes OLD_FIELDS =
            new FieldTypes(
                    """
                    user string
                    group string
                    readonly bool
                    resource string
                    namespace string
                    """);

    private final List<Policy> policies;

    /**
     * One line. In the fields that describe the request, {@code *} matches everything, and an empty
     * text only an empty one.
     *
     * @param user empty for everybody in the group
     * @param group empty if the user's groups don't matter
     */
    private record Policy(
            String user,
            String group,
            boolean readonly,
            String apiGroup,
            String resource,
            String namespace,
            String nonResourcePath) {

        boolean subject(UserInfo asks) {
            if (user.isEmpty() && group.isEmpty()) {
                return false;
            }
            return (user.isEmpty() || user.equals(asks.name()))
                    && (group.isEmpty() || asks.inGroup(group));
        }

        boolean allows(Attributes asked) {
            if (!subject(asked.user()) || (readonly && !asked.readOnly())) {
                return false;
            }
            if (!asked.resourceRequest()) {
                return matches(nonResourcePath, asked.path())
                        || (nonResourcePath.endsWith(ALL)
                                && asked.path()
                                        .startsWith(
                                                nonResourcePath.replaceFirst("(?<!\\*)\\*+$", "")));
            }
            return matches(namespace, asked.namespace())
                    && matches(resource, asked.resource())
                    && matches(apiGroup, asked.apiGroup());
        }

        private static boolean matches(String pattern, String value) {
            return pattern.equals(ALL) || pattern.equals(value);
        }
    }

    private AbacPolicies(List<Policy> policies) {
        this.policies = List.copyOf(policies);
    }

    /**
     * @throws IOException when the file can't be read
     * @throws IllegalArgumentException naming the invalid line
     */
    public static AbacPolicies read(Path file, Log log) throws IOException {
        List<Policy> policies = new ArrayList<>();
        int number = 0;
        for (String line : SavedText.read(file).lines().toList()) {
            number++;
            String text = line.strip();
            if (text.isEmpty() || text.startsWith("#")) {
                continue;
            }
            try {
                policies.add(policy(MAPPER.readTree(text), log.with("file", file, "line", number)));
            } catch (JacksonException | IllegalArgumentException e) {
                String why =
                        e instanceof JacksonException json
                                ? json.getOriginalMessage()
                                : e.getMessage();
                throw new IllegalArgumentException(
                        "error reading policy file "
                                + file
                                + ", line "
                                + number
                                + ": "
                                + line
                                + ": "
                                + why,
                        e);
            }
        }
        return new AbacPolicies(policies);
    }

    private static Policy policy(JsonNode tree, Log log) {
        if (!tree.isObject()) {
            throw new IllegalArgumentException("a policy must be a JSON object");
        }
        if (!tree.has("kind") && !tree.has("apiVersion")) {
            OLD_FIELDS.checkLeniently(tree, log);
            return old(tree);
        }
        if (!Trees.text(tree, "apiVersion").equals(VERSION)
                || !Trees.text(tree, "kind").equals("Policy")) {
            throw new IllegalArgumentException("expected kind Policy of " + VERSION);
        }
        FIELDS.checkLeniently(tree, log);
        JsonNode spec = tree.path("spec");
        return policy(
                Trees.text(spec, "user"),
                Trees.text(spec, "group"),
                Trees.flag(spec, "readonly"),
                Trees.text(spec, "apiGroup"),
                Trees.text(spec, "resource"),
                Trees.text(spec, "namespace"),
                Trees.text(spec, "nonResourcePath"));
    }

    /** The old form without a version, in which an absent field matches everything. */
    private static Policy old(JsonNode tree) {
        String user = Trees.text(tree, "user");
        String group = Trees.text(tree, "group");
        boolean everything =
                Trees.text(tree, "namespace").isEmpty() && Trees.text(tree, "resource").isEmpty();
        return policy(
                user.isEmpty() && group.isEmpty() ? ALL : user,
                group,
                Trees.flag(tree, "readonly"),
                ALL,
                all(tree, "resource"),
                all(tree, "namespace"),
                everything ? ALL : "");
    }

    /** The user or group {@code *} stands for everybody who is authenticated. */
    private static Policy policy(
            String user,
            String group,
            boolean readonly,
            String apiGroup,
            String resource,
            String namespace,
            String path) {
        boolean everybody = user.equals(ALL) || group.equals(ALL);
        return new Policy(
                everybody ? "" : user,
                everybody ? UserInfo.GROUP_AUTHENTICATED : group,
                readonly,
                apiGroup,
                resource,
                namespace,
                path);
    }

    private static String all(JsonNode tree, String field) {
        String text = Trees.text(tree, field);
        return text.isEmpty() ? ALL : text;
    }

    @Override
    public Decision authorize(Attributes asked) {
        return policies.stream().anyMatch(policy -> policy.allows(asked))
                ? Decision.allow("")
                : Decision.noOpinion("No policy matched.");
    }

    @Override
    public Rules rulesFor(UserInfo user, String namespace) {
        List<Rules.ResourceRule> resources = new ArrayList<>();
        List<Rules.NonResourceRule> paths = new ArrayList<>();
        for (Policy policy : policies) {
            if (!policy.subject(user) || !Policy.matches(policy.namespace, namespace)) {
                continue;
            }
            List<String> verbs = policy.readonly ? List.of("get", "list", "watch") : List.of(ALL);
            if (!policy.resource.isEmpty()) {
                resources.add(
                        new Rules.ResourceRule(
                                verbs,
                                List.of(policy.apiGroup),
                                List.of(policy.resource),
                                List.of()));
            }
            if (!policy.nonResourcePath.isEmpty()) {
                paths.add(new Rules.NonResourceRule(verbs, List.of(policy.nonResourcePath)));
            }
        }
        return new Rules(resources, paths, false, "");
    }
}
