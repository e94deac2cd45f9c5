package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A response as sets of lines, without the values that each server chooses for itself. The order of
 * causes, warnings, managers and a user's rules is left out, because it depends on Go's maps or on
 * the time.
 *
 * @param fields each value of an accepted object, such as {@code .spec.replicas=1}
 * @param words the warnings, and the causes of a refusal or else its message
 */
record Outcome(int status, SortedSet<String> fields, SortedSet<String> words) {

    /** Manifests have times in 2001, and only addresses and ports that are never allocated. */
    private static final Pattern CHOSEN =
            Pattern.compile(
                    String.join(
                            "|",
                            "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}",
                            "2(?!001)\\d{3}-\\d\\d-\\d\\dT[\\d:.]+Z",
                            "(?<=kube-api-access-)\\w{5}",
                            "10\\.0\\.(?!0\\.5\\b)\\d+\\.\\d+"));

    private static final Pattern CHOSEN_NUMBER =
            Pattern.compile(
                    "(resourceVersion\\\\*\":\\\\*\"|[nN]odePort\\\\*\":(?=3\\d{4}\\b)(?!30005))\\d+");

    static Outcome of(Reply reply) {
        String text = CHOSEN.matcher(reply.body()).replaceAll("chosen");
        JsonNode body = JsonMapper.shared().readTree(CHOSEN_NUMBER.matcher(text).replaceAll("$11"));
        Outcome outcome = new Outcome(reply.status(), new TreeSet<>(), new TreeSet<>());
        if (reply.headers().containsKey("Warning")) {
            outcome.words.addAll(List.of(reply.headers().get("Warning").split(" \\| ")));
        }
        if (outcome.isAccepted()) {
            outcome.addFields("", body);
            String prefix = Trees.text(body, "metadata", "generateName");
            if (!prefix.isEmpty()) {
                outcome.fields.removeIf(line -> line.startsWith(".metadata.name="));
            }
            return outcome;
        }
        List<JsonNode> causes = Trees.items(body, "details", "causes");
        for (JsonNode cause : causes) {
            outcome.words.add(Trees.text(cause, "field") + ": " + Trees.text(cause, "message"));
        }
        if (causes.isEmpty()) {
            outcome.words.addAll(Trees.text(body, "message").lines().toList());
        }
        return outcome;
    }

    boolean isAccepted() {
        return status < 300;
    }

    private void addFields(String path, JsonNode node) {
        if (node.isEmpty()) {
            fields.add(path + "=" + node);
        }
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            addFields(path + "." + each.getKey(), each.getValue());
        }
        List<JsonNode> items = new ArrayList<>(Trees.items(node));
        if (path.equals(".status.resourceRules") || path.equals(".status.nonResourceRules")) {
            items.sort(Comparator.comparing(JsonNode::toString));
        }
        for (int i = 0; i < items.size(); i++) {
            String item = path.equals(".metadata.managedFields") ? manager(items.get(i)) : "" + i;
            addFields(path + "[" + item + "]", items.get(i));
        }
    }

    private static String manager(JsonNode entry) {
        return String.join(
                        " ",
                        Trees.text(entry, "manager"),
                        Trees.text(entry, "operation"),
                        Trees.text(entry, "apiVersion"),
                        Trees.text(entry, "subresource"))
                .strip();
    }
}
