package io.jarnetes.launcher.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code registry} shows of a compacted and of a damaged database. */
class SalvageFlagTest extends WithEtcd {
    private static final String SHOP = "/registry/configmaps/shop/";

    private String good = "";
    private String damaged = "";
    private String directory = "";

    @BeforeAll
    void write() throws Exception {
        configMap("prices", "cheap");
        etcdctl("", "del " + SHOP + "prices");
        for (int i = 0; i < 16; i++) {
            configMap("c" + i, "v".repeat(700));
        }
        etcdctl("", "compact 4 --physical");
        etcdctl("", "defrag");
        good = save("good.db");
        damaged =
                changed(
                        "damaged.db",
                        (bytes, pageBytes) -> {
                            String text = ISO_8859_1.decode(bytes.duplicate()).toString();
                            for (int at = text.indexOf(SHOP + "c8");
                                    at > 0;
                                    at = text.indexOf(SHOP + "c8", at + 1)) {
                                bytes.put(at - at % pageBytes, new byte[pageBytes]);
                            }
                        });
        assertThatThrownBy(() -> registry("get cm/shop/prices"))
                .hasMessageContainingAll("--salvage", "a copy of");
        stop();
        directory = dir.resolve("etcd").toString();
    }

    private void configMap(String name, String value) throws Exception {
        put(
                SHOP + name,
                """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s","namespace":"shop"},"data":{"a":"%s"}}\
                """
                        .formatted(name, value));
    }

    /** The good snapshot without its checksum, after a change. */
    private String changed(String name, ObjIntConsumer<ByteBuffer> change) throws Exception {
        byte[] snapshot = Files.readAllBytes(Path.of(good));
        byte[] pages = Arrays.copyOf(snapshot, snapshot.length - 32);
        ByteBuffer bytes = ByteBuffer.wrap(pages).order(ByteOrder.LITTLE_ENDIAN);
        change.accept(bytes, bytes.getInt(24));
        return Files.write(dir.resolve(name), pages).toString();
    }

    private String salvage(String line, String source) throws Exception {
        return registry(line + " --salvage", "--snapshot", source).replaceAll(" +", " ");
    }

    private JsonNode json(String line, String source) throws Exception {
        String output = salvage(line + " -o json", source);
        return JsonMapper.shared()
                .readTree(output.substring(output.indexOf('{'), output.lastIndexOf('}') + 1));
    }

    @Test
    void errorsLeadToTheFlag() {
        for (String line :
                List.of(
                        "get cm/shop/prices",
                        "get cm/shop/prices --rev 2",
                        "history cm/shop/prices",
                        "changes 2",
                        "ls --deleted",
                        "ls pods")) {
            assertThatThrownBy(() -> registry(line, "--snapshot", good))
                    .hasMessageContaining("--salvage");
        }
        assertThatThrownBy(() -> registry("ls --salvage"))
                .hasMessageContaining("copy a member's data directory");
        assertThatThrownBy(() -> salvage("get cm/never", directory))
                .hasMessageNotContaining("--salvage");
    }

    @Test
    void aCompactedObjectIsListedAndRead() throws Exception {
        assertThat(salvage("ls --deleted -n shop", directory))
                .contains("database 16, WAL 1. Uncertain: 0.", "WAL - " + SHOP + "prices 2")
                .doesNotContain(SHOP + "c1");
        assertThat(salvage("get cm/shop/prices --rev 2", directory))
                .contains("# source: WAL", "a: cheap");
        assertThat(salvage("history cm/shop/prices", directory))
                .contains("WAL - 2 created", "WAL - 3 deleted");
        assertThat(salvage("changes", directory))
                .contains("WAL - 3 - created+deleted " + SHOP + "prices");
        assertThat(salvage("diff cm/shop/prices", directory))
                .contains("# at revision 2, source: WAL", "- a: cheap");
    }

    @Test
    void whatALostPageMayHaveChangedIsMarkedInEveryForm() throws Exception {
        assertThat(salvage("ls cm", damaged))
                .contains(
                        "Unreadable: 1 of",
                        "Current keys marked \"may be outdated\"",
                        "database may be outdated, may have been deleted " + SHOP + "c0 ",
                        "database - " + SHOP + "c15 ")
                .doesNotContain(SHOP + "c8");
        for (String line : List.of("ls cm", "get cm/shop/c0", "history cm/shop/c0", "changes")) {
            assertThat(salvage(line, damaged)).containsPattern("database;? may be outdated");
            assertThat(json(line, damaged).findPath("salvage").path("mayBeOutdated").asBoolean())
                    .as(line)
                    .isTrue();
            assertThat(registry(line + " -o json", "--snapshot", good))
                    .doesNotContain("\"salvage\"");
        }
    }

    @Test
    void aLostKeyIsNotReportedAsDeletedOrCreated() throws Exception {
        assertThat(registry("changes --salvage", good, damaged))
                .containsPattern("missing +" + SHOP + "c8");
        assertThat(registry("changes --salvage", damaged, good))
                .containsPattern("unreadable +" + SHOP + "c8");
    }

    @Test
    void duNeedsNeitherAFreelistNorEveryPage() throws Exception {
        String badFreelist =
                changed(
                        "freelist.db",
                        (bytes, pageBytes) -> {
                            for (int meta : List.of(16, pageBytes + 16)) {
                                // The root page stands in for the freelist, and the checksum
                                // (FNV-1a) is renewed.
                                bytes.putLong(meta + 32, bytes.getLong(meta + 16));
                                long hash = 0xcbf29ce484222325L;
                                for (int i = 0; i < 56; i++) {
                                    hash =
                                            (hash ^ Byte.toUnsignedLong(bytes.get(meta + i)))
                                                    * 0x100000001b3L;
                                }
                                bytes.putLong(meta + 56, hash);
                            }
                        });
        assertThat(registry("du", "--snapshot", badFreelist))
                .isEqualTo(registry("du", "--snapshot", good));
        assertThat(json("du", good).required("types"))
                .isEqualTo(
                        JsonMapper.shared()
                                .readTree(registry("du -o json", "--snapshot", good))
                                .required("types"));
        assertThat(salvage("du", damaged))
                .contains("configmaps", "unknown ")
                .doesNotContain("etcdctl");
    }

    @Test
    void theReportNamesTheFileThatIsMissing() throws Exception {
        assertThat(salvage("ls cm", good))
                .contains("No WAL was read.", "data directory, name that");
        assertThat(salvage("ls cm", directory + "/member/wal"))
                .contains("No database was read.")
                .doesNotContain("name that");
    }
}
