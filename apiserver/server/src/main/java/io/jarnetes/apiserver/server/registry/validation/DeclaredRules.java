package io.jarnetes.apiserver.server.registry.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.kubemodel.Trees;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upstream's declarative validation, with the rules in {@code declared.txt}. It runs after a kind's
 * own checks. Its errors come last, and replace those that report the same mistake in other words.
 * It also removes repeated errors.
 */
public final class DeclaredRules {
    private record Rule(String name, String argument) {}

    private record Node(String name, List<Rule> rules, List<Node> inner) {}

    private static final Map<String, Node> BLOCKS = read();

    /** Upstream serves these without declarative validation, and so repeats some errors. */
    private static final Set<String> OTHER_SERVERS =
            Set.of(
                    "apiservices.apiregistration.k8s.io",
                    "customresourcedefinitions.apiextensions.k8s.io");

    private final ObjectNode object;
    private final FieldErrors own;
    private final FieldErrors found = new FieldErrors();

    /** The paths whose invalid values the kind's own checks don't need to report. */
    private final Set<String> malformed = new HashSet<>();

    private @Nullable ObjectNode canonical;

    private DeclaredRules(ObjectNode object, FieldErrors own) {
        this.object = object;
        this.own = own;
    }

    /**
     * @param resource such as {@code roles.rbac.authorization.k8s.io}
     * @param object with the errors of the kind's own checks
     * @param old null for a new object; values that are the same in both aren't checked
     */
    public static void validate(String resource, Field object, @Nullable JsonNode old) {
        Node block = BLOCKS.get(resource);
        if (block != null) {
            replace(block, object, old);
        }
        if (!OTHER_SERVERS.contains(resource)) {
            Set<FieldError> seen = new HashSet<>();
            object.errors().removeIf(error -> !seen.add(error));
        }
    }

    private static void replace(Node block, Field object, @Nullable JsonNode old) {
        DeclaredRules rules = new DeclaredRules((ObjectNode) object.value(), object.errors());
        rules.check(block, Field.of(object.value(), rules.found), old);
        List<FieldError> declared = rules.found.all();
        Set<FieldError> places = new HashSet<>(declared.stream().map(rules::place).toList());
        object.errors().removeIf(error -> places.contains(rules.place(error)));
        declared.forEach(object.errors()::add);
    }

    /** The part of an error that is the same in all its wordings. */
    private FieldError place(FieldError error) {
        String detail = error.detail();
        boolean distinct =
                error.type() == FieldError.Type.INVALID
                        && (detail.equals(Field.IMMUTABLE) || !malformed.contains(error.field()));
        return new FieldError(error.type(), error.field(), null, distinct ? detail : "");
    }

    private void check(Node node, Field field, @Nullable JsonNode old) {
        if (field.value().equals(old)) {
            return;
        }
        boolean passed = true;
        for (Rule rule : node.rules) {
            passed &= precondition(rule, field);
        }
        if (!passed || !field.set()) {
            return;
        }
        node.rules.forEach(rule -> apply(rule, field));
        if (!field.value().isArray()) {
            inner(node, field, old);
            return;
        }
        Set<JsonNode> stored = old == null ? Set.of() : new HashSet<>(Trees.items(old));
        for (Field item : field.items()) {
            if (!stored.contains(item.value())) {
                inner(node, item, null);
            }
        }
    }

    private void inner(Node node, Field struct, @Nullable JsonNode old) {
        for (Node each : node.inner) {
            if (each.name.startsWith("@")) {
                inner(Objects.requireNonNull(BLOCKS.get(each.name), each.name), struct, old);
            } else if (each.name.equals("*")) {
                struct.entries()
                        .forEach((key, value) ->
                                check(each, value, old == null ? null : old.path(key)));
            } else {
                check(each, struct.at(each.name), old == null ? null : old.path(each.name));
            }
        }
    }

