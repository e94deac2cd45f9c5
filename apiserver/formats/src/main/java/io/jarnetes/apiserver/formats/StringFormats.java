package io.jarnetes.apiserver.formats;

import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoIp;
import io.jarnetes.text.GoTimestamp;
import io.jarnetes.text.GoTimestamp.Layout;
import io.jarnetes.text.GoUrl;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The values of {@code format} for strings. Hyphens in a format's name don't matter. */
public final class StringFormats {
    private static final String HEX = "\\p{XDigit}";
    private static final String COLOR =
            "[ \\t\\n\\f\\r]*(?:[1-9]?\\d|1\\d\\d|2[0-4]\\d|25[0-5])[ \\t\\n\\f\\r]*";
    private static final Predicate<String> BASE64 = matches("[A-Za-z0-9+/]++={0,2}");
    private static final Predicate<String> TIME =
            matches("([01]\\d|2[0-3]):[0-5]\\d:[0-5]\\d([^\\n]\\d+)?([zZ]|[+-]\\d\\d:\\d\\d)");

    private static final Map<String, Predicate<String>> KNOWN =
            Map.ofEntries(
                    Map.entry("bsonobjectid", matches(HEX + "{24}")),
                    Map.entry("byte", text -> text.length() % 4 == 0 && BASE64.test(text)),
                    Map.entry("cidr", NetworkFormats::isCidr),
                    Map.entry("creditcard", CheckDigits::isCreditCard),
                    Map.entry("date", StringFormats::isDate),
                    Map.entry("datetime", StringFormats::isDateTime),
                    Map.entry("duration", text -> parses(() -> FormatValues.duration(text))),
                    Map.entry("email", MailAddress::isValid),
                    Map.entry("hexcolor", matches("#?(" + HEX + "{3}){1,2}")),
                    Map.entry("hostname", NetworkFormats::isHostname),
                    Map.entry("ipv4", text -> text.contains(".") && GoIp.sloppy(text) != null),
                    Map.entry("ipv6", text -> text.contains(":") && GoIp.orNull(text) != null),
                    Map.entry(
                            "isbn",
                            text -> CheckDigits.isIsbn10(text) || CheckDigits.isIsbn13(text)),
                    Map.entry("isbn10", CheckDigits::isIsbn10),
                    Map.entry("isbn13", CheckDigits::isIsbn13),
                    Map.entry("k8slongname", text -> NameRules.dns1123Subdomain(text).isEmpty()),
                    Map.entry("k8sshortname", text -> NameRules.dns1123Label(text).isEmpty()),
                    Map.entry("mac", NetworkFormats::isMac),
                    Map.entry("password", _ -> true),
                    Map.entry(
                            "rgbcolor",
                            matches("rgb\\(" + COLOR + "," + COLOR + "," + COLOR + "\\)")),
                    Map.entry("ssn", matches("\\d{3}[- ]\\d{2}[- ]\\d{4}")),
                    Map.entry("uri", text -> parses(() -> GoUrl.parseRequestUri(text))),
                    Map.entry("uuid", uuid(HEX, HEX)),
                    Map.entry("uuid3", uuid("3", HEX)),
                    Map.entry("uuid4", uuid("4", "[89abAB]")),
                    Map.entry("uuid5", uuid("5", "[89abAB]")));

    private StringFormats() {}

    public static boolean isKnown(String format) {
        return KNOWN.containsKey(format.replace("-", ""));
    }

    /** Whether a text has the format. An unknown format accepts every text. */
    public static boolean holds(String format, String text) {
        Predicate<String> known = KNOWN.get(format.replace("-", ""));
        return known == null || known.test(text);
    }

    private static boolean isDate(String text) {
        return parses(() -> GoTimestamp.parse(text, Layout.DATE));
    }

    /** Upstream ignores a second T and all that follows it. */
    private static boolean isDateTime(String text) {
        String[] parts = text.replace('t', 'T').split("T", 3);
        return parts.length > 1 && isDate(parts[0]) && TIME.test(parts[1]);
    }

    private static Predicate<String> uuid(String version, String variant) {
        return matches(
                String.join(
                        "-?",
                        HEX + "{8}",
                        HEX + "{4}",
                        version + HEX + "{3}",
                        variant + HEX + "{3}",
                        HEX + "{12}"));
    }

    private static Predicate<String> matches(String expression) {
        return Pattern.compile(expression).asMatchPredicate();
    }

    private static boolean parses(Runnable parser) {
        try {
            parser.run();
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
