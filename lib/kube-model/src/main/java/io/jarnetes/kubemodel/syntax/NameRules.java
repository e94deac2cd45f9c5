package io.jarnetes.kubemodel.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The formats of names ({@code k8s.io/apimachinery/pkg/util/validation}). Each rule returns
 * upstream's errors; the list is empty if the name is valid.
 */
public final class NameRules {

    private static final String LABEL = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String SUBDOMAIN = LABEL + "(\\." + LABEL + ")*";
    private static final String LABEL_1035 = "[a-z]([-a-z0-9]*[a-z0-9])?";
    private static final String QUALIFIED = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
    private static final String LABEL_VALUE = "(" + QUALIFIED + ")?";
    private static final String CONFIG_KEY = "[-._a-zA-Z0-9]+";
    private static final String HTTP_PATH = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";

    private static final Pattern LABEL_PATTERN = Pattern.compile(LABEL);
    private static final Pattern SUBDOMAIN_PATTERN = dotted("", LABEL);
    private static final Pattern LABEL_1035_PATTERN = Pattern.compile(LABEL_1035);
    private static final Pattern QUALIFIED_PATTERN = Pattern.compile(QUALIFIED);
    private static final Pattern LABEL_VALUE_PATTERN = Pattern.compile(LABEL_VALUE);
    private static final Pattern CONFIG_KEY_PATTERN = Pattern.compile(CONFIG_KEY);
    private static final Pattern HTTP_PATH_PATTERN = Pattern.compile(HTTP_PATH);

    private static final int LABEL_LENGTH = 63;
    private static final int SUBDOMAIN_LENGTH = 253;

    private static final String QUALIFIED_WORDS =
            "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with"
                    + " an alphanumeric character";
    private static final String QUALIFIED_ERROR =
            regex(QUALIFIED_WORDS, QUALIFIED, "MyName", "my.name", "123-abc");

    private NameRules() {}

    public static List<String> dns1123Subdomain(String value) {
        return check(
                value,
                SUBDOMAIN_LENGTH,
                SUBDOMAIN_PATTERN,
                () ->
                        regex(
                                "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric"
                                        + " characters, '-' or '.', and must start and end with an"
                                        + " alphanumeric character",
                                SUBDOMAIN,
                                "example.com"));
    }

    /** A subdomain that can contain underscores. */
    public static List<String> underscoredSubdomain(String value) {
        String label = "_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?";
        String expression = label + "(\\." + label + ")*";
        return check(
                value,
                SUBDOMAIN_LENGTH,
                dotted("", label),
                () ->
                        regex(
                                "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric"
                                        + " characters, '_', '-' or '.', and must start and end with an"
                                        + " alphanumeric character",
                                expression,
                                "example.com"));
    }

    public static List<String> dns1123Label(String value) {
        // Upstream has this message for values that would be valid subdomains.
        if (value.contains(".") && SUBDOMAIN_PATTERN.matcher(value).matches()) {
            List<String> errors = new ArrayList<>();
            if (value.length() > LABEL_LENGTH) {
                errors.add(tooLong(LABEL_LENGTH));
            }
            errors.add("must not contain dots");
            return errors;
        }
        return check(
                value,
                LABEL_LENGTH,
                LABEL_PATTERN,
                () ->
                        regex(
                                "a lowercase RFC 1123 label must consist of lower case alphanumeric"
                                        + " characters or '-', and must start and end with an"
                                        + " alphanumeric character",
                                LABEL,
                                "my-name",
                                "123-abc"));
    }

    public static List<String> dns1035Label(String value) {
        return check(
                value,
                LABEL_LENGTH,
                LABEL_1035_PATTERN,
                () ->
                        regex(
                                "a DNS-1035 label must consist of lower case alphanumeric characters or"
                                        + " '-', start with an alphabetic character, and end with an"
                                        + " alphanumeric character",
                                LABEL_1035,
                                "my-name",
                                "abc-123"));
    }

    /** A segment of a path: no slash, no percent sign, and neither {@code .} nor {@code ..}. */
    public static List<String> pathSegment(String value, boolean prefix) {
        if (!prefix && (value.equals(".") || value.equals(".."))) {
            return List.of("may not be '" + value + "'");
        }
        List<String> errors = new ArrayList<>();
        for (String bad : List.of("/", "%")) {
            if (value.contains(bad)) {
                errors.add("may not contain '" + bad + "'");
            }
        }
        return errors;
    }

