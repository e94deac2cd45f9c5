package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.etcd.ctl.reader.SnapshotReader;
import io.jarnetes.inspect.export.Export;
import io.jarnetes.inspect.export.ExportStream;
import io.jarnetes.inspect.export.Request;
import io.jarnetes.inspect.registry.Registry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** What an export keeps, in the cases that the suite with upstream's programs can't arrange. */
class ExportRulesTest extends WithEtcd {
    private static final String OF_OPERATOR =
            ",'ownerReferences':[{'apiVersion':'db.example.com/v1','kind':'Db','controller':true}]";
    private static final String OF_SET =
            ",'ownerReferences':[{'apiVersion':'apps/v1','kind':'StatefulSet','controller':true}]";
    private static final String BOUND =
            ",'annotations':{'pv.kubernetes.io/bound-by-controller':'yes'}";

    private final Map<String, ObjectNode> exported = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    @BeforeAll
    void export() throws Exception {
        store("namespaces/shop", "v1 Namespace", "", "");
        store("db.example.com/dbs/shop/main", "db.example.com/v1 Db", "", "");
        store("statefulsets/shop/operated", "apps/v1 StatefulSet", OF_OPERATOR, "");
        store("secrets/shop/password", "v1 Secret", OF_OPERATOR, "");
        store(
                "secrets/shop/default-token-x2b4c",
                "v1 Secret",
                "",
                ",'type':'kubernetes.io/service-account-token'");
        store(
                "serviceaccounts/shop/default",
                "v1 ServiceAccount",
                "",
                ",'secrets':[{'name':'default-token-x2b4c'}]");
        store(
                "persistentvolumeclaims/shop/kept",
                "v1 PersistentVolumeClaim",
                OF_SET + BOUND,
                ",'spec':{'volumeName':'retained'}");
        store(
                "persistentvolumeclaims/shop/lost",
                "v1 PersistentVolumeClaim",
                BOUND,
                ",'spec':{'volumeName':'gone'}");
        store(
                "persistentvolumes/retained",
                "v1 PersistentVolume",
                "",
                ",'spec':{'persistentVolumeReclaimPolicy':'Retain'}");
        store(
                "resourcequotas/shop/counting",
                "v1 ResourceQuota",
                "",
                ",'spec':{'hard':{'count/jobs.batch':'0'}}");
        store(
                "jobs/shop/manual",
                "batch/v1 Job",
                "",
                ",'spec':{'manualSelector':true,'selector':{'matchLabels':{'a':'b'}}}");
        store(
                "configmaps/shop/large",
                "v1 ConfigMap",
                "",
                ",'data':{'a':'" + "x".repeat(300_000) + "'}");
        store(
                "services/endpoints/shop/orphan",
                "v1 Endpoints",
                ",'labels':{'endpoints.kubernetes.io/managed-by':'endpoint-controller'}",
                "");
        store("configmaps/shop2/other", "v1 ConfigMap", "", "");
        store("namespaces/small", "v1 Namespace", "", "");
        store("serviceaccounts/small/default", "v1 ServiceAccount", ",'labels':{'a':'b'}", "");
        try (SnapshotReader file = SnapshotReader.open(Path.of(save("shop.db")))) {
            Export export =
                    new Export(
                            new Registry(file, StoredValues.inClear(), "/registry"),
                            new Request(
                                    "ns/shop",
                                    "",
                                    0,
                                    0,
                                    /* secrets= */ true,
                                    /* owned= */ false,
                                    /* uncertain= */ false,
                                    /* folder= */ false),
                            () -> {});
            new ExportStream(
                            export,
                            object -> exported.put(object.at("/metadata/name").asString(), object))
                    .print(words -> String.join(" ", words));
            notes.addAll(export.sentences());
        }
    }

    @Test
    void dataOutlivesItsOwnerAndQuotasRefuseNothing() {
        assertThat(exported.keySet())
                .containsExactly(
                        "shop", "large", "kept", "lost", "password", "manual", "main", "counting");
        assertThat(notes)
                .anyMatch(note -> note.endsWith("secrets (1), serviceaccounts (1)"))
                .anyMatch(note -> note.matches(".*--owned.*statefulsets .1."));
    }

    @Test
    void aPvcNamesItsVolumeOnlyIfThatIsRetained() {
        assertThat(
                        exported.values().stream()
                                .flatMap(each -> each.findValuesAsString("volumeName").stream()))
                .containsExactly("retained");
        assertThat(notes).anyMatch(note -> note.contains("kubectl patch pv/retained"));
    }

    @Test
    void anEditedDefaultAccountDoesNotFollowTheNamespaceAtOnce() throws Exception {
        assertThat(table("export ns/small"))
                .filteredOn(line -> line.startsWith("kind: "))
                .containsExactly("kind: Namespace", "kind: Namespace", "kind: ServiceAccount");
    }

    @Test
    void fieldsOfANewerVersionAreNotLostSilently() throws Exception {
        // An envelope with a ConfigMap that has only the unknown field 15.
        put("/registry/configmaps/new/a", "k8s\0\n\17\n\2v1\22\tConfigMap\22\2\170\1");
        assertThatThrownBy(() -> registry("export cm/new/a"))
                .hasMessageContainingAll("incomplete", "lacks fields");
        store("configmaps/new/b", "v1 ConfigMap", "", ",'future':1");
        assertThatThrownBy(() -> registry("export cm/new/b")).hasMessageContaining("lacks fields");
    }

    @Test
    void anOperatorsObjectsComeOnRequest() throws Exception {
        assertThat(registry("export sts --owned"))
                .contains("name: operated", "lose their owners: statefulsets/shop/operated");
    }

    @Test
    void aJobKeepsItsOwnSelector() {
        assertThat(exported.values())
                .anyMatch(each -> each.at("/spec/selector/matchLabels").has("a"));
    }

    @Test
    void aLargeObjectNeedsServerSideApply() {
        assertThat(notes).anyMatch(note -> note.matches(".*--server-side: configmaps/shop/large"));
    }
}
