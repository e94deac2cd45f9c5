package io.jarnetes.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Transcripts;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Requests of one line each, which print the status, a refusal's message, and warnings.
 *
 * <pre>
 * in NAME [YAML]       creates a namespace with this metadata; short paths are inside it
 * hook PATH ANSWER     what {@link HookServer} says there
 * [until CODE] [as USER[+GROUP]] VERB PATH [YAML] [=&gt; /fields /to/print]
 * </pre>
 *
 * The verbs are create, try (a dry run of it), patch, get and delete. New objects are named p
 * unless they say otherwise, and pods get a container. {@code $uid:NAME} is the UID of an object
 * that was created, and {@code $hook:/PATH} a webhook's client configuration.
 */
final class AdmissionTranscript implements Transcripts.Interpreter {

    private static final Pattern LINE =
            Pattern.compile(
                    "(?:until (?<until>\\d+) )?(?:as (?<user>\\S+) )?(?<verb>\\w+) (?<path>\\S+)"
                            + " ?(?<body>.*?)(?:=> (?<show>.*))?");
    private static final Pattern UID = Pattern.compile("\\$uid:([a-z0-9-]+)");

    private final ServedClient client;
    private final HookServer hook;
    private final Map<String, String> uids = new HashMap<>();
    private String namespace = "default";

    AdmissionTranscript(ServedClient client, HookServer hook) {
        this.client = client;
        this.hook = hook;
    }

    @Override
    public List<String> run(String command) throws Exception {
        Matcher line = LINE.matcher(command);
        assertThat(line.matches()).as(command).isTrue();
        switch (line.group("verb")) {
            case "hook" -> hook.answer(line.group("path"), line.group("body"));
            case "in" -> {
                namespace = line.group("path");
                run(
                        "until 201 create /api/v1/namespaces {metadata: {name: %s, %s}}"
                                .formatted(namespace, line.group("body")));
                run("until 201 create serviceaccounts {metadata: {name: default}}");
            }
            default -> {
                return print(request(line), line.group("show"));
            }
        }
        return List.of();
    }

    private ServedClient.Reply request(Matcher line) throws Exception {
        String verb = line.group("verb");
        String given = line.group("path");
        String until = line.group("until");
        String path =
                given.startsWith("/") ? given : "/api/v1/namespaces/" + namespace + "/" + given;
        String method = verb.matches("create|try") ? "POST" : verb.toUpperCase(Locale.ROOT);
        String target = verb.equals("try") ? path + "?dryRun=All" : path;
        String body = method.startsWith("P") ? body(method, path, line.group("body")) : "";
        List<ServedClient.Reply> replies = new ArrayList<>();
        Eventually.until(
                line.group(),
                () -> {
                    replies.add(
                            client.call(method, target, headers(method, line.group("user")), body));
                    return until == null || replies.getLast().status() == Integer.parseInt(until);
                });
        if (!verb.equals("try") && replies.getLast().status() < 300) {
            ObjectNode written = Json.parse(replies.getLast().body());
            uids.putIfAbsent(Trees.name(written), Trees.uid(written));
            // A consistent list waits for the cache that admission reads.
            String list = verb.equals("create") ? path : path.replaceFirst("/[^/]+(/status)?$", "");
            client.call("GET", list, headers("GET", null), "");
        }
        return replies.getLast();
    }

    private static Map<String, String> headers(String method, @Nullable String user) {
        Map<String, String> headers = new HashMap<>();
        headers.put(
                "Content-Type",
                method.equals("PATCH")
                        ? "application/strategic-merge-patch+json"
                        : "application/json");
        String[] who = (user == null ? "admin" : user).split("\\+", 2);
        headers.put("Authorization", "Bearer " + (who.length == 1 ? who[0] : "admin"));
        if (who.length > 1) {
            headers.put("Impersonate-User", who[0]);
            headers.put("Impersonate-Group", who[1]);
        }
        return headers;
    }

    private String body(String method, String path, String yaml) throws YamlException {
        String filled =
                UID.matcher(yaml.isBlank() ? "{}" : yaml)
                        .replaceAll(found -> uids.getOrDefault(found.group(1), ""))
                        .replaceAll(
                                "\\$hook:(/\\w+)",
                                "{url: '" + hook.url() + "$1', caBundle: " + hook.bundle() + "}");
        ObjectNode tree = (ObjectNode) Yaml.read(filled.getBytes(StandardCharsets.UTF_8)).tree();
        if (method.equals("POST") && !path.matches(".*(token|reviews)")) {
            Trees.fill(Json.of("name", "p"), Trees.child(tree, "metadata"));
        }
        if (path.endsWith("/pods")) {
            Trees.fill(Json.of("containers", List.of(Trees.object())), Trees.child(tree, "spec"));
            Trees.objects(tree, "spec", "containers")
                    .forEach(each -> Trees.fill(Json.of("name", "c", "image", "i:1"), each));
        }
        return tree.toString();
    }

    private static List<String> print(ServedClient.Reply reply, @Nullable String fields) {
        ObjectNode answer = Json.parse(reply.body());
        List<String> lines = new ArrayList<>();
        lines.add((reply.status() + " " + Trees.text(answer, "message")).strip());
        if (fields != null) {
            Stream.of(fields.split(" "))
                    .forEach(field -> lines.add((field + " " + answer.at(field)).strip()));
        }
        Optional.ofNullable(reply.headers().get("warning")).ifPresent(lines::add);
        return lines.stream()
                .map(line ->
                        line.replaceAll("\\w{8}(-\\w{4}){3}-\\w{12}", "<uid>").replace("\n", " "))
                .toList();
    }
}
