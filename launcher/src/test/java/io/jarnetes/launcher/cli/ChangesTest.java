package io.jarnetes.launcher.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code registry changes} and {@code export} around the deletion of a namespace. */
class ChangesTest extends WithEtcd {
    private static final String SHOP = "/registry/namespaces/shop";
    private static final String MAPS = "/registry/configmaps/default/";
    private static final String DELETING = "'deletionTimestamp':'2030-01-02T03:04:05Z'";

    private String before = "";
    private String after = "";
    private String compacted = "";

    @BeforeAll
    void write() throws Exception {
        // Revisions 2 to 9.
        put(SHOP, object("Namespace", "'name':'shop'", ""));
        put("/registry/configmaps/shop/prices", object("ConfigMap", "'name':'prices'", ""));
        put("/registry/secrets/shop/db", encrypted(object("Secret", "'name':'db'", "")));
        put(MAPS + "edited", object("ConfigMap", "", ",'data':{'a':'1'}"));
        put(MAPS + "replaced", object("ConfigMap", "'uid':'1'", ""));
        String same = object("ConfigMap", "'creationTimestamp':null", ",'data':{'a':'1'}");
        put(MAPS + "encoded", same);
        put(MAPS + "rotated", encrypted(same));
        put("/registry/leases/default/lock", "1");
        before = save("before.db");
        // 10 to 13.
        put(SHOP, object("Namespace", "'name':'shop'," + DELETING, ""));
        etcdctl("", "del /registry/configmaps/shop/prices");
        etcdctl("", "del /registry/secrets/shop/db");
        etcdctl("", "del " + SHOP);
        // 14 to 22.
        put(MAPS + "edited", object("ConfigMap", "", ",'data':{'a':'2'}"));
        etcdctl("", "del " + MAPS + "replaced");
        put(MAPS + "replaced", object("ConfigMap", "'uid':'2'", ""));
        put(MAPS + "encoded", protobuf(same));
        put(MAPS + "rotated", encrypted(same));
        put("/registry/leases/default/lock", "2");
        put(MAPS + "brief", object("ConfigMap", "", ""));
        etcdctl("", "del " + MAPS + "brief");
        put("outside", "new");
        after = save("after.db");
        etcdctl("", "compact 11 --physical");
        compacted = save("compacted.db");
        etcdctl("", "compact 22 --physical");
    }

    private static String object(String kind, String metadata, String rest) {
        return "{'apiVersion':'v1','kind':'%s','metadata':{%s}%s}"
                .formatted(kind, metadata, rest)
                .replace('\'', '"');
    }

    private static String protobuf(String json) {
        ObjectNode tree = (ObjectNode) JsonMapper.shared().readTree(json.getBytes(UTF_8));
        return new String(
                TreeCodec.of(Schema.builtIn()).encode(tree, MediaType.PROTOBUF), ISO_8859_1);
    }

    @Test
    void betweenRevisionsOrBackups() throws Exception {
        assertThat(table("changes 9 22", "--snapshot", after, withKeys()))
                .containsExactly(
                        "REVISION TIME EVENT KEY DETAIL",
                        "11 - deleted /registry/configmaps/shop/prices",
                        "12 - deleted /registry/secrets/shop/db",
                        "13 2030-01-02T03:04:05Z deleted " + SHOP + " intact until revision 9",
                        "14 - changed " + MAPS + "edited data.a",
                        "16 - recreated " + MAPS + "replaced deleted at revision 15",
                        "21 - created+deleted " + MAPS + "brief",
                        "22 - created outside",
                        "registry: Leases, Events and heartbeats left out: 1; --all shows them")
                .isEqualTo(table("changes", before, after, withKeys()));
    }

    @Test
    void aBackupAgainstAClusterWithoutThatHistory() throws Exception {
        assertThat(table("changes", before, withKeys()))
                .contains(
                        "- - deleted " + SHOP + " the history doesn't have the revision",
                        "16 - recreated " + MAPS + "replaced")
                .noneMatch(line -> line.contains("encoded") || line.contains("rotated"));
    }

    @Test
    void filtersAndNoise() throws Exception {
        assertThat(table("changes 9 10 --type ns", "--snapshot", after))
                .endsWith(
                        "10 2030-01-02T03:04:05Z terminating " + SHOP + " intact until revision 9");
        assertThat(table("changes 9 -n shop", "--snapshot", after, withKeys())).hasSize(4);
        String lease = "19 - changed /registry/leases/default/lock";
        assertThat(table("changes 9 --all", "--snapshot", after, withKeys())).contains(lease);
        assertThat(table("changes 9 --type leases", "--snapshot", after)).endsWith(lease);
    }

    @Test
    void whatCannotBeDecryptedFailsTheComparison() throws Exception {
        assertThatThrownBy(() -> registry("changes", before, after))
                .hasMessageContainingAll("the result is incomplete", "rotated is");
        assertThat(registry("changes --salvage", before, after))
                .containsPattern("unreadable +" + MAPS + "rotated")
                .contains(MAPS + "edited", "warning: keys that can't be read: 2;");
        assertThatThrownBy(() -> registry("export ns/shop --secrets", "--snapshot", after))
                .hasMessageContainingAll("the export is incomplete", "/secrets/shop/db");
    }

    @Test
    void exportGoesBackToBeforeTheDeletionBegan() throws Exception {
        assertThat(registry("export -n shop", "--snapshot", after))
                .isEqualTo(
                        """
                        ---
                        apiVersion: v1
                        kind: Namespace
                        metadata:
                          labels:
                            kubernetes.io/metadata.name: shop
                          name: shop
                        ---
                        apiVersion: v1
                        kind: ConfigMap
                        metadata:
                          name: prices
                        registry: this is /registry/namespaces/shop at revision 9, before its deletion began
                        registry: left out without --secrets: secrets/shop/db
                        """);
        assertThat(registry("export ns shop --secrets", "--snapshot", after, withKeys()))
                .contains("name: db");
        assertThat(registry("export secret/db -n shop", "--snapshot", after, withKeys()))
                .contains("name: db");
        assertThat(registry("export cm/replaced", "--snapshot", after))
                .contains("was deleted at revision 15; --rev 14 exports that one");
    }

    @Test
    void exportRefusesAHalfDeletedNamespaceUnlessTold() throws Exception {
        assertThatThrownBy(() -> registry("export ns/shop", "--snapshot", compacted))
                .hasMessageContaining("began before revision 11")
                .hasMessageContaining("or --rev 11 for what was left");
        assertThat(registry("export ns/shop --rev 11", "--snapshot", compacted))
                .contains("was already being deleted")
                .doesNotContain("prices", "deletionTimestamp");
    }
}
