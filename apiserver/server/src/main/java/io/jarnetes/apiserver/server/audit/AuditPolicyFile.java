package io.jarnetes.apiserver.server.audit;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads {@code --audit-policy-file}; the error messages are upstream's. */
public final class AuditPolicyFile {

    private static final List<String> STAGES =
            List.of("RequestReceived", "ResponseStarted", "ResponseComplete", "Panic");
    private static final List<String> LEVELS =
            Stream.of(AuditPolicy.Level.values()).map(AuditPolicy.Level::word).toList();

    private static final FieldTypes FIELDS =
            new FieldTypes(
                    """
                    metadata any
                    omitStages strings
                    omitManagedFields bool
                    rules[].level string
                    rules[].users strings
                    rules[].userGroups strings
                    rules[].verbs strings
                    rules[].resources[].group string
                    rules[].resources[].resources strings
                    rules[].resources[].resourceNames strings
                    rules[].namespaces strings
                    rules[].nonResourceURLs strings
                    rules[].omitStages strings
                    rules[].omitManagedFields bool
                    """);

    private final List<String> errors = new ArrayList<>();

    private AuditPolicyFile() {}

    /**
     * @throws IOException with everything that is wrong
     */
    public static AuditPolicy read(Path file, Log log) throws IOException {
        byte[] text;
        try {
            text = SavedText.readAsUtf8(file);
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
            return parse(text, log.with("file", file));
        } catch (IllegalArgumentException e) {
            throw new IOException(
                    "loading audit policy file: " + e.getMessage() + ": from file " + file, e);
        }
    }

    private static JsonNode decode(byte[] yaml, Log log) {
        JsonNode root;
        try {
            Yaml.Document document = Yaml.read(yaml);
            document.strictErrors().forEach(log::warn);
            root = document.tree();
            FIELDS.checkLeniently(root, log);
        } catch (YamlException | IllegalArgumentException e) {
            throw new IllegalArgumentException("failed decoding: " + e.getMessage(), e);
        }
        String version = Trees.text(root, "apiVersion");
        if (!version.equals("audit.k8s.io/v1") || !"Policy".equals(Trees.text(root, "kind"))) {
            throw new IllegalArgumentException(
                    "failed decoding: no kind \""
                            + Trees.text(root, "kind")
                            + "\" is registered for version \""
                            + version
                            + "\"");
        }
        return root;
    }

    static AuditPolicy parse(byte[] yaml, Log log) {
        JsonNode root = decode(yaml, log);
        AuditPolicyFile file = new AuditPolicyFile();
        Set<String> omitted = file.stages(root.get("omitStages"), "omitStages");
        List<AuditPolicy.Rule> rules = new ArrayList<>();
        for (JsonNode each : root.path("rules")) {
            String path = "rules[" + rules.size() + "]";
            rules.add(file.rule(each, path));
        }
        if (!file.errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(file.errors));
        }
        if (rules.isEmpty()) {
            throw new IllegalArgumentException("loaded illegal policy with 0 rules");
        }
        return new AuditPolicy(rules, omitted, Trees.flag(root, "omitManagedFields"));
    }

    private AuditPolicy.Rule rule(JsonNode rule, String path) {
        List<String> urls = Trees.texts(rule, "nonResourceURLs");
        List<AuditPolicy.Resources> resources = new ArrayList<>();
        for (JsonNode each : rule.path("resources")) {
            resources.add(resources(each, path + ".resources"));
        }
        List<String> namespaces = Trees.texts(rule, "namespaces");
        AuditPolicy.Level level = level(Trees.text(rule, "level"), path + ".level");
        checkUrls(urls, path + ".nonResourceURLs", !resources.isEmpty() || !namespaces.isEmpty());
        return new AuditPolicy.Rule(
                level,
                Trees.texts(rule, "users"),
                Trees.texts(rule, "userGroups"),
                Trees.texts(rule, "verbs"),
                resources,
                namespaces,
                urls,
                stages(rule.get("omitStages"), path + ".omitStages"),
                rule.hasNonNull("omitManagedFields")
                        ? Trees.flag(rule, "omitManagedFields")
                        : null);
    }

    private AuditPolicy.Level level(String word, String path) {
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

    private AuditPolicy.Resources resources(JsonNode value, String path) {
        String group = Trees.text(value, "group");
        List<String> wrong = NameRules.dns1123Subdomain(group);
        if (!group.isEmpty() && !group.equals("*") && !wrong.isEmpty()) {
            errors.add(
                    FieldError.invalid(path + ".group", group, String.join(",", wrong)).toString());
        }
        List<String> names = Trees.texts(value, "resourceNames");
        List<String> resources = Trees.texts(value, "resources");
        if (!names.isEmpty() && resources.isEmpty()) {
            errors.add(
                    FieldError.invalid(
                                    path + ".resourceNames",
                                    FieldError.shown(names),
                                    "using resourceNames requires at least one resource")
                            .toString());
        }
        return new AuditPolicy.Resources(group, resources, names);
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

    private Set<String> stages(@Nullable JsonNode value, String path) {
        List<String> stages = Trees.texts(value);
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
}
