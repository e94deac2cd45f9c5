package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.schema.Subresource;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import java.util.List;

/**
 * The table of routes for resources. A route is chosen from the {@link RequestInfo} that was
 * authorized, and handlers take verb, namespace and name only from there.
 */
enum Route {
    LIST("GET", "list", Shape.COLLECTION, Shape.ALL_NAMESPACES),
    WATCH("GET", "watch", Shape.OLD_WATCH),
    GET("GET", "get", Shape.OBJECT, Shape.SUBRESOURCE),
    CREATE("POST", "create", Shape.COLLECTION, Shape.SUBRESOURCE),
    UPDATE("PUT", "update", Shape.OBJECT, Shape.SUBRESOURCE),
    PATCH("PATCH", "patch", Shape.OBJECT, Shape.SUBRESOURCE),
    DELETE("DELETE", "delete", Shape.OBJECT),
    DELETE_COLLECTION("DELETE", "deletecollection", Shape.COLLECTION),
    LOG("GET", "get", Shape.LOG),
    STREAM("GET POST", "create", Shape.STREAM),
    PROXY("GET HEAD POST PUT PATCH DELETE OPTIONS", "get", Shape.PROXY);

    /** What a path names. */
    private enum Shape {
        COLLECTION,
        ALL_NAMESPACES,
        OBJECT,
        SUBRESOURCE,
        /** One of the first three, after {@code /watch/}. */
        OLD_WATCH,
        LOG,
        STREAM,
        /** The only path that may go on after its subresource. */
        PROXY,
        NOTHING
    }

    private final List<String> methods;
    private final String verb;
    private final List<Shape> shapes;

    /**
     * @param verb that a resource must have to get this route
     */
    Route(String methods, String verb, Shape... shapes) {
        this.methods = List.of(methods.split(" ", -1));
        this.verb = verb;
        this.shapes = List.of(shapes);
    }

    /**
     * @throws ApiException 404 if no route has the path, 405 if none has it with this method
     */
    static Route of(ResourceDefinition resource, RequestInfo info, String method) {
        List<String> verbs =
                info.subresource().isEmpty()
                        ? resource.verbs()
                        : resource.subresource(info.subresource())
                                .map(Subresource::verbs)
                                .orElse(List.of());
        Route route =
                resource.custom()
                        ? custom(verbs, info)
                        : builtIn(verbs, shape(resource, info), method);
        if (route != LIST || !info.verb().equals("watch")) {
            return route;
        }
        if (!verbs.contains("watch")) {
            throw ApiException.methodNotSupported(name(info), "watch");
        }
        return WATCH;
    }

    private static Route builtIn(List<String> verbs, Shape shape, String method) {
        boolean pathExists = false;
        for (Route route : values()) {
            if (route.shapes.contains(shape) && verbs.contains(route.verb)) {
                if (route.methods.contains(method)) {
                    return route;
                }
                pathExists = true;
            }
        }
        throw pathExists ? ApiException.methodNotAllowed() : ApiException.noSuchResource();
    }

    private static Shape shape(ResourceDefinition resource, RequestInfo info) {
        int words = info.parts().size();
        boolean everywhere = resource.namespaced() && !info.inNamespace() && words == 1;
        if (resource.namespaced() != info.inNamespace() && !everywhere) {
            return Shape.NOTHING;
        }
        if (!info.pathVerb().isEmpty()) {
            return info.pathVerb().equals("watch") && words <= 2 ? Shape.OLD_WATCH : Shape.NOTHING;
        }
        if (words <= 2) {
            return everywhere ? Shape.ALL_NAMESPACES : words == 1 ? Shape.COLLECTION : Shape.OBJECT;
        }
        Shape shape =
                switch (info.subresource()) {
                    case "log" -> Shape.LOG;
                    case "attach", "exec", "portforward" -> Shape.STREAM;
                    case "proxy" -> Shape.PROXY;
                    default -> Shape.SUBRESOURCE;
                };
        return words == 3 || shape == Shape.PROXY ? shape : Shape.NOTHING;
    }

    /** Upstream routes custom resources by the verb alone. */
    private static Route custom(List<String> verbs, RequestInfo info) {
        if (verbs.isEmpty()) {
            throw ApiException.notFound(name(info), info.name());
        }
        // With a name in the path, the right to create that object would create any other.
        boolean misnamed = info.verb().equals("create") && !info.name().isEmpty();
        for (Route route : values()) {
            if (route.verb.equals(info.verb()) && verbs.contains(route.verb) && !misnamed) {
                return route;
            }
        }
        throw ApiException.methodNotSupported(name(info), info.verb());
    }

    /** Whether this route is for one object, but the path names none. */
    boolean lacksName(RequestInfo info) {
        return (shapes.contains(Shape.OBJECT) || !info.subresource().isEmpty())
                && (info.parts().size() < 2 || info.parts().get(1).isEmpty());
    }

    /** Whether a custom resource has this path at all. Across namespaces it can only be read. */
    static boolean reaches(ResourceDefinition custom, RequestInfo info) {
        return custom.namespaced()
                ? !info.namespace().isEmpty() || List.of("list", "watch").contains(info.verb())
                : info.namespace().isEmpty();
    }

    private static GroupResource name(RequestInfo info) {
        return new GroupResource(info.apiGroup(), info.resource());
    }
}
