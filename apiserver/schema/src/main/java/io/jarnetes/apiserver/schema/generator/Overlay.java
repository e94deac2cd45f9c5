package io.jarnetes.apiserver.schema.generator;

import static io.jarnetes.apiserver.schema.generator.TypeBuilder.with;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.SchemaFormat;
import io.jarnetes.apiserver.schema.generator.TypeBuilder.Built;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Changes the types as {@code overlay.txt} says, whose head describes its form. */
final class Overlay {
    private static final String API = "io.k8s.api.";
    private static final Pattern FIELD =
            Pattern.compile(
                    "(\\w+)(?:#(\\d+))?(?:=([\\w.]+)(\\[]|\\{}|\\{\\[]})?)?((?::[\\w=]+)*)");

    private final Map<String, Built> types;

    private Overlay(Map<String, Built> types) {
        this.types = types;
    }

    static void apply(Map<String, Built> types) throws IOException {
        Overlay overlay = new Overlay(types);
        List<String> packages = List.of();
        for (String line : text().lines().filter(each -> !each.startsWith("#")).toList()) {
            List<String> words = List.of(line.split(" ", -1));
            if (words.getFirst().equals("@")) {
                packages = words.stream().skip(2).map(v -> API + words.get(1) + "." + v).toList();
            } else {
                for (String each : packages) {
                    overlay.line(each + ".", words.getFirst(), words.subList(1, words.size()));
                }
            }
        }
    }

    private static String text() throws IOException {
        try (InputStream in = requireNonNull(Overlay.class.getResourceAsStream("overlay.txt"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private void line(String folder, String first, List<String> rest) throws IOException {
        switch (first) {
            case "-" -> rest.forEach(name -> requireNonNull(types.remove(folder + name), name));
            case "<" -> {
                String from = folder.replaceFirst("\\w+\\.$", rest.getFirst() + ".");
                rest.stream().skip(1).forEach(name -> copy(from, folder, name));
            }
            default -> change(folder, first, rest);
        }
    }

    private void copy(String from, String to, String name) {
        Built source = requireNonNull(types.get(from + name), name);
        Map<String, FieldSchema> fields = new LinkedHashMap<>(source.fields());
        fields.replaceAll((_, f) -> with(f, f.ref().replace(from, to), f.number(), f.required()));
        put(to + name, source.atomic(), fields, source.description(), source.texts());
    }

    private void change(String folder, String name, List<String> words) throws IOException {
        Fabric8Texts newer = Fabric8Texts.of(folder + name);
        Built old = types.get(folder + name);
        Map<String, FieldSchema> fields = new LinkedHashMap<>();
        Map<String, String> texts = new TreeMap<>();
        if (old != null) {
            fields.putAll(old.fields());
            texts.putAll(old.texts());
        }
        for (String word : words) {
            Matcher field = FIELD.matcher(word);
            if (field.matches()) {
                String key = field.group(1);
                fields.put(
                        key,
                        field.group(3) == null
                                ? changed(requireNonNull(fields.get(key), word), field)
                                : created(folder, field));
                texts.computeIfAbsent(key, newer::field);
            } else if (!word.equals(":atomic")) {
                requireNonNull(fields.remove(word.substring(1)), word);
            }
        }
        boolean atomic = words.contains(":atomic") || (old != null && old.atomic());
        put(folder + name, atomic, fields, old == null ? newer.type() : old.description(), texts);
    }

    private void put(
            String name,
            boolean atomic,
            Map<String, FieldSchema> fields,
            String description,
            Map<String, String> texts) {
        // A version without protobuf borrows v1's numbers, so a number for one new field isn't
        // enough.
        boolean protobuf =
                fields.values().stream()
                        .allMatch(f -> f.number() > 0 || f.name().matches("kind|apiVersion"));
        Built old = types.get(name);
        Map<Integer, String> inlines = old == null ? Map.of() : old.inlines();
        types.put(
                name,
                new Built(
                        name,
                        atomic,
                        protobuf || !inlines.isEmpty(),
                        true,
                        inlines,
                        fields,
                        description,
                        texts));
    }

    private static FieldSchema created(String folder, Matcher field) {
        String type = field.group(3);
        Shape shape =
                switch (field.group(4)) {
                    case null -> Shape.SINGLE;
                    case "[]" -> Shape.LIST;
                    case "{}" -> Shape.MAP;
                    default -> Shape.MAP_OF_LISTS;
                };
        boolean scalar = type.matches("[A-Z0-9_]+");
        String plain = shape == Shape.MAP_OF_LISTS ? SchemaFormat.WRAPPED : "";
        String marks = field.group(5).replace(':', ' ');
        return TypeBuilder.field(
                field.group(1),
                shape,
                scalar ? ScalarType.valueOf(type) : ScalarType.OBJECT,
                scalar ? plain : (type.contains(".") ? API : folder) + type,
                field.group(2) == null ? 0 : Integer.parseInt(field.group(2)),
                List.of(marks.split(" ", -1)).contains("R"),
                List.of(),
                marks);
    }

    private static FieldSchema changed(FieldSchema old, Matcher field) {
        int number = field.group(2) == null ? old.number() : Integer.parseInt(field.group(2));
        return switch (field.group(5)) {
            case "" -> with(old, old.ref(), number, old.required());
            case ":R" -> with(old, old.ref(), number, true);
            case ":optional" -> with(old, old.ref(), number, false);
            default ->
                    TypeBuilder.field(
                            old.name(),
                            old.shape(),
                            old.type(),
                            old.ref(),
                            number,
                            old.required(),
                            List.of(),
                            field.group(5).replace(':', ' '));
        };
    }
}
