package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The formats of texts that {@link DeclaredRules} can demand. */
public final class DeclaredFormats {
    private static final int MAX_DRIVER_LENGTH = 63;
    private static final int MAX_POOL_BYTES = 253;
    private static final int MAX_ID_BYTES = 32;
    private static final Pattern ID = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern UUID =
            Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private DeclaredFormats() {}

    /**
     * @param field where errors are reported
     * @param text the field's value, or one of its keys
     */
    static void check(String format, Field field, String text) {
        switch (format) {
            case "short-name" -> field.invalid(text, inBytes(NameRules.dns1123Label(text)));
            case "long-name" -> longName(field, text, "");
            case "label-key" -> field.invalid(text, NameRules.qualifiedName(text));
            case "driver" -> driver(field, text);
            case "pool" -> pool(field, text);
            case "attribute" -> attribute(field, text);
            case "extended-resource" -> extendedResource(field, text);
            case "uuid" -> {
                if (!UUID.matcher(text).matches()) {
                    field.invalid("must be a lowercase UUID in 8-4-4-4-12 format");
                }
            }
            default -> throw new IllegalStateException("declared.txt: no rule " + format);
        }
    }

    private static List<String> inBytes(List<String> details) {
        return details.stream()
                .map(detail ->
                        detail.replaceFirst("^(must be no more than \\d+) characters", "$1 bytes"))
                .toList();
    }

    private static void longName(Field field, String text, String prefix) {
        inBytes(NameRules.dns1123Subdomain(text))
                .forEach(detail -> field.invalid(text, prefix + detail));
    }

    private static void driver(Field field, String text) {
        for (String detail : inBytes(NameRules.dns1123Subdomain(text.toLowerCase(Locale.ROOT)))) {
            field.invalid(
                    detail.replace("a lowercase", "an")
                            .replace("lower case ", "")
                            .replace("example.com", "Example.com"));
        }
        if (text.codePointCount(0, text.length()) > MAX_DRIVER_LENGTH) {
            String detail = "may not be more than " + MAX_DRIVER_LENGTH + " characters";
            field.errors().add(FieldError.tooLong(field.path(), MAX_DRIVER_LENGTH).with(detail));
        }
    }

    private static void pool(Field field, String text) {
        field.maxBytes(MAX_POOL_BYTES);
        String[] segments = text.split("/", -1);
        for (int i = 0; i < segments.length; i++) {
            if (segments[i].isEmpty()) {
                field.invalid("segment " + i + ": must not be empty");
            } else {
                longName(field, segments[i], "segment " + i + ": ");
            }
        }
    }

    /** The full name of a device's attribute: {@code DOMAIN/ID}. */
    private static void attribute(Field field, String text) {
        String[] parts = text.split("/", -1);
        if (parts.length == 1) {
            identifier(field);
            field.invalid(
                    "a fully qualified name must be a domain and a name separated by a slash");
        } else if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                field.invalid("", "prefix must not be empty");
            } else {
                field.holding(parts[0]).maxBytes(MAX_DRIVER_LENGTH);
                longName(field, parts[0], "prefix: ");
            }
            if (parts[1].isEmpty()) {
                field.invalid("", "name must not be empty");
            } else {
                identifier(field.holding(parts[1]));
            }
        }
    }

    /** Checks the name of a device's attribute or capacity, without its domain. */
    public static void identifier(Field id) {
        id.maxBytes(MAX_ID_BYTES);
        if (!ID.matcher(id.text()).matches()) {
            id.invalid(
                    NameRules.regex(
                            "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_'",
                            ID.pattern(),
                            "my_name",
                            "MY_NAME",
                            "MyName"));
        }
    }

    private static void extendedResource(Field field, String text) {
        if (!text.contains("/")) {
            field.invalid("a name must be a domain-prefixed path, such as 'example.com/my-prop'");
        } else if (text.contains("kubernetes.io/")) {
            field.invalid("must not have \"kubernetes.io/\" domain");
        }
        if (text.startsWith("requests.")) {
            field.invalid("must not have \"requests.\" prefix");
        }
        field.invalid(text, NameRules.qualifiedName("requests." + text));
    }
}
