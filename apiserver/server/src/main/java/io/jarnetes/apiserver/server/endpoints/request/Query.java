package io.jarnetes.apiserver.server.endpoints.request;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.registry.DeleteOptionsReader;
import io.jarnetes.apiserver.server.registry.FieldValidation;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.GoStrconv;
import io.jarnetes.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads the query parameters of the verbs; errors are upstream's. */
public final class Query {

    private static final int MAX_MANAGER_BYTES = 128;

    /** In the order in which messages list them. */
    private static final SortedMap<String, FieldValidation> VALIDATIONS =
            new TreeMap<>(
                    Map.of(
                            "", FieldValidation.WARN,
                            "Ignore", FieldValidation.IGNORE,
                            "Strict", FieldValidation.STRICT,
                            "Warn", FieldValidation.WARN));

    private final Map<String, List<String>> values;

    public Query(Map<String, List<String>> values) {
        this.values = values;
    }

    /** The first value; empty if there is none. */
    public String text(String name) {
        List<String> all = values.getOrDefault(name, List.of());
        return all.isEmpty() ? "" : all.getFirst();
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /**
     * A flag by Go's rules for form values: everything except {@code false} and {@code 0} is true.
     */
    public boolean flag(String name) {
        return has(name) && !text(name).equals("0") && !text(name).equalsIgnoreCase("false");
    }

    private @Nullable Boolean flagOrNull(String name) {
        return has(name) ? Boolean.valueOf(flag(name)) : null;
    }

    /** A number; null if the parameter is missing or empty. */
    public @Nullable Long numberOrNull(String name) {
        return text(name).isEmpty() ? null : Long.valueOf(number(name));
    }

    private long number(String name) {
        String text = text(name);
        if (text.isEmpty()) {
            return 0;
        }
        try {
            return GoStrconv.parseInt(text, 10);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    public ListOptions listOptions() {
        String timeout = text("timeoutSeconds");
        return new ListOptions(
                text("labelSelector"),
                text("fieldSelector"),
                text("resourceVersion"),
                text("resourceVersionMatch"),
                number("limit"),
                text("continue"),
                flag("allowWatchBookmarks"),
                flagOrNull("sendInitialEvents"),
                timeout.isEmpty() ? null : Duration.ofSeconds(number("timeoutSeconds")));
    }

    /**
     * Checks the options that all writes have, and reports all errors at once.
     *
     * @param kind of the options, for the message: {@code CreateOptions}
     * @param more errors in options that only this kind of write has
     * @throws ApiException 422
     */
    public void checkWrite(String kind, List<FieldError> more) {
        List<FieldError> errors = new ArrayList<>(more);
        String manager = text("fieldManager");
        if (manager.getBytes(StandardCharsets.UTF_8).length > MAX_MANAGER_BYTES) {
            errors.add(FieldError.tooLong("fieldManager", MAX_MANAGER_BYTES));
        }
        int at = 0;
        for (int each : manager.codePoints().toArray()) {
            if (!GoQuote.isPrintable(each)) {
                String why = "invalid character U+%04X (at position %d)".formatted(each, at);
                errors.add(FieldError.invalid("fieldManager", manager, why));
            }
            at += utf8Bytes(each);
            if (at > MAX_MANAGER_BYTES) {
                // Each error repeats the whole text, which is refused anyway.
                break;
            }
        }
        DeleteOptionsReader.checkDryRun(values.getOrDefault("dryRun", List.of()), errors);
        if (!VALIDATIONS.containsKey(text("fieldValidation"))) {
            errors.add(
                    FieldError.notSupported(
                            "fieldValidation",
                            text("fieldValidation"),
                            List.copyOf(VALIDATIONS.keySet())));
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid("meta.k8s.io", kind, "", errors);
        }
    }

    public boolean dryRun() {
        return !values.getOrDefault("dryRun", List.of()).isEmpty();
    }

    public FieldValidation fieldValidation() {
        return VALIDATIONS.getOrDefault(text("fieldValidation"), FieldValidation.WARN);
    }

    /** The name of the writer: the parameter, or the program in the User-Agent. */
    public String fieldManager(@Nullable String userAgent) {
        if (!text("fieldManager").isEmpty()) {
            return text("fieldManager");
        }
        String agent = userAgent == null ? "" : userAgent;
        int slash = agent.indexOf('/');
        String name = slash < 0 ? agent : agent.substring(0, slash);
        String usable = asManager(name);
        return usable.isEmpty() ? "unknown" : usable;
    }

    /** Leaves out what the name of a manager may not have. A header has a char for each byte. */
    private static String asManager(String header) {
        String text = Utf8.text(header);
        StringBuilder name = new StringBuilder();
        int bytes = 0;
        for (int at = 0; at < text.length(); at = text.offsetByCodePoints(at, 1)) {
            int rune = text.codePointAt(at);
            if (GoQuote.isPrintable(rune)) {
                bytes += utf8Bytes(rune);
                if (bytes > MAX_MANAGER_BYTES) {
                    break;
                }
                name.appendCodePoint(rune);
            }
        }
        return name.toString();
    }

    private static int utf8Bytes(int rune) {
        return rune < 0x80 ? 1 : Character.toString(rune).getBytes(StandardCharsets.UTF_8).length;
    }

    /** A write's options as the client gave them, without a kind. */
    public ObjectNode writeOptions() {
        ObjectNode options = JsonNodeFactory.instance.objectNode();
        List<String> dryRun = values.getOrDefault("dryRun", List.of());
        if (!dryRun.isEmpty()) {
            dryRun.forEach(options.putArray("dryRun")::add);
        }
        for (String name : List.of("fieldManager", "fieldValidation")) {
            if (!text(name).isEmpty()) {
                options.put(name, text(name));
            }
        }
        return options;
    }

    /** The options of a delete without a body. */
    public ObjectNode deleteOptions() {
        ObjectNode options = JsonNodeFactory.instance.objectNode();
        if (has("gracePeriodSeconds")) {
            options.put("gracePeriodSeconds", number("gracePeriodSeconds"));
        }
        if (has("propagationPolicy")) {
            options.put("propagationPolicy", text("propagationPolicy"));
        }
        for (String name : List.of("orphanDependents", DeleteOptionsReader.UNSAFE)) {
            if (has(name)) {
                options.put(name, flag(name));
            }
        }
        values.getOrDefault("dryRun", List.of()).forEach(options.withArray("dryRun")::add);
        if (options.path("dryRun").isEmpty()) {
            options.remove("dryRun");
        }
        return options;
    }
}
