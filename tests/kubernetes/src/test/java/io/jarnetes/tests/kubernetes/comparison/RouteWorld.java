package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The objects of one round of {@link RouteComparisonTest}. Their names begin with the tag. In the
 * namespace "mine", bob may do everything, and eve a little; neither may do anything elsewhere.
 */
record RouteWorld(String tag) {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/";
    private static final String POD = "'spec':{'containers':[{'name':'c','image':'i'}]}";

    /**
     * @param fields that a valid object needs beside its metadata, with single quotes
     */
    record Kind(
            String apiVersion,
            String name,
            boolean namespaced,
            String fields,
            List<String> subresources) {

        Kind(
                String apiVersion,
                String name,
                boolean namespaced,
                String fields,
                String... subresources) {
            this(apiVersion, name, namespaced, fields, List.of(subresources));
        }

        String root() {
            return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
        }

        String plural() {
            return name.toLowerCase(Locale.ROOT) + (name.endsWith("s") ? "es" : "s");
        }

        String path(String namespace) {
            return root() + (namespaced ? "/namespaces/" + namespace : "") + "/" + plural();
        }

        String object(String metadata) {
            return json(
                    "{'apiVersion':'%s','kind':'%s','metadata':{%s},%s}",
                    apiVersion, name, metadata, fields);
        }
    }

    private static final Kind NAMESPACE =
            new Kind("v1", "Namespace", false, "'spec':{}", "status", "finalize");
    private static final Kind ACCOUNT =
            new Kind("v1", "ServiceAccount", true, "'automountServiceAccountToken':false", "token");
    private static final Kind WIDGET =
            new Kind("routes.test/v1", "Widget", true, "'spec':{}", "status");
    private static final Kind GADGET =
            new Kind("routes.test/v1", "Gadget", false, "'spec':{}", "status");

    /** The pods have no node and no address, so neither server ever connects to one. */
    static final List<Kind> STORED =
            List.of(
                    NAMESPACE,
                    ACCOUNT,
                    WIDGET,
                    GADGET,
                    new Kind("v1", "Secret", true, "'type':'Opaque'"),
                    new Kind(
                            "v1",
                            "Pod",
                            true,
                            POD,
                            "status",
                            "log",
                            "exec",
                            "attach",
                            "portforward",
                            "proxy",
                            "resize",
                            "eviction"),
                    new Kind(
                            "apps/v1",
                            "ReplicaSet",
                            true,
                            "'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':{'labels':{'a':'b'}},"
                                    + POD
                                    + "}}",
                            "status",
                            "scale"),
                    new Kind("node.k8s.io/v1", "RuntimeClass", false, "'handler':'h'"));

    static final List<Kind> REVIEWS =
            List.of(
                    new Kind("authentication.k8s.io/v1", "SelfSubjectReview", false, "'status':{}"),
                    new Kind(
                            "authorization.k8s.io/v1",
                            "LocalSubjectAccessReview",
                            true,
                            "'spec':{}"));

    static String json(String format, Object... values) {
        return format.formatted(values).replace('\'', '"');
    }

    static void define(ServerPair servers) throws IOException, InterruptedException {
        String definition =
                """
                {'metadata':{'name':'%1$s.routes.test'},'spec':{'group':'routes.test','scope':'%3$s',
                'names':{'plural':'%1$s','kind':'%2$s'},'versions':[{'name':'v1','served':true,
                'storage':true,'subresources':{'status':{}},'schema':{'openAPIV3Schema':
                {'type':'object','x-kubernetes-preserve-unknown-fields':true}}}]}}
                """;
        for (Kind kind : List.of(WIDGET, GADGET)) {
            servers.create(
                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                    json(
                            definition,
                            kind.plural(),
                            kind.name(),
                            kind.namespaced() ? "Namespaced" : "Cluster"));
            servers.await(kind.path("default"), 200);
        }
    }

    void create(ServerPair servers) throws IOException, InterruptedException {
        for (String namespace : List.of(tag + "mine", tag + "other")) {
            create(servers, NAMESPACE, "", namespace);
            create(servers, ACCOUNT, namespace, "default");
        }
        for (Kind kind : STORED) {
            create(servers, kind, tag + "mine", tag + "a");
            create(servers, kind, tag + "mine", tag + "b");
            if (kind.namespaced()) {
                create(servers, kind, tag + "other", tag + "a");
            }
        }
        grant(servers, "bob", "{'apiGroups':['*'],'resources':['*'],'verbs':['*']}");
        grant(
                servers,
                "eve",
                """
                {'apiGroups':['*'],'resources':['*'],'verbs':['*'],'resourceNames':['%sa']},
                {'apiGroups':['*'],'resources':['*/status'],'verbs':['list','patch','deletecollection']},
                {'apiGroups':['*'],'resources':['pods','widgets'],'verbs':['watch','proxy']}
                """
                        .formatted(tag));
    }

    private static void create(ServerPair servers, Kind kind, String namespace, String name)
            throws IOException, InterruptedException {
        servers.create(kind.path(namespace), kind.object("'name':'" + name + "'"));
    }

    private void grant(ServerPair servers, String user, String rules)
            throws IOException, InterruptedException {
        servers.create(
                RBAC + tag + "mine/roles",
                json("{'metadata':{'name':'%s'},'rules':[%s]}", user, rules));
        servers.create(
                RBAC + tag + "mine/rolebindings",
                json(
                        "{'metadata':{'name':'%1$s'},'roleRef':{'kind':'Role','name':'%1$s'},"
                                + "'subjects':[{'kind':'User','name':'%1$s'}]}",
                        user));
        String path = ACCOUNT.path(tag + "mine") + "/" + tag + "a";
        Map<String, String> token = Map.of("Authorization", "Bearer " + user);
        Eventually.until(
                "the rights of " + user,
                () -> servers.send("GET", path, token, "").all(reply -> reply.status() == 200));
    }
}
