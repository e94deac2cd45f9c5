package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * The facts of one cluster, and what the diagnosis makes of them. {@code healthy.txt} explains the
 * format, and has the answers that a transcript leaves out.
 */
public final class Transcript {
    static final Path FOLDER = Checkout.path("tools/status/src/test/testdata/diagnosis");
    static final String DIR = "/data";
    static final JsonMapper JSON =
            JsonMapper.builder()
                    .addModule(
                            new SimpleModule()
                                    .addSerializer(Path.class, ToStringSerializer.instance))
                    .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .build();
    static final Prompt PROMPT =
            new Prompt(new CommandName("jarnetes"), List.of(), () -> new ShellSyntax(UserShell.SH));

    private static final int WIDTH = 100;
    private static final Transcript HEALTHY = read(file("healthy"));

    private final List<String> comments = new ArrayList<>();
    private final Map<String, JsonNode> answers = new LinkedHashMap<>();
    private final Map<String, Class<?>> asked = new HashMap<>();

    /** Answers a question of {@link Facts}. */
    interface Source {
        Object answer(String question, Method method, Object[] args)
                throws ReflectiveOperationException;
    }

    Transcript(String text) {
        for (String line :
                text.split("(?m)^---$", 2)[0].replaceAll("\\R +", " ").lines().toList()) {
            if (line.startsWith("#")) {
                comments.add(line);
            } else if (!line.isEmpty()) {
                String[] sides = line.split(" = ", 2);
                answers.put(
                        sides[0],
                        sides[1].startsWith("@") ? usual(sides[1]) : JSON.readTree(sides[1]));
            }
        }
    }

    static Transcript read(Path file) {
        try {
            return new Transcript(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The file for a name such as that of a damage. */
    public static Path file(String name) {
        return FOLDER.resolve(
                name.toLowerCase(Locale.ROOT).replace("'", "").replaceAll("\\W+", "-") + ".txt");
    }

    static Facts facts(Path dir, Source source) {
        Object all =
                Proxy.newProxyInstance(
                        Facts.class.getClassLoader(),
                        new Class<?>[] {ClusterFacts.class, EtcdFacts.class, ApiFacts.class},
                        (_, method, given) -> {
                            Object[] args = given == null ? new Object[0] : given;
                            String words =
                                    Stream.of(args)
                                            .map(arg -> " " + arg)
                                            .collect(Collectors.joining());
                            return source.answer(method.getName() + words, method, args);
                        });
        return new Facts(dir, (ClusterFacts) all, (EtcdFacts) all, (ApiFacts) all);
    }

    Facts facts() {
        return facts(
                Path.of(DIR),
                (question, method, _) -> {
                    asked.put(question, method.getReturnType());
                    return JSON.convertValue(
                            answer(question), JSON.constructType(method.getGenericReturnType()));
                });
    }

    public Diagnosis diagnosis() {
        return Diagnosis.of(facts(), PROMPT);
    }

    Set<String> asked() {
        return asked.keySet();
    }

    private JsonNode answer(String question) {
        JsonNode usual = usual(question);
        JsonNode own = answers.getOrDefault(question, usual);
        if (own.isMissingNode()) {
            throw new AssertionError("neither the transcript nor healthy.txt answers: " + question);
        }
        if (own instanceof ObjectNode changes
                && usual instanceof ObjectNode fields
                && !isMap(question)) {
            return fields.setAll(changes);
        }
        return own;
    }

    /** A copy of the first answer in {@code healthy.txt} that fits. */
    private static JsonNode usual(String question) {
        for (Map.Entry<String, JsonNode> each : HEALTHY.answers.entrySet()) {
            String start = each.getKey().replace("*", "");
            if (each.getKey().endsWith("*") ? question.startsWith(start) : question.equals(start)) {
                return JSON.readTree(
                        each.getValue()
                                .toString()
                                .replace("*", question.substring(start.length())));
            }
        }
        return JSON.missingNode();
    }

    /** The whole file, with only the facts that the diagnosis asks for and that aren't healthy. */
    public String text() {
        String result = result(diagnosis());
        List<String> lines = new ArrayList<>(comments);
        for (String question : answers.keySet()) {
            JsonNode usual = usual(question);
            if (asked.containsKey(question) && !answer(question).equals(usual)) {
                JsonNode own = answer(question).deepCopy();
                if (own instanceof ObjectNode fields && !isMap(question)) {
                    fields.properties()
                            .removeIf(field -> field.getValue().equals(usual.path(field.getKey())));
                }
                lines.add(question + " = " + nameOf(own).orElse(wrapped(own, "\n  ")));
            }
        }
        return String.join("\n", lines) + "\n---\n" + result;
    }

    /** A map is written whole, because it may lack entries of the healthy one. */
    private boolean isMap(String question) {
        return asked.get(question) == Map.class;
    }

    private static Optional<String> nameOf(JsonNode value) {
        return HEALTHY.answers.keySet().stream()
                .filter(name -> name.startsWith("@") && usual(name).equals(value))
                .findFirst();
    }

    private static String wrapped(JsonNode value, String indent) {
        if (value.isValueNode() || value.toString().length() <= WIDTH) {
            return value.toString();
        }
        String deeper = indent + "  ";
        Stream<String> parts =
                value.isArray()
                        ? value.valueStream().map(each -> wrapped(each, deeper))
                        : value.propertyStream()
                                .map(each ->
                                        JSON.writeValueAsString(each.getKey())
                                                + ":"
                                                + wrapped(each.getValue(), deeper));
        String inside = indent + parts.collect(Collectors.joining("," + indent));
        return value.isArray() ? "[" + inside + "]" : "{" + inside + "}";
    }

    private static String result(Diagnosis diagnosis) {
        List<String> lines = new ArrayList<>();
        for (ComponentHealth row : diagnosis.table().rows()) {
            if (!row.healthy()) {
                lines.add(row.name() + ": " + row.health());
            }
        }
        diagnosis.table().notes().forEach(note -> lines.add("Remark: " + note));
        diagnosis.restrictions().forEach(note -> lines.add("Note: " + note));
        for (Finding finding : diagnosis.findings()) {
            String blocks = diagnosis.causes().contains(finding) ? ", blocks a start" : "";
            lines.add("\n== " + finding.kind() + blocks + "\n" + finding.text(PROMPT));
        }
        if (diagnosis.findings().isEmpty()) {
            lines.add("no findings");
        }
        return String.join("\n", lines).strip() + "\n";
    }
}
