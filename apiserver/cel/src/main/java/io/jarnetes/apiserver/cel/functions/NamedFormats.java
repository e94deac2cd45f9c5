package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.STRING;
import static io.jarnetes.apiserver.cel.functions.Library.STRINGS;

import dev.cel.common.types.CelType;
import dev.cel.common.types.OptionalType;
import io.jarnetes.apiserver.cel.values.Opaque;
import io.jarnetes.apiserver.formats.StringFormats;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoUrl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Kubernetes' formats of names and other texts: {@code format.dns1123Label()}. */
public final class NamedFormats {

    private static final String NAME = "kubernetes.NamedFormat";
    private static final CelType FORMAT = Library.opaque(NAME);

    private static final int LABEL_COST = 30;
    private static final int NAME_COST = 60;

    /**
     * One format.
     *
     * @param complexity the length of a regular expression, from which upstream computes the cost
     */
    public record Format(String name, int complexity, Function<String, List<String>> check)
            implements Opaque {

        @Override
        public String typeName() {
            return NAME;
        }
    }

    private NamedFormats() {}

    private static Map<String, Format> all() {
        Map<String, Format> all = new LinkedHashMap<>();
        add(all, "dns1123Label", LABEL_COST, NameRules::dns1123Label);
        add(all, "dns1123Subdomain", NAME_COST, NameRules::dns1123Subdomain);
        add(all, "dns1035Label", LABEL_COST, NameRules::dns1035Label);
        add(all, "qualifiedName", NAME_COST, NameRules::qualifiedName);
        add(all, "dns1123LabelPrefix", LABEL_COST, prefix(NameRules::dns1123Label));
        add(all, "dns1123SubdomainPrefix", NAME_COST, prefix(NameRules::dns1123Subdomain));
        add(all, "dns1035LabelPrefix", LABEL_COST, prefix(NameRules::dns1035Label));
        add(all, "labelValue", 40, NameRules::labelValue);
        add(all, "uri", 1103, NamedFormats::uri);
        add(all, "uuid", 70, ofSchemas("uuid", "does not match the UUID format"));
        add(all, "byte", 84, ofSchemas("byte", "invalid base64"));
        add(all, "date", 70, ofSchemas("date", "invalid date"));
        add(all, "datetime", 70, ofSchemas("datetime", "invalid datetime"));
        return all;
    }

    private static void add(
            Map<String, Format> all,
            String name,
            int complexity,
            Function<String, List<String>> check) {
        all.put(name, new Format(name, complexity, check));
    }

    static void addTo(Library library) {
        Map<String, Format> all = all();
        all.forEach((name, format) ->
                library.global("format." + name, "format." + name, FORMAT, a -> format));
        library.global(
                        "format.named",
                        "format-named",
                        OptionalType.create(FORMAT),
                        a -> Optional.ofNullable(all.get(a[0])),
                        STRING)
                .member(
                        "validate",
                        "format-validate",
                        OptionalType.create(STRINGS),
                        a -> {
                            List<String> errors = ((Format) a[0]).check().apply((String) a[1]);
                            return errors.isEmpty() ? Optional.empty() : Optional.of(errors);
                        },
                        FORMAT,
                        STRING);
    }

    /** For prefixes of names, which may end with a hyphen. */
    private static Function<String, List<String>> prefix(Function<String, List<String>> whole) {
        return text ->
                whole.apply(
                        text.length() > 1 && text.endsWith("-")
                                ? text.substring(0, text.length() - 2) + "a"
                                : text);
    }

    private static Function<String, List<String>> ofSchemas(String format, String complaint) {
        return text -> StringFormats.holds(format, text) ? List.of() : List.of(complaint);
    }

    private static List<String> uri(String text) {
        try {
            GoUrl.parseRequestUri(text);
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }
}