    /** Applies a rule whose error ends the checks of a field; false if it has reported one. */
    private boolean precondition(Rule rule, Field field) {
        switch (rule.name) {
            case "required" -> {
                if (isZero(field, rule.argument.equals("struct"))) {
                    field.required("");
                    return false;
                }
            }
            case "immutable", "set-once" -> {
                // The kind's own check has compared the values, for which it knows their types.
                if (own.removeIf(
                        error ->
                                error.detail().equals(Field.IMMUTABLE)
                                        && error.field().equals(field.path()))) {
                    field.invalid(
                            null, rule.name.equals("immutable") ? Field.IMMUTABLE : Field.MODIFIED);
                    return false;
                }
            }
            case "max-items" -> {
                return field.maxItems(Integer.parseInt(rule.argument));
            }
            default -> {}
        }
        return true;
    }

    private static boolean isZero(Field field, boolean struct) {
        if (struct) {
            return !field.set();
        }
        return field.value().isNumber() ? field.number() == 0 : field.empty();
    }

    private void apply(Rule rule, Field field) {
        List<String> names = List.of(rule.argument.split(",", -1));
        switch (rule.name) {
            case "required", "immutable", "set-once", "max-items" -> {}
            case "minimum" -> {
                if (field.number() < Long.parseLong(rule.argument)) {
                    field.invalid("must be greater than or equal to " + rule.argument);
                }
            }
            case "max-bytes" -> field.maxBytes(Integer.parseInt(rule.argument));
            case "enum" -> field.optionalOneOf(names);
            case "unique" -> unique(field, rule.argument.isEmpty() ? List.of() : names);
            case "one-of" -> oneOf(field, names);
            case "allows", "needs" -> {
                Field member = field.at(names.getFirst());
                if (!field.at("type").text().equals(names.getLast())) {
                    member.forbiddenIfSet("");
                } else if (rule.name.equals("needs") && !member.set()) {
                    member.required("");
                }
            }
            case "keys" -> {
                malformed.add(field.path());
                field.entries()
                        .keySet()
                        .forEach(key -> DeclaredFormats.check(rule.argument, field, key));
            }
            default -> {
                malformed.add(field.path());
                DeclaredFormats.check(rule.name, field, field.text());
            }
        }
    }

    private void unique(Field list, List<String> keys) {
        Set<Object> seen = new HashSet<>();
        for (Field item : list.items()) {
            List<String> key = keys.stream().map(name -> item.at(name).text()).toList();
            if (!seen.add(keys.isEmpty() ? item.value() : key)) {
                item.duplicate(canonical(item));
            }
        }
    }

    /** The value with its fields in upstream's order; defaults have been added at the end. */
    private JsonNode canonical(Field item) {
        if (canonical == null) {
            canonical = TreeCodec.of(Schema.builtIn()).canonical(object);
        }
        return canonical.at("/" + item.path().replace("]", "").replaceAll("[.\\[]", "/"));
    }

    private void oneOf(Field union, List<String> members) {
        malformed.add(union.path());
        List<String> set = union.setAmong(members);
        String all = "one of: `" + String.join("`, `", members) + "`";
        if (set.isEmpty()) {
            union.invalid("", "must specify " + all);
        } else if (set.size() > 1) {
            union.invalid("{" + String.join(", ", set) + "}", "must specify exactly " + all);
        }
    }

    private static Map<String, Node> read() {
        Map<String, Node> blocks = new HashMap<>();
        List<Node> open = new ArrayList<>();
        for (String line : lines()) {
            List<String> words = List.of(line.strip().split(" ", -1));
            List<Rule> rules =
                    words.stream()
                            .skip(1)
                            .map(word -> (word + "=").split("=", -1))
                            .map(parts -> new Rule(parts[0], parts[1]))
                            .toList();
            Node node = new Node(words.getFirst(), rules, new ArrayList<>());
            open.subList(line.indexOf(node.name) / 2, open.size()).clear();
            if (open.isEmpty()) {
                blocks.put(node.name, node);
            } else {
                open.getLast().inner.add(node);
            }
            open.add(node);
        }
        return Map.copyOf(blocks);
    }

    private static List<String> lines() {
        try (@Nullable InputStream in = DeclaredRules.class.getResourceAsStream("declared.txt")) {
            return new String(Objects.requireNonNull(in, "declared.txt").readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
