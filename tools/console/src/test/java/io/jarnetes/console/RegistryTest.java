package io.jarnetes.console;

import static io.jarnetes.console.Tab.rows;
import static io.jarnetes.console.TestEtcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.files.Backup;
import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import io.jarnetes.etcd.client.kv.Op;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Registry and Ripple on one member, in which each test has a prefix of its own. */
@SuppressWarnings("NullAway.Init") // set before all tests
class RegistryTest {
    private static final String TREE = "registry/tree";
    private static final String OBJECT = "registry/object";
    private static final String RAW = "registry/raw";
    private static final String DIFF = "registry/diff";
    private static final String HISTORY = "registry/history";

    @TempDir static Path dir;
    private static TestEtcd etcd;
    private static Tab tab;

    @BeforeAll
    static void start() throws IOException {
        etcd = new TestEtcd(dir, TestPorts.take(2), 0).ready();
        tab = Tab.of(false, etcd.url);
        tab.seen(1);
        assertThat(tab.get(TREE).required("entries")).isEmpty();
    }

    @AfterAll
    static void stop() {
        tab.close();
        etcd.close();
    }

    private static List<String> tree(Tab of, Object... query) {
        return rows(of.get(TREE, query).required("entries"), "/name", "/count");
    }

    private static String text(Tab of, String key, long revision) {
        return of.get(OBJECT, "key", key, "rev", revision).required("text").asString();
    }

    private static String command(Tab of, Object... address) {
        return of.get("registry/command", address).required("command").asString("");
    }

    private static List<String> diff(Tab of, String key, long to) {
        return rows(of.get(DIFF, "key", key, "to", to).required("lines"), "/op", "/text");
    }

    @Test
    void thePastIsTheSameLiveLaterAndInASnapshot() throws Exception {
        etcd.put("/past/a", "beside a folder");
        long first = etcd.put("/past/a/1", "red");
        long second = etcd.put("/past/a/1", "blue");
        etcd.put("/past/a/2", "");
        long full = etcd.put("/past/b/1", "last words");
        long deleted = etcd.delete("/past/b/1");
        etcd.delete("/past/a/1");
        long last = etcd.put("/past/a/1", "green");
        Path file = dir.resolve("snapshot");
        etcd.save(file);
        byte[] saved = Files.readAllBytes(file);
        Invocation invocation =
                new Invocation(
                        List.of(), Map.of(), System.out, System.err, new CompletableFuture<>());
        try (Tab later = Tab.of(false, etcd.url);
                Backup copy =
                        Backup.open(
                                Files.write(dir.resolve("copy"), saved),
                                null,
                                Backup.Damage.SALVAGE,
                                invocation);
                Tab salvaged =
                        Tab.of(
                                false,
                                Source.snapshot(
                                        "copy", copy.store(), StoredValues.inClear(), List.of()));
                Tab snapshot =
                        Tab.of(
                                false,
                                Source.snapshot(
                                        "file",
                                        SnapshotReader.open(file),
                                        StoredValues.inClear(),
                                        List.of("--snapshot=file")))) {
            for (Tab each : List.of(tab, later, snapshot, salvaged)) {
                each.seen(last);
                assertThat(tree(each)).contains("/past/ 3");
                assertThat(tree(each, "prefix", "/past/")).containsExactly("a 1", "a/ 2");
                assertThat(tree(each, "prefix", "/past/", "deleted", true))
                        .containsExactly("a 1", "a/ 2", "b/ 0");
                assertThat(tree(each, "prefix", "/past/", "rev", first, "deleted", true))
                        .containsExactly("a 1", "a/ 1");
                assertThat(tree(each, "prefix", "/past/", "rev", full))
                        .containsExactly("a 1", "a/ 2", "b/ 1");
                assertThat(tree(each, "q", "/2 PAST")).containsExactly("/past/a/2 1");
                assertThat(text(each, "/past/a/1", first)).isEqualTo("red");
                assertThat(text(each, "/past/b/1", 0)).isEqualTo("last words");
                assertThat(each.get(OBJECT, "key", "/past/b/1").path("deletedAt").asLong())
                        .isEqualTo(deleted);
                assertThat(each.error(OBJECT, "key", "/past/b/1", "rev", first))
                        .isEqualTo("not-found");
                assertThat(diff(each, "/past/a/1", second))
                        .containsExactly("@ @@ -1,1 +1,1 @@", "- red", "+ blue");
                assertThat(rows(each.get(HISTORY, "key", "/past/a/1").path("writes"), "/event"))
                        .containsExactly("created", "changed", "deleted", "created");
                assertThat(each.get("ripple", "from", first).at("/writes/0/time").isNumber())
                        .isEqualTo(each.equals(tab));
            }
            assertThat(salvaged.get(OBJECT, "key", "/past/b/1").at("/salvage/source").asString())
                    .isEqualTo("database");
            assertThat(command(snapshot, "prefix", "/past/"))
                    .isEqualTo("jarnetes registry ls /past/ --snapshot=file");
            assertThat(command(snapshot, "view", "ripple")).isEmpty();
        }
        assertThat(file).hasBinaryContent(saved);
        assertThat(tab.error(TREE, "rev", last + 1)).isEqualTo("future-revision");
    }

