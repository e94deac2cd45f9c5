package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.text.GoPath;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options of exec, attach, port-forward and proxy, read from the query, as admission sees them.
 */
public final class ConnectOptions {

    private static final List<String> FLAGS = List.of("stdin", "stdout", "stderr", "tty");

    /** Resource, name and subresource come before the path that a proxy passes on. */
    private static final int OWN_PARTS = 3;

    private ConnectOptions() {}

    /**
     * @param kind such as PodExecOptions
     */
    public static ObjectNode read(GroupVersionKind kind, ApiRequest request) {
        ObjectNode options =
                Trees.object().put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        switch (request.info().subresource()) {
            case "proxy" -> Trees.putUnlessEmpty(options, "path", path(request));
            case "portforward" ->
                    ports(request).forEach(port -> options.withArrayProperty("ports").add(port));
            default -> {
                Query query = new Query(request.query());
                FLAGS.stream().filter(query::flag).forEach(name -> options.put(name, true));
                Trees.putUnlessEmpty(options, "container", query.text("container"));
                command(request).forEach(word -> options.withArrayProperty("command").add(word));
            }
        }
        return options;
    }

    static List<String> command(ApiRequest request) {
        return request.info().subresource().equals("exec")
                ? request.query().getOrDefault("command", List.of())
                : List.of();
    }

    static List<Integer> ports(ApiRequest request) {
        return request.query().getOrDefault("ports", List.of()).stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(ConnectOptions::port)
                .toList();
    }

    private static int port(String text) {
        if (!Urls.isPort(text)) {
            throw ApiException.badRequest(
                    "cannot convert to []int32: strconv.ParseUint: parsing "
                            + GoQuote.of(text)
                            + (text.matches("[0-9]+")
                                    ? ": value out of range"
                                    : ": invalid syntax"));
        }
        return Integer.parseInt(text);
    }

    /** The path after {@code proxy}. Dots are resolved, so that admission sees what is called. */
    static String path(ApiRequest request) {
        List<String> parts = request.info().parts();
        if (parts.size() == OWN_PARTS) {
            return "";
        }
        String rest = String.join("/", parts.subList(OWN_PARTS, parts.size()));
        return GoPath.cleanKeepingSlash(request.path().endsWith("/") ? rest + "/" : rest);
    }
}
