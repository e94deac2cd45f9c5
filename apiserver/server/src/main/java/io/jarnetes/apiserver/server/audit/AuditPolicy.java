package io.jarnetes.apiserver.server.audit;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code Policy} of {@code audit.k8s.io/v1}: the first rule that matches a request decides. */
public final class AuditPolicy {

    /** How much is recorded, in ascending order. */
    public enum Level {
        NONE("None"),
        METADATA("Metadata"),
        REQUEST("Request"),
        REQUEST_RESPONSE("RequestResponse");

        private final String word;

        Level(String word) {
            this.word = word;
        }

        /** The level's name in events and policies. */
        public String word() {
            return word;
        }
    }

    /**
     * What the policy says about a request.
     *
     * @param omitStages for which no event is written
     */
    public record Verdict(Level level, Set<String> omitStages, boolean omitManagedFields) {

        private static final Verdict NOTHING = new Verdict(Level.NONE, Set.of(), false);
    }

    /** Resources of a group; empty lists match all. */
    record Resources(String group, List<String> resources, List<String> names) {

        private boolean match(Attributes asked) {
            if (!group.equals("*") && !group.equals(asked.apiGroup())) {
                return false;
            }
            boolean named = names.isEmpty() || names.contains(asked.name());
            return resources.isEmpty()
                    || (named && resources.stream().anyMatch(each -> matches(each, asked)));
        }

        private static boolean matches(String pattern, Attributes asked) {
            return pattern.equals("*")
                    || pattern.equals(asked.combinedResource())
                    || (!asked.subresource().isEmpty()
                            && pattern.equals("*/" + asked.subresource()))
                    || pattern.equals(asked.resource() + "/*");
        }
    }

    /** One rule; empty lists match all. */
    record Rule(
            Level level,
            List<String> users,
            List<String> userGroups,
            List<String> verbs,
            List<Resources> resources,
            List<String> namespaces,
            List<String> nonResourceUrls,
            Set<String> omitStages,
            @Nullable Boolean omitManagedFields) {

        private boolean match(@Nullable UserInfo user, Attributes asked) {
            if (!users.isEmpty() && (user == null || !users.contains(user.name()))) {
                return false;
            }
            if (!userGroups.isEmpty()
                    && (user == null || userGroups.stream().noneMatch(user::inGroup))) {
                return false;
            }
            if (!verbs.isEmpty() && !verbs.contains(asked.verb())) {
                return false;
            }
            if (!namespaces.isEmpty() || !resources.isEmpty()) {
                return asked.resourceRequest()
                        && (namespaces.isEmpty() || namespaces.contains(asked.namespace()))
                        && (resources.isEmpty()
                                || resources.stream().anyMatch(each -> each.match(asked)));
            }
            return nonResourceUrls.isEmpty()
                    || (!asked.resourceRequest()
                            && nonResourceUrls.stream().anyMatch(each -> url(each, asked.path())));
        }

        private static boolean url(String pattern, String path) {
            return pattern.equals(path)
                    || (pattern.endsWith("*")
                            && path.startsWith(pattern.substring(0, pattern.length() - 1)));
        }
    }

    private final List<Rule> rules;
    private final Set<String> omitStages;
    private final boolean omitManagedFields;

    AuditPolicy(List<Rule> rules, Set<String> omitStages, boolean omitManagedFields) {
        this.rules = List.copyOf(rules);
        this.omitStages = Set.copyOf(omitStages);
        this.omitManagedFields = omitManagedFields;
    }

    /**
     * @param user null if the request isn't authenticated
     * @param asked its own user isn't looked at
     */
    public Verdict judge(@Nullable UserInfo user, Attributes asked) {
        for (Rule rule : rules) {
            if (rule.match(user, asked)) {
                Set<String> omitted = new HashSet<>(omitStages);
                omitted.addAll(rule.omitStages);
                Boolean own = rule.omitManagedFields;
                return new Verdict(rule.level, omitted, own == null ? omitManagedFields : own);
            }
        }
        return Verdict.NOTHING;
    }
}
