package io.jarnetes.apiserver.server.admission.matching;

import static io.jarnetes.apiserver.cel.types.DeclaredType.BOOL;
import static io.jarnetes.apiserver.cel.types.DeclaredType.DYN;
import static io.jarnetes.apiserver.cel.types.DeclaredType.INT;
import static io.jarnetes.apiserver.cel.types.DeclaredType.STRING;
import static io.jarnetes.apiserver.cel.types.DeclaredType.TIMESTAMP;
import static io.jarnetes.apiserver.cel.types.DeclaredType.list;
import static io.jarnetes.apiserver.cel.types.DeclaredType.map;
import static io.jarnetes.apiserver.cel.types.DeclaredType.object;

import io.jarnetes.apiserver.cel.functions.AuthorizerFunctions;
import io.jarnetes.apiserver.cel.types.DeclaredType;
import java.util.HashMap;
import java.util.Map;

/** The variables that expressions about requests may use, and their types. */
public final class RequestTypes {

    public static final String OBJECT = "object";
    public static final String OLD_OBJECT = "oldObject";
    public static final String REQUEST = "request";
    public static final String NAMESPACE = "namespaceObject";
    public static final String PARAMS = "params";
    public static final String VARIABLES = "variables";
    static final String AUTHORIZER = "authorizer";
    static final String REQUEST_RESOURCE = "authorizer.requestResource";

    private RequestTypes() {}

    /**
     * All variables that are always there.
     *
     * @param params whether there may be parameters too
     * @param authorizer whether expressions may ask for permissions
     */
    public static Map<String, DeclaredType> of(boolean params, boolean authorizer) {
        Map<String, DeclaredType> types = new HashMap<>();
        types.put(OBJECT, DYN);
        types.put(OLD_OBJECT, DYN);
        types.put(REQUEST, request());
        types.put(NAMESPACE, namespace());
        if (authorizer) {
            types.put(AUTHORIZER, DeclaredType.opaque(AuthorizerFunctions.AUTHORIZER));
            types.put(REQUEST_RESOURCE, DeclaredType.opaque(AuthorizerFunctions.RESOURCE_CHECK));
        }
        if (params) {
            types.put(PARAMS, DYN);
        }
        return types;
    }

    private static DeclaredType request() {
        DeclaredType kind =
                object(
                        "kubernetes.GroupVersionKind",
                        Map.of("group", STRING, "version", STRING, "kind", STRING));
        DeclaredType resource =
                object(
                        "kubernetes.GroupVersionResource",
                        Map.of("group", STRING, "version", STRING, "resource", STRING));
        DeclaredType user =
                object(
                        "kubernetes.UserInfo",
                        Map.of(
                                "username",
                                STRING,
                                "uid",
                                STRING,
                                "groups",
                                list(STRING),
                                "extra",
                                map(list(STRING), 0)));
        return object(
                "kubernetes.AdmissionRequest",
                Map.ofEntries(
                        Map.entry("kind", kind),
                        Map.entry("resource", resource),
                        Map.entry("subResource", STRING),
                        Map.entry("requestKind", kind),
                        Map.entry("requestResource", resource),
                        Map.entry("requestSubResource", STRING),
                        Map.entry("name", STRING),
                        Map.entry("__namespace__", STRING),
                        Map.entry("operation", STRING),
                        Map.entry("userInfo", user),
                        Map.entry("dryRun", BOOL),
                        Map.entry("options", DYN)));
    }

    private static DeclaredType namespace() {
        DeclaredType metadata =
                object(
                        "kubernetes.NamespaceMetadata",
                        Map.ofEntries(
                                Map.entry("name", STRING),
                                Map.entry("generateName", STRING),
                                Map.entry("__namespace__", STRING),
                                Map.entry("labels", map(STRING, 0)),
                                Map.entry("annotations", map(STRING, 0)),
                                Map.entry("UID", STRING),
                                Map.entry("creationTimestamp", TIMESTAMP),
                                Map.entry("deletionGracePeriodSeconds", INT),
                                Map.entry("deletionTimestamp", TIMESTAMP),
                                Map.entry("generation", INT),
                                Map.entry("resourceVersion", STRING),
                                Map.entry("finalizers", list(STRING))));
        DeclaredType condition =
                object(
                        "kubernetes.NamespaceCondition",
                        Map.of(
                                "status",
                                STRING,
                                "type",
                                STRING,
                                "lastTransitionTime",
                                TIMESTAMP,
                                "message",
                                STRING,
                                "reason",
                                STRING));
        return object(
                "kubernetes.Namespace",
                Map.of(
                        "metadata",
                        metadata,
                        "spec",
                        object("kubernetes.NamespaceSpec", Map.of("finalizers", list(STRING))),
                        "status",
                        object(
                                "kubernetes.NamespaceStatus",
                                Map.of("conditions", list(condition), "phase", STRING))));
    }
}
