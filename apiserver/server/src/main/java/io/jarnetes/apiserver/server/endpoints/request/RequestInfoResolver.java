package io.jarnetes.apiserver.server.endpoints.request;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.selectors.FieldSelector;
import io.jarnetes.kubemodel.syntax.LabelSelectorParser;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Parses a path by upstream's rules ({@code RequestInfoFactory}): {@code /api/VERSION/…}, {@code
 * /apis/GROUP/VERSION/…}, {@code namespaces/NS/} before a resource, the old {@code /watch/} and
 * {@code /proxy/} in front of it.
 */
public final class RequestInfoResolver {

    private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");
    private static final Set<String> PATH_VERBS = Set.of("watch", "proxy");

    private RequestInfoResolver() {}

    /**
     * @param method in upper case
     * @param path decoded
     * @param query decoded
     * @throws IllegalArgumentException when nothing follows {@code watch} or {@code proxy}
     */
    public static RequestInfo resolve(String method, String path, Map<String, List<String>> query) {
        List<String> words = split(path);
        boolean core = !words.isEmpty() && words.getFirst().equals("api");
        boolean grouped = !words.isEmpty() && words.getFirst().equals("apis");
        if (words.size() < 3 || !(core || grouped) || (grouped && words.size() < 4)) {
            return other(method, path);
        }
        int at = grouped ? 3 : 2;
        String pathVerb = PATH_VERBS.contains(words.get(at)) ? words.get(at++) : "";
        if (words.size() == at) {
            throw new IllegalArgumentException("unable to determine kind and namespace");
        }
        Start start = new Start(grouped ? words.get(1) : "", words.get(grouped ? 2 : 1), pathVerb);
        return resource(method, path, start, words.subList(at, words.size()), new Query(query));
    }

    /** The words of a path that come before its namespace and resource. */
    private record Start(String group, String version, String verb) {}

    private static RequestInfo resource(
            String method, String path, Start start, List<String> rest, Query query) {
        boolean namespaces = rest.getFirst().equals("namespaces");
        boolean inNamespace =
                namespaces && rest.size() > 2 && !NAMESPACE_SUBRESOURCES.contains(rest.get(2));
        List<String> parts = inNamespace ? rest.subList(2, rest.size()) : rest;
        String verb = start.verb().isEmpty() ? verb(method) : start.verb();
        String name = word(parts, 1);
        boolean selects = name.isEmpty() && (verb.equals("get") || verb.equals("delete"));
        if (selects && verb.equals("get")) {
            verb = query.flag("watch") ? "watch" : "list";
            name = selectedName(query);
        } else if (selects) {
            verb = "deletecollection";
        }
        return new RequestInfo(
                true,
                path,
                verb,
                start.group(),
                start.version(),
                namespaces ? word(rest, 1) : "",
                parts.getFirst(),
                verb.equals("proxy") ? "" : word(parts, 2),
                name,
                parts,
                start.verb(),
                inNamespace,
                selects ? query.text("fieldSelector") : "",
                selects ? query.text("labelSelector") : "");
    }

    private static String word(List<String> words, int index) {
        return index < words.size() ? words.get(index) : "";
    }

    private static RequestInfo other(String method, String path) {
        String verb = method.toLowerCase(Locale.ROOT);
        return new RequestInfo(
                false, path, verb, "", "", "", "", "", "", List.of(), "", false, "", "");
    }

    private static String verb(String method) {
        return switch (method) {
            case "POST" -> "create";
            case "GET", "HEAD" -> "get";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> "delete";
            default -> "";
        };
    }

    /**
     * The name in a field selector, so that the request can be authorized by {@code resourceNames}.
     * It is found by the parser that later selects the objects. Options with errors have no name.
     */
    private static String selectedName(Query query) {
        if (!query.text("fieldSelector").contains("metadata.name")) {
            return "";
        }
        try {
            ListOptions options = query.listOptions();
            LabelSelectorParser.parse(options.labelSelector());
            String name = FieldSelector.parse(options.fieldSelector()).exactly("metadata.name");
            return name != null && NameRules.pathSegment(name, false).isEmpty() ? name : "";
        } catch (SelectorException | ApiException e) {
            return "";
        }
    }

    private static List<String> split(String path) {
        // Slashes at both ends don't count. Splitting drops the empty words at the end by itself.
        String[] words = path.split("/");
        int first = 0;
        while (first < words.length && words[first].isEmpty()) {
            first++;
        }
        return new ArrayList<>(Arrays.asList(words).subList(first, words.length));
    }
}
