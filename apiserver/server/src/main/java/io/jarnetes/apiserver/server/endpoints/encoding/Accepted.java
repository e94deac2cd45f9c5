package io.jarnetes.apiserver.server.endpoints.encoding;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.Pretty;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The form of the response: the first clause of the client's Accept header that can be served.
 *
 * @param form OBJECT, or a Table or PartialObjectMetadata of it
 */
public record Accepted(MediaType mediaType, Form form, boolean pretty) {

    /** The form in which an object is returned. */
    enum Form {
        OBJECT,
        TABLE,
        PARTIAL,
        PARTIAL_LIST
    }

    private static final List<String> ONE =
            List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");

    private static final List<String> STREAMS =
            List.of(
                    "application/json;stream=watch",
                    "application/vnd.kubernetes.protobuf;stream=watch");

    private static final List<String> LISTED =
            Stream.concat(ONE.stream(), STREAMS.stream()).toList();

    private record Clause(String type, Map<String, String> parameters, double weight) {}

    /**
     * @param hasProtobuf whether the kind has a protobuf form; clauses that ask for protobuf are
     *     skipped otherwise
     * @param hasTable likewise for Tables
     * @throws ApiException 406, with the route's message if none of its media types is accepted,
     *     otherwise with that of the negotiation
     */
    public static Accepted of(ApiRequest request, boolean hasProtobuf, boolean hasTable) {
        String verb = request.info().verb();
        String header = String.join(",", request.headers().all("Accept"));
        String agent = request.headers().first("User-Agent");
        boolean pretty = Pretty.wanted(request.query(), agent == null ? "" : agent);
        if (header.isBlank()) {
            return new Accepted(MediaType.JSON, Form.OBJECT, pretty);
        }
        for (Clause clause : clauses(header)) {
            MediaType type = mediaType(clause.type);
            Form form = form(clause, verb);
            // Tables and PartialObjectMetadata are sent only as JSON: every client that asks for
            // them in protobuf accepts JSON, too.
            boolean possible = type != MediaType.PROTOBUF || (hasProtobuf && form == Form.OBJECT);
            if (verb.equals("watch") && type == MediaType.YAML) {
                throw ApiException.onlyAccepted(STREAMS);
            }
            if (type != null && form != null && possible && (hasTable || form != Form.TABLE)) {
                boolean wanted = pretty || clause.parameters.getOrDefault("pretty", "").equals("1");
                return new Accepted(type, form, wanted && type == MediaType.JSON);
            }
        }
        if (clauses(header).stream().allMatch(clause -> mediaType(clause.type) == null)) {
            boolean collection = verb.equals("list") || verb.equals("watch");
            throw ApiException.notAcceptable(collection ? LISTED : ONE);
        }
        throw ApiException.onlyAccepted(ONE);
    }

    private static @Nullable MediaType mediaType(String type) {
        if (type.equals("*/*")) {
            return MediaType.JSON;
        }
        Optional<MediaType> known = MediaType.of(type);
        return known.orElse(null);
    }

    private static @Nullable Form form(Clause clause, String verb) {
        String as = clause.parameters.getOrDefault("as", "");
        if (!Set.of("", "watch").contains(clause.parameters.getOrDefault("stream", ""))) {
            return null;
        }
        if (as.isEmpty()) {
            boolean converts =
                    clause.parameters.containsKey("g") || clause.parameters.containsKey("v");
            return converts ? null : Form.OBJECT;
        }
        boolean meta =
                clause.parameters.getOrDefault("g", "").equals("meta.k8s.io")
                        && (clause.parameters.getOrDefault("v", "").equals("v1")
                                || clause.parameters.getOrDefault("v", "").equals("v1beta1"));
        if (!meta) {
            return null;
        }
        return switch (as) {
            case "Table" -> Form.TABLE;
            case "PartialObjectMetadata" -> verb.equals("list") ? null : Form.PARTIAL;
            case "PartialObjectMetadataList" ->
                    verb.equals("list") || verb.equals("deletecollection")
                            ? Form.PARTIAL_LIST
                            : null;
            default -> null;
        };
    }

    private static List<Clause> clauses(String header) {
        List<Clause> clauses = new ArrayList<>();
        for (String text : header.split(",")) {
            String[] parts = text.strip().split(";", -1);
            Map<String, String> parameters = new HashMap<>();
            double weight = 1;
            for (int i = 1; i < parts.length; i++) {
                String[] pair = parts[i].strip().split("=", 2);
                String value = pair.length > 1 ? pair[1].replace("\"", "") : "";
                if (pair[0].equals("q")) {
                    weight = weight(value);
                } else {
                    parameters.put(pair[0].toLowerCase(Locale.ROOT), value);
                }
            }
            clauses.add(new Clause(parts[0].strip(), parameters, weight));
        }
        clauses.sort(Comparator.comparingDouble((Clause clause) -> -clause.weight));
        return clauses;
    }

    private static double weight(String text) {
        try {
            return Double.parseDouble(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
