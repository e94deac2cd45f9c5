package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.validation.DomainPaths;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Checks whether a request may be made as another user, in one mode. */
public final class ImpersonationCheck {
    private static final String AUTHENTICATION = "authentication.k8s.io";

    /** From this many groups or extra values on, one question about all of them comes first. */
    private static final int MANY = 4;

    private final Authorizer authorizer;
    private final ImpersonationMode mode;
    private final Attributes request;
    private final UserInfo requestor;
    private final boolean constrained;

    /**
     * @param request of the real user
     */
    public ImpersonationCheck(Authorizer authorizer, ImpersonationMode mode, Attributes request) {
        this.authorizer = authorizer;
        this.mode = mode;
        this.request = request;
        this.requestor =
                mode == ImpersonationMode.ASSOCIATED_NODE
                        ? onAnyNode(request.user())
                        : request.user();
        this.constrained = mode != ImpersonationMode.LEGACY;
    }

    /** That mode is granted for all nodes alike, so authorizers don't learn which one it is. */
    private static UserInfo onAnyNode(UserInfo user) {
        List<String> keys = user.extra().keySet().stream().sorted().toList();
        return new UserInfo(
                user.name(),
                user.uid(),
                user.groups(),
                Map.of("authentication.kubernetes.io/associated-node-keys", keys));
    }

    /**
     * The other user, with the groups that follow from the name.
     *
     * @throws ApiException 403 for the first right that is missing
     */
    public UserInfo become(UserInfo wanted) {
        if (constrained) {
            require(request.by(requestor, mode.verbOn(request.verb())));
        }
        List<String> implied = checkName(wanted);
        if (!wanted.uid().isEmpty()) {
            require(detail("uids", "", wanted.uid()));
        }
        checkGroups(wanted.groups());
        checkExtra(new TreeMap<>(wanted.extra()));
        UserInfo user =
                new UserInfo(
                        wanted.name(),
                        wanted.uid(),
                        wanted.groups().isEmpty() ? implied : wanted.groups(),
                        wanted.extra());
        return user.name().equals(UserInfo.ANONYMOUS)
                ? user.withGroup(UserInfo.GROUP_UNAUTHENTICATED)
                : user.authenticated();
    }

    /** Returns the groups that follow from the name. */
    private List<String> checkName(UserInfo wanted) {
        String node = ImpersonationMode.node(wanted);
        if (constrained && !node.isEmpty()) {
            require(subject("nodes", "", mode == ImpersonationMode.ASSOCIATED_NODE ? "*" : node));
            return List.of(UserInfo.GROUP_NODES);
        }
        List<String> account = ImpersonationMode.account(wanted);
        if (account.isEmpty()) {
            require(subject("users", "", wanted.name()));
            return List.of();
        }
        require(subject("serviceaccounts", account.getFirst(), account.getLast()));
        return List.of(
                UserInfo.GROUP_SERVICE_ACCOUNTS,
                UserInfo.GROUP_SERVICE_ACCOUNTS + ":" + account.getFirst());
    }

    private void checkGroups(List<String> groups) {
        for (String never : List.of("", UserInfo.GROUP_MASTERS)) {
            if (constrained && groups.contains(never)) {
                throw Forbidden.exception(
                        subject("groups", "", never),
                        "impersonating the "
                                + (never.isEmpty() ? "empty string" : never)
                                + " group is not allowed");
            }
        }
        requireAll(
                groups.stream().map(group -> subject("groups", "", group)).toList(),
                subject("groups", "", "*"));
    }

    private void checkExtra(Map<String, List<String>> extra) {
        List<Attributes> questions = new ArrayList<>();
        extra.forEach((key, values) -> {
            String complaint = constrained ? complaint(key, values) : "";
            if (!complaint.isEmpty()) {
                throw Forbidden.exception(
                        detail("userextras", "", ""), "impersonating " + complaint);
            }
            values.forEach(value -> questions.add(detail("userextras", key, value)));
        });
        requireAll(questions, detail("userextras", "*", "*"));
    }

    private static String complaint(String key, List<String> values) {
        if (key.isEmpty()) {
            return "the empty string key in extra is not allowed";
        }
        List<FieldError> errors = DomainPaths.check("extra.key", key);
        if (!errors.isEmpty()) {
            return "an invalid key in extra is not allowed: " + Aggregate.text(errors);
        }
        if (!key.equals(key.toLowerCase(Locale.ROOT))) {
            return "a non-lowercase key in extra is not allowed: " + GoQuote.of(key);
        }
        return values.contains("") ? "the empty string value in extra is not allowed" : "";
    }

    private Attributes subject(String resource, String namespace, String name) {
        return Attributes.resource(
                requestor,
                mode.verb(),
                constrained ? AUTHENTICATION : "",
                "v1",
                resource,
                "",
                namespace,
                name);
    }

    private Attributes detail(String resource, String key, String value) {
        return Attributes.resource(
                requestor, mode.verb(), AUTHENTICATION, "v1", resource, key, "", value);
    }

    private void requireAll(List<Attributes> questions, Attributes any) {
        if (!constrained || questions.size() < MANY || !authorizer.authorize(any).allowed()) {
            questions.forEach(this::require);
        }
    }

    private void require(Attributes asked) {
        Decision decision = authorizer.authorize(asked);
        if (!decision.allowed()) {
            throw Forbidden.exception(asked, decision.explanation());
        }
    }
}
