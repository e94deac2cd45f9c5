package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.cel.functions.Library.STRINGS;

import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Sizes;
import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import io.jarnetes.apiserver.formats.regexp.RegexpException;
import java.util.List;
import java.util.function.Function;

/** Searching with regular expressions. */
final class RegexpFunctions {
    private RegexpFunctions() {}

    static void addTo(Library library) {
        library.body(
                        "matches",
                        a -> search(a[1], "", r -> r.occursIn((String) a[0])),
                        STRING,
                        STRING)
                .member(
                        "find",
                        "string_find_string",
                        STRING,
                        a -> String.join("", findAll(a, 1)),
                        STRING,
                        STRING)
                .member(
                        "findAll",
                        "string_find_all_string",
                        STRINGS,
                        a -> findAll(a, -1),
                        STRING,
                        STRING)
                .member(
                        "findAll",
                        "string_find_all_string_int",
                        STRINGS,
                        a -> findAll(a, (Long) a[2]),
                        STRING,
                        STRING,
                        INT);
    }

    private static <T> T search(Object expression, String errorPrefix, Function<GoRegexp, T> how)
            throws EvaluationException {
        try {
            return how.apply(GoRegexp.compile((String) expression));
        } catch (RegexpException e) {
            throw new EvaluationException(errorPrefix + e.getMessage());
        }
    }

    private static List<String> findAll(Object[] arguments, long limit) throws EvaluationException {
        long most = limit < 0 || limit > Sizes.MAX_ELEMENTS ? Sizes.MAX_ELEMENTS + 1 : limit;
        List<String> found =
                search(
                        arguments[1],
                        "Illegal regex: ",
                        r -> r.findAll((String) arguments[0], most));
        Sizes.checkElements(found.size());
        return found;
    }
}
