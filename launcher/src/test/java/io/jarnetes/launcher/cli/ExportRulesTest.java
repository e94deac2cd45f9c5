package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.export.Export;
import io.jarnetes.backup.export.ExportStream;
import io.jarnetes.backup.export.Request;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.etcd.access.reader.SnapshotReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                .anyMatch(note -> note.matches(".*--owned.*statefulsets/shop/operated"));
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
    void aNewerFieldCountsOnlyIfTheManifestWouldHaveIt() throws Exception {
        // A Pod with the unknown field 1000 in its status (3), or in its spec (2).
        String pod = "k8s\0\n\11\n\2v1\22\3Pod\22\5%c\3\300\76\1";
        put("/registry/pods/new/a", pod.formatted(3 << 3 | 2));
        assertThat(registry("export pod/new/a")).contains("kind: Pod");
        put("/registry/pods/new/a", pod.formatted(2 << 3 | 2));
        assertThatThrownBy(() -> registry("export pod/new/a")).hasMessageContaining("lacks fields");
        store("pods/new/b", "v1 Pod", "", ",'status':{'future':1}");
        assertThat(registry("export pod/new/b")).contains("kind: Pod");
    }

    @Test
    void aStableVersionStays() throws Exception {
        store("clustertrustbundles/a", "certificates.k8s.io/v1 ClusterTrustBundle", "", "");
        assertThat(table("export clustertrustbundles/a"))
                .contains("apiVersion: certificates.k8s.io/v1");
    }

    @ParameterizedTest
    @CsvSource({
        "helm.sh/hook, pre-rollback, false",
        "helm.sh/hook, 'post-install, test', false",
        "helm.sh/hook, pre-upgrade, true",
        "argocd.argoproj.io/hook, PreDelete, false",
        "argocd.argoproj.io/hook, SyncFail, false",
        "argocd.argoproj.io/hook, PreSync, true",
        "werf.io/deploy-on, pre-delete, false"
    })
    void aHookForAnotherEventComesOnlyByName(String annotation, String events, boolean runs)
            throws Exception {
        store("namespaces/hooks", "v1 Namespace", "", "");
        store(
                "jobs/hooks/a",
                "batch/v1 Job",
                ",'annotations':{'%s':'%s'}".formatted(annotation, events),
                "");
        assertThat(registry("export ns/hooks"))
                .contains(runs ? "kind: Job" : "jobs/hooks/a")
                .doesNotContain(runs ? "jobs/hooks/a" : "kind: Job");
        assertThat(registry("export job/hooks/a")).contains("kind: Job");
    }

    @Test
    void aHooksPodStaysAwayButNotItsPvc() throws Exception {
        String owner =
                ",'ownerReferences':[{'apiVersion':'v1','kind':'%s','name':'a','controller':true}]";
        store("namespaces/flow", "v1 Namespace", "", "");
        store(
                "configmaps/flow/a",
                "v1 ConfigMap",
                ",'uid':'a','annotations':{'helm.sh/hook':'pre-delete'}",
                "");
        store("pods/flow/a", "v1 Pod", owner.formatted("ConfigMap"), "");
        store(
                "persistentvolumeclaims/flow/a-data",
                "v1 PersistentVolumeClaim",
                owner.formatted("Pod"),
                "");
        assertThat(registry("export ns/flow"))
                .contains("or test: configmaps/flow/a, pods/flow/a", "name: a-data");
    }

    @Test
    void aDeletedPvInUseIsSavedButNotAwaited() throws Exception {
        store("persistentvolumeclaims/own/used", "v1 PersistentVolumeClaim", ",'uid':'used'", "");
        String bound =
                ",'spec':{'persistentVolumeReclaimPolicy':'Delete','claimRef':{'namespace':'own','name':'used','uid':'used'}},'status':{'phase':'Bound'}";
        store("persistentvolumes/used", "v1 PersistentVolume", "", bound);
        store(
                "persistentvolumes/used",
                "v1 PersistentVolume",
                ",'deletionTimestamp':'2030-01-02T03:04:05Z'",
                bound);
        assertThat(registry("export pv/used", "--output-dir=" + dir.resolve("used")))
                .contains("sets its policy to Retain", "stay Terminating")
                .doesNotContain("0-wait");
    }

    @Test
    void aPodIsAsItsAuthorWroteIt() throws Exception {
        store(
                "pods/own/a",
                "v1 Pod",
                ",'labels':{'track':'blue'}",
                """
                ,'spec':{'volumes':[{'name':'git-token-https','secret':{'secretName':'git-token-https'}},
                  {'name':'default-token-x2b4c','secret':{'secretName':'default-token-x2b4c'}}],
                'containers':[{'volumeMounts':[{'name':'git-token-https','mountPath':'/git'},
                  {'name':'default-token-x2b4c','mountPath':'/var/run/secrets/kubernetes.io/serviceaccount'}]}],
                'topologySpreadConstraints':[{'matchLabelKeys':['track'],'labelSelector':{'matchExpressions':
                  [{'key':'app','operator':'In','values':['web']},{'key':'track','operator':'In','values':['blue']}]}}]}
                """);
        assertThat(registry("export pod/own/a"))
                .contains(
                        "secretName: git-token-https",
                        "mountPath: /git",
                        "key: app",
                        "matchLabelKeys")
                .doesNotContain("default-token", "key: track");
    }

    @Test
    void goingBackToFewerReplicasDeletesNoPvc() throws Exception {
        store(
                "statefulsets/own/db",
                "apps/v1 StatefulSet",
                "",
                ",'spec':{'persistentVolumeClaimRetentionPolicy':{'whenScaled':'Delete'}}");
        assertThat(registry("export sts/own/db", "--output-dir=" + dir.resolve("db")))
                .contains("fewer replicas would delete PVCs");
        assertThat(dir.resolve("db/3-objects.yaml")).content().contains("whenScaled: Retain");
    }

    @Test
    void anAutoscalerCanWakeItsTargetAgain() throws Exception {
        store("namespaces/idle", "v1 Namespace", "", "");
        store("deployments/idle/asleep", "apps/v1 Deployment", "", ",'spec':{'replicas':0}");
        store(
                "horizontalpodautoscalers/idle/asleep",
                "autoscaling/v2 HorizontalPodAutoscaler",
                "",
                """
                ,'spec':{'scaleTargetRef':{'kind':'Deployment','name':'asleep'}},
                'status':{'conditions':[{'type':'ScaledToZero','status':'True'}]}
                """);
        assertThat(registry("export deploy/idle/asleep")).contains("replicas: 0");
        assertThat(registry("export ns/idle")).contains("replicas: 1");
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
