package io.jarnetes.apiserver.server.cel.functions;

import static io.jarnetes.apiserver.server.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.server.cel.functions.Library.STRING;

import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.Decision;
import io.jarnetes.apiserver.server.cel.values.EvaluationException;
import io.jarnetes.apiserver.server.cel.values.Opaque;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/** Checks what the user of a request may do: {@code authorizer.group('').resource('pods')...}. */
public final class AuthorizerFunctions {

    public static final String AUTHORIZER = "kubernetes.authorization.Authorizer";
    public static final String RESOURCE_CHECK = "kubernetes.authorization.ResourceCheck";
    private static final String PATH_CHECK = "kubernetes.authorization.PathCheck";
    private static final String GROUP_CHECK = "kubernetes.authorization.GroupCheck";
    private static final String DECISION = "kubernetes.authorization.Decision";

    private static final CelType AUTHORIZER_TYPE = Library.opaque(AUTHORIZER);
    private static final CelType RESOURCE_TYPE = Library.opaque(RESOURCE_CHECK);
    private static final CelType PATH_TYPE = Library.opaque(PATH_CHECK);
    private static final CelType GROUP_TYPE = Library.opaque(GROUP_CHECK);
    private static final CelType DECISION_TYPE = Library.opaque(DECISION);

    private record User(UserInfo user, Authorizer authorizer) implements Opaque {
        @Override
        public String typeName() {
            return AUTHORIZER;
        }
    }

    private record PathCheck(User user, String path) implements Opaque {
        @Override
        public String typeName() {
            return PATH_CHECK;
        }
    }

    private record GroupCheck(User user, String group) implements Opaque {
        @Override
        public String typeName() {
            return GROUP_CHECK;
        }
    }

    private record ResourceCheck(
            User user,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name,
            String fieldSelector,
            String labelSelector)
            implements Opaque {
        @Override
        public String typeName() {
            return RESOURCE_CHECK;
        }
    }

    private record Answer(Decision decision) implements Opaque {
        @Override
        public String typeName() {
            return DECISION;
        }
    }

    private AuthorizerFunctions() {}

    /** The variable {@code authorizer}. */
    public static Object authorizer(UserInfo user, Authorizer authorizer) {
        return new User(user, authorizer);
    }

    /** The variable {@code authorizer.requestResource}: a check for the resource of the request. */
    public static Object requestResource(
            UserInfo user,
            Authorizer authorizer,
            String group,
            String resource,
            String subresource,
            String namespace,
            String name) {
        return new ResourceCheck(
                new User(user, authorizer), group, resource, subresource, namespace, name, "", "");
    }

    static void addTo(Library library) {
        library.member(
                        "path",
                        "authorizer_path",
                        PATH_TYPE,
                        a -> new PathCheck((User) a[0], filled("path", (String) a[1])),
                        AUTHORIZER_TYPE,
                        STRING)
                .member(
                        "group",
                        "authorizer_group",
                        GROUP_TYPE,
                        a -> new GroupCheck((User) a[0], (String) a[1]),
                        AUTHORIZER_TYPE,
                        STRING)
                .member(
                        "serviceAccount",
                        "authorizer_serviceaccount",
                        AUTHORIZER_TYPE,
                        a -> serviceAccount((User) a[0], (String) a[1], (String) a[2]),
                        AUTHORIZER_TYPE,
                        STRING,
                        STRING)
                .member(
                        "resource",
                        "groupcheck_resource",
                        RESOURCE_TYPE,
                        a -> resource((GroupCheck) a[0], filled("resource", (String) a[1])),
                        GROUP_TYPE,
                        STRING);
        narrowing(library);
        answers(library);
    }

    private static void narrowing(Library library) {
        String[][] parts = {
            {"subresource", "resourcecheck_subresource"},
            {"namespace", "resourcecheck_namespace"},
            {"name", "resourcecheck_name"},
            {"fieldSelector", "authorizer_fieldselector"},
            {"labelSelector", "authorizer_labelselector"}
        };
        for (String[] part : parts) {
            library.member(
                    part[0],
                    part[1],
                    RESOURCE_TYPE,
                    a -> with((ResourceCheck) a[0], part[0], (String) a[1]),
                    RESOURCE_TYPE,
                    STRING);
        }
    }

    private static void answers(Library library) {
        library.member(
                        "check",
                        "pathcheck_check",
                        DECISION_TYPE,
                        a -> ask((PathCheck) a[0], (String) a[1]),
                        PATH_TYPE,
                        STRING)
                .member(
                        "check",
                        "resourcecheck_check",
                        DECISION_TYPE,
                        a -> ask((ResourceCheck) a[0], (String) a[1]),
                        RESOURCE_TYPE,
                        STRING)
                .member(
                        "allowed",
                        "decision_allowed",
                        BOOL,
                        a -> ((Answer) a[0]).decision().allowed(),
                        DECISION_TYPE)
                .member(
                        "reason",
                        "decision_reason",
                        STRING,
                        a -> ((Answer) a[0]).decision().reason(),
                        DECISION_TYPE)
                .member(
                        "errored",
                        "decision_errored",
                        BOOL,
                        a -> ((Answer) a[0]).decision().failed(),
                        DECISION_TYPE)
                .member(
                        "error",
                        "decision_error",
                        STRING,
                        a -> ((Answer) a[0]).decision().error(),
                        DECISION_TYPE);
    }

    private static String filled(String what, String text) throws EvaluationException {
        if (text.isBlank()) {
            throw new EvaluationException(what + " must not be empty");
        }
        return text;
    }

    private static User serviceAccount(User asked, String namespace, String name)
            throws EvaluationException {
        if (!NameRules.dns1123Subdomain(name).isEmpty()) {
            throw new EvaluationException("Invalid service account name");
        }
        if (!NameRules.dns1123Label(namespace).isEmpty()) {
            throw new EvaluationException("Invalid service account namespace");
        }
        UserInfo account =
                new UserInfo(
                        UserInfo.serviceAccountName(namespace, name),
                        List.of(
                                UserInfo.GROUP_SERVICE_ACCOUNTS,
                                UserInfo.GROUP_SERVICE_ACCOUNTS + ":" + namespace));
        return new User(account, asked.authorizer());
    }

    private static ResourceCheck resource(GroupCheck check, String resource) {
        return new ResourceCheck(check.user(), check.group(), resource, "", "", "", "", "");
    }

    private static ResourceCheck with(ResourceCheck check, String part, String value) {
        return new ResourceCheck(
                check.user(),
                check.group(),
                check.resource(),
                part.equals("subresource") ? value : check.subresource(),
                part.equals("namespace") ? value : check.namespace(),
                part.equals("name") ? value : check.name(),
                part.equals("fieldSelector") ? value : check.fieldSelector(),
                part.equals("labelSelector") ? value : check.labelSelector());
    }

    private static Answer ask(PathCheck check, String verb) {
        User user = check.user();
        return new Answer(
                user.authorizer().authorize(Attributes.path(user.user(), verb, check.path())));
    }

    private static Answer ask(ResourceCheck check, String verb) {
        User user = check.user();
        return new Answer(
                user.authorizer()
                        .authorize(
                                new Attributes(
                                        user.user(),
                                        verb,
                                        check.namespace(),
                                        check.group(),
                                        "*",
                                        check.resource(),
                                        check.subresource(),
                                        check.name(),
                                        true,
                                        "",
                                        check.fieldSelector(),
                                        check.labelSelector())));
    }
}
