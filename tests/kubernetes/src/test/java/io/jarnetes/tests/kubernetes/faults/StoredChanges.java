package io.jarnetes.tests.kubernetes.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Reads the changes of a history from etcd itself, with upstream's etcdctl. No watcher of an API
 * server can serve as the reference, because each may get a 410.
 */
final class StoredChanges {
    // Objects are stored as protobuf, which leaves these strings as they are.
    private static final Pattern UID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\w{8}");
    private static final Pattern VALUE = Pattern.compile("<[\\w-]+ \\d+>");

    private StoredChanges() {}

    /** The changes after one revision, up to another, which must be that of a write. */
    static List<Change> read(Installation cluster, Keys keys, long after, long last) {
        String end = "\"mod_revision\":" + last + ",";
        String line =
                """
                exec < <(exec timeout 30 etcdctl %s watch --prefix %s --rev %d \
                  --prev-kv -w json 2>> watch.log)
                sed '/%s/q' && kill $!\
                """
                        .formatted(cluster.etcdctlFlags(), keys.etcdPrefix(), after + 1, end);
        String output =
                Eventually.value(
                        "the history in etcd",
                        () -> {
                            String printed = cluster.shell(line);
                            assertThat(printed.contains(end))
                                    .as("it reaches revision %d", last)
                                    .isTrue();
                            return printed;
                        });
        List<Change> changes = new ArrayList<>();
        for (String response : output.lines().toList()) {
            Trees.items(Json.parse(response), "Events").forEach(each -> changes.add(change(each)));
        }
        return changes.stream().filter(each -> each.revision() <= last).toList();
    }

    private static Change change(JsonNode event) {
        boolean deleted = Trees.present(event, "type");
        String key = decode(event, "kv", "key");
        String object = decode(event, deleted ? "prev_kv" : "kv", "value");
        return new Change(
                key.substring(key.lastIndexOf('/') + 1),
                find(UID, object),
                deleted ? "" : find(VALUE, object),
                Trees.number(event, 0, "kv", "mod_revision"));
    }

    private static String decode(JsonNode event, String... path) {
        return new String(Base64.getDecoder().decode(Trees.text(event, path)), ISO_8859_1);
    }

    private static String find(Pattern pattern, String object) {
        Matcher matcher = pattern.matcher(object);
        assertThat(matcher.find()).as("%s in %s", pattern, object).isTrue();
        return matcher.group();
    }
}
