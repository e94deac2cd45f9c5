package io.jarnetes.apiserver.server.audit;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** An event in the format of {@code --audit-log-format=legacy}. */
final class LegacyLine {

    private LegacyLine() {}

    static String of(JsonNode event) {
        JsonNode other = event.get("impersonatedUser");
        List<String> addresses = Trees.texts(event, "sourceIPs");
        boolean known = !Trees.text(event, "user", "username").isEmpty();
        JsonNode code = Trees.find(event, "responseStatus", "code");
        return Trees.text(event, "requestReceivedTimestamp")
                + " AUDIT:"
                + field("id", Trees.text(event, "auditID"))
                + field("stage", Trees.text(event, "stage"))
                + field("ip", addresses.isEmpty() ? "<unknown>" : addresses.getFirst())
                + field("method", Trees.text(event, "verb"))
                + field("user", or(Trees.text(event, "user", "username"), "<none>"))
                + field("groups", known ? groups(event.path("user"), "<none>") : "<none>")
                + field("as", other == null ? "<self>" : Trees.text(other, "username"))
                + field("asgroups", other == null ? "<lookup>" : groups(other, "<lookup>"))
                + field("namespace", or(Trees.text(event, "objectRef", "namespace"), "<none>"))
                + field("uri", Trees.text(event, "requestURI"))
                + " response=\""
                + (event.has("responseStatus")
                        ? code == null ? "0" : code.asString()
                        : "<deferred>")
                + "\"\n";
    }

    private static String field(String name, String value) {
        return " " + name + "=" + GoQuote.of(value);
    }

    private static String or(String text, String otherwise) {
        return text.isEmpty() ? otherwise : text;
    }

    private static String groups(JsonNode user, String none) {
        List<String> groups = Trees.texts(user, "groups");
        return groups.isEmpty()
                ? none
                : String.join(",", groups.stream().map(GoQuote::of).toList());
    }
}