    @Test
    @Tag("slow")
    void aSalvagedValueOfAnotherHistoryHasItsOwnRow(@TempDir Path folder) throws Exception {
        long first = etcd.put("forked", "1");
        etcd.save(folder.resolve("early"));
        long second = etcd.put("forked", "2");
        etcd.save(folder.resolve("late"));
        // The later snapshot's pages follow the earlier one's, with new numbers.
        byte[] early = Files.readAllBytes(folder.resolve("early"));
        byte[] late = Files.readAllBytes(folder.resolve("late"));
        int start = early.length - 32;
        ByteBuffer both = ByteBuffer.allocate(start + late.length).order(ByteOrder.LITTLE_ENDIAN);
        int pageBytes = both.put(early, 0, start).put(late).getInt(24);
        for (int at = start; at < both.limit(); at += pageBytes) {
            if (both.getLong(at) == (at - start) / pageBytes) {
                both.putLong(at, at / pageBytes);
            }
        }
        Path file = Files.write(folder.resolve("both"), both.array());
        Invocation invocation =
                new Invocation(
                        List.of(), Map.of(), System.out, System.err, new CompletableFuture<>());
        try (Backup copy = Backup.open(file, null, Backup.Damage.SALVAGE, invocation);
                Tab salvaged =
                        Tab.of(
                                false,
                                Source.snapshot(
                                        "copy", copy.store(), StoredValues.inClear(), List.of()))) {
            salvaged.seen(first);
            JsonNode writes = salvaged.get(HISTORY, "key", "forked").path("writes");
            assertThat(rows(writes, "/revision")).containsExactly("" + first, "" + second);
            assertThat(rows(writes, "/salvage/uncertain")).containsExactly("false", "true");
        }
    }

    @Test
    void compactionEndsHistoryButNotRipple() {
        long first = etcd.put("compact", "1");
        long kept = etcd.put("compact", "2");
        long compacted = etcd.put("other", "");
        tab.seen(etcd.put("compact", "3"));
        etcd.client.kv().compact(compacted, true).join();
        tab.awaitState("compacted", compacted);
        JsonNode history = tab.get(HISTORY, "key", "compact");
        assertThat(rows(history.path("writes"), "/revision"))
                .containsExactly("" + kept, "" + (compacted + 1));
        assertThat(history.required("complete").asBoolean()).isFalse();
        assertThat(text(tab, "compact", kept)).isEqualTo("2");
        assertThat(tab.error(OBJECT, "key", "compact", "rev", first)).isEqualTo("compacted");
        assertThat(tab.error(TREE, "rev", kept)).isEqualTo("compacted");
        assertThat(diff(tab, "compact", kept)).contains("- 1", "+ 2");
        assertThat(tab.get(DIFF, "key", "compact", "to", kept).path("compacted").asBoolean())
                .isTrue();
        assertThat(command(tab, "key", "compact", "rev", compacted, "tab", "diff")).isEmpty();
        assertThat(command(tab, "key", "compact", "tab", "diff"))
                .endsWith("--rev=%d compact".formatted(compacted + 1));
    }

    @Test
    void secretsAreMaskedUntilAskedFor() throws IOException {
        String secret =
                """
                {"apiVersion": "v1", "kind": "Secret", "data": {"same": "hush", "new": "hush%s"},
                 "stringData": "hush", "metadata": {"name": "db", "annotations": {"copy": "hush"}}}
                """;
        Map<String, String> forms =
                Map.of(
                        "/registry/secrets/a/db",
                        secret,
                        "/elsewhere/db",
                        secret,
                        "/other/secrets/a/cut",
                        secret.substring(0, 90),
                        "/registry/secrets/a/damaged",
                        "k8s\0hush%s");
        forms.forEach((key, form) -> {
            long first = etcd.put(key, form.formatted(1));
            etcd.put(key, form.formatted(2));
            long deleted = tab.seen(etcd.delete(key));
            for (long at = first; at <= deleted; at++) {
                for (String route : List.of(OBJECT, DIFF, HISTORY, "ripple")) {
                    assertThat(
                                    tab.get(
                                                    route,
                                                    "key",
                                                    key,
                                                    "rev",
                                                    at,
                                                    "to",
                                                    at,
                                                    "managedFields",
                                                    true)
                                            .toString())
                            .contains(key)
                            .doesNotContain("hush", "\"error\"");
                }
                assertThat(tab.get(RAW, "key", key, "rev", at).required("base64").asString())
                        .isEmpty();
            }
            assertThat(tab.get(RAW, "key", key, "reveal", true).path("base64").asString())
                    .asBase64Decoded()
                    .isEqualTo(bytes(form.formatted(2)));
        });
        String key = "/registry/secrets/a/db";
        etcd.put(key, secret.formatted(3));
        long last = tab.seen(etcd.put(key, secret.formatted(4)));
        assertThat(diff(tab, key, last))
                .contains("-   new: (masked)", "+   new: (masked, changed)", "    same: (masked)");
        assertThat(tree(tab, "q", "hush")).isEmpty();
        try (Tab readOnly = Tab.of(true, etcd.url)) {
            readOnly.seen(last);
            for (String route : List.of(OBJECT, RAW, DIFF)) {
                assertThat(
                                tab.get(route, "key", key, "reveal", true)
                                        .required("masked")
                                        .asBoolean())
                        .isFalse();
                assertThat(readOnly.error(route, "key", key, "reveal", true))
                        .isEqualTo("read-only");
            }
        }
    }

