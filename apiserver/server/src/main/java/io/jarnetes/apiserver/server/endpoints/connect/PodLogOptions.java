package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.text.GoQuote;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code PodLogOptions}: which lines of a container's log a client wants.
 *
 * @param since older lines are left out; null for all lines
 * @param tailLines how many of the last lines are sent; null for all
 * @param limitBytes after which the log is cut off; null for no limit
 */
record PodLogOptions(
        String container,
        boolean previous,
        boolean follow,
        boolean timestamps,
        @Nullable Instant since,
        @Nullable Long tailLines,
        @Nullable Long limitBytes) {

    /**
     * @param pod its name, for error messages
     * @throws ApiException 400 for values of a wrong type, 422 for other invalid ones
     */
    static PodLogOptions of(Query query, String pod, Instant now) {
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
        if (!errors.isEmpty()) {
            throw ApiException.invalid("", "PodLogOptions", pod, errors);
        }
        return new PodLogOptions(
                query.text("container"),
                query.flag("previous"),
                query.flag("follow"),
                query.flag("timestamps"),
                seconds == null ? time : now.minusSeconds(Math.min(seconds, now.getEpochSecond())),
                tail,
                limit);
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
