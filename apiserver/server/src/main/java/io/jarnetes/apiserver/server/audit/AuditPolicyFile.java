package io.jarnetes.apiserver.server.audit;

import io.jarnetes.apiserver.server.errors.Aggregate;
import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@code --audit-policy-file}; the error messages are upstream's. */
public final class AuditPolicyFile {

    private static final List<String> STAGES =
            List.of("RequestReceived", "ResponseStarted", "ResponseComplete", "Panic");
    private static final List<String> LEVELS =
            Stream.of(AuditPolicy.Level.values()).map(AuditPolicy.Level::word).toList();

    private final List<String> errors = new ArrayList<>();

    private AuditPolicyFile() {}

    /**
     * @throws IOException with everything that is wrong
     */
    public static AuditPolicy read(Path file) throws IOException {
        String text;
        try {
            text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IOException(
                    "loading audit policy file: failed to read file path \""
                            + file
                            + "\": open "
                            + file
                            + (e instanceof NoSuchFileException
                                    ? ": no such file or directory"
                                    : ": " + e.getMessage()),
                    e);
        }
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "loading audit policy file: " + e.getMessage() + ": from file " + file, e);
        }
    }

    static AuditPolicy parse(String yaml) {
        Map<?, ?> root;
        try {
            root = map(Yaml.values(yaml), "the policy");
        } catch (YamlException e) {
            throw new IllegalArgumentException("failed decoding: " + e.getMessage(), e);
        }
        String version = String.valueOf(root.get("apiVersion"));
        if (!version.equals("audit.k8s.io/v1") || !"Policy".equals(root.get("kind"))) {
            throw new IllegalArgumentException(
                    "failed decoding: no kind \""
                            + root.get("kind")
                            + "\" is registered for version \""
                            + version
                            + "\"");
        }
        AuditPolicyFile file = new AuditPolicyFile();
        Set<String> omitted = file.stages(root.get("omitStages"), "omitStages");
        List<AuditPolicy.Rule> rules = new ArrayList<>();
        for (Object each : list(root.get("rules"), "rules")) {
            String path = "rules[" + rules.size() + "]";
            rules.add(file.rule(map(each, path), path));
        }
        if (!file.errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(file.errors));
        }
        if (rules.isEmpty()) {
            throw new IllegalArgumentException("loaded illegal policy with 0 rules");
        }
        return new AuditPolicy(rules, omitted, Boolean.TRUE.equals(root.get("omitManagedFields")));
    }

    private AuditPolicy.Rule rule(Map<?, ?> rule, String path) {
        List<String> urls = texts(rule.get("nonResourceURLs"), path + ".nonResourceURLs");
        List<AuditPolicy.Resources> resources = new ArrayList<>();
        for (Object each : list(rule.get("resources"), path + ".resources")) {
            resources.add(resources(map(each, path + ".resources"), path + ".resources"));
        }
        List<String> namespaces = texts(rule.get("namespaces"), path + ".namespaces");
        AuditPolicy.Level level = level(rule.get("level"), path + ".level");
        checkUrls(urls, path + ".nonResourceURLs", !resources.isEmpty() || !namespaces.isEmpty());
        return new AuditPolicy.Rule(
                level,
                texts(rule.get("users"), path + ".users"),
                texts(rule.get("userGroups"), path + ".userGroups"),
                texts(rule.get("verbs"), path + ".verbs"),
                resources,
                namespaces,
                urls,
                stages(rule.get("omitStages"), path + ".omitStages"),
                rule.get("omitManagedFields") instanceof Boolean omit ? omit : null);
    }

    private AuditPolicy.Level level(@Nullable Object value, String path) {
        String word = value == null ? "" : value.toString();
        int at = LEVELS.indexOf(word);
        if (at >= 0) {
            return AuditPolicy.Level.values()[at];
        }
        FieldError error =
                word.isEmpty()
                        ? FieldError.required(path, "")
                        : FieldError.notSupported(path, word, LEVELS);
        errors.add(error.toString());
        return AuditPolicy.Level.NONE;
    }

    private AuditPolicy.Resources resources(Map<?, ?> value, String path) {
        List<String> names = texts(value.get("resourceNames"), path + ".resourceNames");
        List<String> resources = texts(value.get("resources"), path + ".resources");
        if (!names.isEmpty() && resources.isEmpty()) {
            errors.add(
                    FieldError.invalid(
                                    path + ".resourceNames",
                                    FieldError.shown(names),
                                    "using resourceNames requires at least one resource")
                            .toString());
        }
        Object group = value.get("group");
        return new AuditPolicy.Resources(group == null ? "" : group.toString(), resources, names);
    }

    private void checkUrls(List<String> urls, String path, boolean resources) {
        for (int i = 0; i < urls.size(); i++) {
            String url = urls.get(i);
            String wrong =
                    url.equals("*") || (url.startsWith("/") && url.indexOf('*') < 0)
                            ? ""
                            : !url.startsWith("/")
                                    ? "non-resource URL rules must begin with a '/' character"
                                    : url.indexOf('*') < url.length() - 1
                                            ? "non-resource URL wildcards '*' must be the final"
                                                    + " character of the rule"
                                            : "";
            if (!wrong.isEmpty()) {
                errors.add(FieldError.invalid(path + "[" + i + "]", url, wrong).toString());
            }
        }
        if (!urls.isEmpty() && resources) {
            errors.add(
                    FieldError.invalid(
                                    path,
                                    FieldError.shown(urls),
                                    "rules cannot apply to both regular resources and non-resource"
                                            + " URLs")
                            .toString());
        }
    }

    private Set<String> stages(@Nullable Object value, String path) {
        List<String> stages = texts(value, path);
        for (int i = 0; i < stages.size(); i++) {
            if (!STAGES.contains(stages.get(i))) {
                errors.add(
                        FieldError.invalid(
                                        path + "[" + i + "]",
                                        stages.get(i),
                                        "allowed stages are " + String.join(",", STAGES))
                                .toString());
            }
        }
        return new HashSet<>(stages);
    }

    private static List<String> texts(@Nullable Object value, String path) {
        return list(value, path).stream().map(String::valueOf).toList();
    }

    private static List<?> list(@Nullable Object value, String path) {
        if (value == null) {
            return List.of();
        }
        if (value instanceof List<?> list) {
            return list;
        }
        throw new IllegalArgumentException("failed decoding: " + path + " must be a list");
    }

    private static Map<?, ?> map(@Nullable Object value, String path) {
        if (value instanceof Map<?, ?> map) {
            return map;
        }
        throw new IllegalArgumentException("failed decoding: " + path + " must be a mapping");
    }
}
