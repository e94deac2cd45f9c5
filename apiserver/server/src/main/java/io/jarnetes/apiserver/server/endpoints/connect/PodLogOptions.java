package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.text.GoQuote;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code PodLogOptions}: which lines of a container's log a client wants.
 *
 * @param verified false to accept any certificate of the kubelet
 * @param parameters the query for the kubelet
 */
record PodLogOptions(
        String container, boolean follow, boolean verified, Map<String, List<String>> parameters) {

    /**
     * @param pod its name, for error messages
     * @throws ApiException 400 for values of a wrong type, 422 for other invalid ones
     */
    static PodLogOptions of(Query query, String pod) {
        Long seconds = query.numberOrNull("sinceSeconds");
        Long tail = query.numberOrNull("tailLines");
        Long limit = query.numberOrNull("limitBytes");
        Instant time = time(query.text("sinceTime"));
        List<FieldError> errors = new ArrayList<>();
        if (tail != null && tail < 0) {
            errors.add(FieldError.invalid("tailLines", tail, "must be greater than or equal to 0"));
        }
        if (limit != null && limit < 1) {
            errors.add(FieldError.invalid("limitBytes", limit, "must be greater than 0"));
        }
        if (seconds != null && time != null) {
            errors.add(
                    FieldError.forbidden(
                            "", "at most one of `sinceTime` or `sinceSeconds` may be specified"));
        } else if (seconds != null && seconds < 1) {
            errors.add(FieldError.invalid("sinceSeconds", seconds, "must be greater than 0"));
        }
        if (query.has("stream")) {
            errors.add(FieldError.forbidden("stream", "may not be specified"));
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid("", "PodLogOptions", pod, errors);
        }
        return new PodLogOptions(
                query.text("container"),
                query.flag("follow"),
                !query.flag("insecureSkipTLSVerifyBackend"),
                parameters(query, time));
    }

    private static Map<String, List<String>> parameters(Query query, @Nullable Instant since) {
        Map<String, List<String>> parameters = new HashMap<>();
        Stream.of("follow", "previous", "timestamps")
                .filter(query::flag)
                .forEach(name -> parameters.put(name, List.of("true")));
        Stream.of("sinceSeconds", "tailLines", "limitBytes")
                .filter(name -> !query.text(name).isEmpty())
                .forEach(name -> parameters.put(name, List.of(query.text(name))));
        if (since != null) {
            parameters.put("sinceTime", List.of(since.truncatedTo(ChronoUnit.SECONDS).toString()));
        }
        return parameters;
    }

    private static @Nullable Instant time(String text) {
        if (text.isEmpty() || text.equals("null")) {
            return null;
        }
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw ApiException.badRequest(
                    "parsing time "
                            + GoQuote.of(text)
                            + " as \"2006-01-02T15:04:05Z07:00\": cannot parse "
                            + GoQuote.of(text.substring(Math.min(e.getErrorIndex(), text.length())))
                            + " as \"2006\"");
        }
    }
}
