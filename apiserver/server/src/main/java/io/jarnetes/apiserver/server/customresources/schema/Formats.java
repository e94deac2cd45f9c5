package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.server.registry.validation.NameRules;
import io.jarnetes.text.GoDuration;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The formats that custom resources' strings may have; others are ignored, as upstream does. */
final class Formats {

    private static final String HEX4 = "[0-9a-f]{4}-?";
    private static final Map<String, Predicate<String>> KNOWN =
            Map.ofEntries(
                    Map.entry("date", parses(LocalDate::parse)),
                    Map.entry("datetime", parses(OffsetDateTime::parse)),
                    Map.entry("duration", parses(GoDuration::parse)),
                    Map.entry("byte", parses(Base64.getDecoder()::decode)),
                    Map.entry("uri", Formats::uri),
                    Map.entry("email", matches("[^@\\s]+@[^@\\s]+")),
                    Map.entry(
                            "hostname",
                            matches(
                                    "(?=.{1,253}$)[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"
                                            + "(\\.[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)*")),
                    Map.entry("ipv4", text -> !text.contains(":") && NameRules.ip(text).isEmpty()),
                    Map.entry("ipv6", text -> text.contains(":") && NameRules.ip(text).isEmpty()),
                    Map.entry("cidr", text -> NameRules.cidr(text).isEmpty()),
                    Map.entry(
                            "mac",
                            matches(
                                    "[0-9a-f]{2}([:-][0-9a-f]{2}){5}|([0-9a-f]{4}\\.){2}[0-9a-f]{4}")),
                    Map.entry("uuid", matches("[0-9a-f]{8}-?" + HEX4.repeat(3) + "[0-9a-f]{12}")),
                    Map.entry(
                            "uuid3",
                            matches(
                                    "[0-9a-f]{8}-?"
                                            + HEX4
                                            + "3[0-9a-f]{3}-?"
                                            + HEX4
                                            + "[0-9a-f]{12}")),
                    Map.entry(
                            "uuid4",
                            matches(
                                    "[0-9a-f]{8}-?"
                                            + HEX4
                                            + "4[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}")),
                    Map.entry(
                            "uuid5",
                            matches(
                                    "[0-9a-f]{8}-?"
                                            + HEX4
                                            + "5[0-9a-f]{3}-?[89ab][0-9a-f]{3}-?[0-9a-f]{12}")),
                    Map.entry("hexcolor", matches("#?([0-9a-f]{3}|[0-9a-f]{6})")));

    private Formats() {}

    /** Whether a text has the format; hyphens in the name of the format don't matter. */
    static boolean holds(String format, String text) {
        Predicate<String> known = KNOWN.get(format.replace("-", ""));
        return known == null || known.test(text);
    }

    private static Predicate<String> matches(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE).asMatchPredicate();
    }

    private static Predicate<String> parses(java.util.function.Function<String, ?> parser) {
        return text -> {
            try {
                return parser.apply(text) != null;
            } catch (DateTimeException | IllegalArgumentException e) {
                return false;
            }
        };
    }

    /** An absolute URI or an absolute path. */
    private static boolean uri(String text) {
        try {
            URI uri = new URI(text);
            return uri.isAbsolute() || text.startsWith("/");
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
