package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;

import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.cel.functions.Permissions.Resource;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Opaque;
import io.jarnetes.kubemodel.syntax.NameRules;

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

    private record User(Permissions permissions) implements Opaque {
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

    private record ResourceCheck(User user, Resource resource) implements Opaque {
        @Override
        public String typeName() {
            return RESOURCE_CHECK;
        }
    }

    private record Answer(Permissions.Result result) implements Opaque {
        @Override
        public String typeName() {
            return DECISION;
        }
    }

    private AuthorizerFunctions() {}

    /** The variable {@code authorizer}. */
    public static Object authorizer(Permissions permissions) {
        return new User(permissions);
    }

    /** The variable {@code authorizer.requestResource}: a check for the resource of the request. */
    public static Object requestResource(Permissions permissions, Resource resource) {
        return new ResourceCheck(new User(permissions), resource);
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
                        a -> ((Answer) a[0]).result().allowed(),
                        DECISION_TYPE)
                .member(
                        "reason",
                        "decision_reason",
                        STRING,
                        a -> ((Answer) a[0]).result().reason(),
                        DECISION_TYPE)
                .member(
                        "errored",
                        "decision_errored",
                        BOOL,
                        a -> !((Answer) a[0]).result().error().isEmpty(),
                        DECISION_TYPE)
                .member(
                        "error",
                        "decision_error",
                        STRING,
                        a -> ((Answer) a[0]).result().error(),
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
        return new User(asked.permissions().ofServiceAccount(namespace, name));
    }

    private static ResourceCheck resource(GroupCheck check, String resource) {
        return new ResourceCheck(
                check.user(), new Resource(check.group(), resource, "", "", "", "", ""));
    }

    private static ResourceCheck with(ResourceCheck check, String part, String value) {
        Resource old = check.resource();
        return new ResourceCheck(
                check.user(),
                new Resource(
                        old.group(),
                        old.resource(),
                        part.equals("subresource") ? value : old.subresource(),
                        part.equals("namespace") ? value : old.namespace(),
                        part.equals("name") ? value : old.name(),
                        part.equals("fieldSelector") ? value : old.fieldSelector(),
                        part.equals("labelSelector") ? value : old.labelSelector()));
    }

    private static Answer ask(PathCheck check, String verb) {
        return new Answer(check.user().permissions().checkPath(verb, check.path()));
    }

    private static Answer ask(ResourceCheck check, String verb) {
        return new Answer(check.user().permissions().check(verb, check.resource()));
    }
}