    @Test
    void anyKeyAndValueCanBeShown() {
        String object = "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",";
        List<String> values =
                List.of(
                        "",
                        "\0\377",
                        "{",
                        "[1]",
                        "k8s\0",
                        "k8s\0\n\377\377",
                        "k8s:enc:",
                        "k8s:enc:kms:v2:vault:x",
                        object + "\"metadata\":7}",
                        object
                                + "\"metadata\":{\"name\":[],\"managedFields\":[1,{\"manager\":{}}],\"ownerReferences\":[null,{\"controller\":\"x\"}]}}",
                        object + "\"n\":1e999}",
                        object + "\"s\":\"\\ud800\\u0000\"}",
                        object + "\"a\":" + "[".repeat(9000) + "]".repeat(9000) + "}",
                        "line\n".repeat(200_000),
                        "x".repeat(1 << 20));
        String shown = "odd/<b>&;+%\\x00\\xff\\\\";
        for (String value : values) {
            long at = tab.seen(etcd.put("odd/<b>&;+%\0\377\\", value));
            for (String route : List.of(OBJECT, RAW, DIFF, HISTORY)) {
                JsonNode answer = tab.get(route, "key", shown, "to", at);
                assertThat(answer.path("key").asString(""))
                        .as("%s of value %d", route, values.indexOf(value))
                        .isEqualTo(shown);
                assertThat(answer.toString().length()).isLessThan(400_000);
            }
        }
        assertThat(rows(tab.get(TREE, "prefix", "odd/").path("entries"), "/key"))
                .containsExactly(shown);
    }

    @Test
    void aLease() {
        etcd.client.lease().grant(3600, 0xab).join();
        tab.seen(etcd.write(List.of(Op.put(bytes("leased"), bytes("x"), 0xab))));
        JsonNode lease = tab.get(OBJECT, "key", "leased").path("lease");
        assertThat(lease.path("id").asString()).isEqualTo("00000000000000ab");
        assertThat(lease.path("granted").asLong()).isEqualTo(3600);
        assertThat(lease.path("ttl").asLong()).isPositive();
        etcd.etcdctl("lease", "revoke", "ab");
        tab.seen(etcd.client.kv().get(bytes("leased")).join().header().revision());
        assertThat(tab.get(OBJECT, "key", "leased").at("/lease/ttl").asLong()).isEqualTo(-1);
    }

    @Test
    @Tag("slow")
    void aHundredThousandKeysAreCountedPagedAndFolded() throws IOException {
        etcd.put("early", "1");
        long start = tab.seen(etcd.put("early", "2"));
        try (Stream<JsonNode> events = tab.events("state")) {
            for (int folder = 10; folder < 60; folder++) {
                String prefix = "many/" + folder + "/";
                etcd.write(
                        IntStream.range(1000, 3000)
                                .mapToObj(i -> Op.put(bytes(prefix + i), bytes("v")))
                                .toList());
            }
            assertThat(events.anyMatch(state -> state.path("revision").asLong() == start + 50))
                    .isTrue();
        }
        JsonNode folded = tab.get("ripple", "from", start + 46, "limit", 100);
        assertThat(folded.path("writes")).hasSize(100);
        assertThat(folded.path("omitted").asInt()).isEqualTo(9900);
        try (Tab later = Tab.of(false, etcd.url)) {
            later.awaitState("status", "ok");
            assertThat(tree(later)).contains("many/ 100000");
        }
        assertThat(tab.get(TREE, "prefix", "many/", "limit", 2).path("next").asString())
                .isEqualTo("many/12/");
        assertThat(tree(tab, "prefix", "many/", "limit", 2, "from", "many/12/1500"))
                .containsExactly("12/ 2000", "13/ 2000");
        assertThat(tab.get(TREE, "q", "many /2999").path("count").asInt()).isEqualTo(50);

        // These have left the journal, and are read from etcd.
        assertThat(tab.get("ripple").path("oldest").asLong()).isEqualTo(start + 41);
        assertThat(tree(tab, "rev", start + 2)).contains("many/ 4000");
        assertThat(rows(tab.get(HISTORY, "key", "early").path("writes"), "/event"))
                .containsExactly("created", "changed");
        assertThat(diff(tab, "early", start)).contains("- 1", "+ 2");

        long deleted =
                tab.seen(etcd.write(List.of(new Op.Delete(bytes("many/"), bytes("many0"), false))));
        assertThat(tree(tab, "prefix", "many/")).isEmpty();
        assertThat(tree(tab, "rev", deleted - 1)).contains("many/ 100000");
        etcd.client.kv().compact(tab.seen(etcd.delete("early")), true).join();
    }
}