    /** A label's key: {@code [prefix/]name}. */
    public static List<String> qualifiedName(String value) {
        List<String> errors = new ArrayList<>();
        String[] parts = value.split("/", -1);
        String name = parts[parts.length - 1];
        if (parts.length > 2) {
            return List.of(
                    "a valid label key "
                            + QUALIFIED_ERROR
                            + " with an optional DNS subdomain prefix and '/' (e.g."
                            + " 'example.com/MyName')");
        }
        if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                errors.add("prefix part must be non-empty");
            } else {
                dns1123Subdomain(parts[0])
                        .forEach(error ->
                                errors.add(
                                        "prefix part " + error.replaceAll("characters$", "bytes")));
            }
        }
        if (name.isEmpty()) {
            errors.add("name part must be non-empty");
        } else if (name.length() > LABEL_LENGTH) {
            errors.add("name part " + tooManyBytes(LABEL_LENGTH));
        }
        if (!QUALIFIED_PATTERN.matcher(name).matches()) {
            errors.add("name part " + QUALIFIED_ERROR);
        }
        return errors;
    }

    /** The key of an annotation is a qualified name in which case is ignored. */
    public static List<String> annotationKey(String value) {
        return qualifiedName(value.toLowerCase(Locale.ROOT));
    }

    public static List<String> labelValue(String value) {
        List<String> errors =
                check(
                        value,
                        LABEL_LENGTH,
                        LABEL_VALUE_PATTERN,
                        () ->
                                regex(
                                        "a valid label must be an empty string or consist of alphanumeric"
                                                + " characters, '-', '_' or '.', and must start and end with an"
                                                + " alphanumeric character",
                                        LABEL_VALUE,
                                        "MyValue",
                                        "my_value",
                                        "12345"));
        errors.replaceAll(
                error -> error.equals(tooLong(LABEL_LENGTH)) ? tooManyBytes(LABEL_LENGTH) : error);
        return errors;
    }

    /** A key of a ConfigMap's or a Secret's data. */
    public static List<String> configMapKey(String value) {
        List<String> errors =
                new ArrayList<>(
                        check(
                                value,
                                SUBDOMAIN_LENGTH,
                                CONFIG_KEY_PATTERN,
                                () ->
                                        regex(
                                                "a valid config key must consist of alphanumeric"
                                                        + " characters, '-', '_' or '.'",
                                                CONFIG_KEY,
                                                "key.name",
                                                "KEY_NAME",
                                                "key-name")));
        if (value.equals(".")) {
            errors.add("must not be '.'");
        } else if (value.equals("..")) {
            errors.add("must not be '..'");
        } else if (value.startsWith("..")) {
            errors.add("must not start with '..'");
        }
        return errors;
    }

    /** The part after the slash in a domain-prefixed path. */
    public static List<String> httpPath(String value) {
        return HTTP_PATH_PATTERN.matcher(value).matches()
                ? List.of()
                : List.of(regex("Invalid path", HTTP_PATH));
    }

    /** {@code *.example.com}. */
    public static List<String> wildcardSubdomain(String value) {
        String expression = "\\*\\." + SUBDOMAIN;
        return check(
                value,
                SUBDOMAIN_LENGTH,
                dotted("\\*\\.", LABEL),
                () ->
                        regex(
                                "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid"
                                        + " DNS subdomain, which must consist of lower case alphanumeric"
                                        + " characters, '-' or '.' and end with an alphanumeric character",
                                expression,
                                "*.example.com"));
    }

    /** The name of a port. */
    public static List<String> portName(String port) {
        List<String> errors = new ArrayList<>();
        if (port.length() > 15) {
            errors.add(tooLong(15));
        }
        if (!port.matches("[-a-z0-9]+")) {
            errors.add("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
        }
        if (port.chars().noneMatch(c -> c >= 'a' && c <= 'z')) {
            errors.add("must contain at least one letter (a-z)");
        }
        if (port.contains("--")) {
            errors.add("must not contain consecutive hyphens");
        }
        if (port.startsWith("-") || port.endsWith("-")) {
            errors.add("must not begin or end with a hyphen");
        }
        return errors;
    }

    public static List<String> portNumber(long port) {
        return port >= 1 && port <= 65_535 ? List.of() : List.of(range(1, 65_535));
    }

    public static String range(long low, long high) {
        return "must be between " + low + " and " + high + ", inclusive";
    }

    /** The description with examples and the regular expression, joined as upstream does it. */
    public static String regex(String words, String expression, String... examples) {
        StringBuilder text = new StringBuilder(words).append(" (");
        for (int i = 0; i < examples.length; i++) {
            text.append(i == 0 ? "e.g. " : " or ").append('\'').append(examples[i]).append("', ");
        }
        return text.append("regex used for validation is '")
                .append(expression)
                .append("')")
                .toString();
    }

    private static List<String> check(
            String value, int maxLength, Pattern pattern, Supplier<String> complaint) {
        List<String> errors = new ArrayList<>();
        if (value.length() > maxLength) {
            errors.add(tooLong(maxLength));
        }
        if (!pattern.matcher(value).matches()) {
            errors.add(complaint.get());
        }
        return errors;
    }

    /** The message of upstream's newer rules, which are those for label keys and values. */
    private static String tooManyBytes(int length) {
        return "must be no more than " + length + " bytes";
    }

    private static String tooLong(int length) {
        return "must be no more than " + length + " characters";
    }

    /**
     * Labels with dots between them. Java matches a possessive repetition without recursion, so a
     * name with very many labels can't overflow the stack.
     */
    private static Pattern dotted(String prefix, String label) {
        return Pattern.compile(prefix + label + "(?:\\." + label + ")*+");
    }
}
