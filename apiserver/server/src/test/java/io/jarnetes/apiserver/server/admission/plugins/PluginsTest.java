package io.jarnetes.apiserver.server.admission.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class PluginsTest {

    private final SmallCluster cluster = new SmallCluster();

    @Test
    void aPodGetsAccountTokenPriorityAndTolerations() {
        ObjectNode pod =
                cluster.create(
                        "pods",
                        "ns",
                        "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c'}]}}");
        assertThat(Trees.text(pod, "spec", "serviceAccountName")).isEqualTo("default");
        assertThat(pod.path("spec").path("priority").intValue()).isZero();
        assertThat(Trees.text(pod, "spec", "preemptionPolicy")).isEqualTo("PreemptLowerPriority");
        assertThat(Trees.items(pod, "spec", "tolerations")).hasSize(2);
        String volume = Trees.text(Trees.items(pod, "spec", "volumes").getFirst(), "name");
        assertThat(volume).matches("kube-api-access-[bcdfghjklmnpqrstvwxz2456789]{5}");
        assertThat(pod.path("spec").path("containers").get(0).path("volumeMounts").toString())
                .isEqualTo(
                        "[{\"name\":\"%s\",\"readOnly\":true,\"mountPath\":".formatted(volume)
                                + "\"/var/run/secrets/kubernetes.io/serviceaccount\"}]");
    }

    @Test
    void aServiceAccountCanDisableTokenMounts() {
        cluster.listers.add(
                "",
                "serviceaccounts",
                "{'metadata':{'name':'quiet','namespace':'ns'},"
                        + "'automountServiceAccountToken':false,'imagePullSecrets':[{'name':'r'}]}");
        ObjectNode pod =
                cluster.create(
                        "pods",
                        "ns",
                        "{'metadata':{'name':'p'},'spec':{'serviceAccountName':'quiet',"
                                + "'containers':[{'name':'c'}]}}");
        assertThat(pod.path("spec").has("volumes")).isFalse();
        assertThat(pod.path("spec").path("imagePullSecrets").toString())
                .isEqualTo("[{\"name\":\"r\"}]");
    }

    private String used(String quota) {
        return cluster.listers
                .get("", "resourcequotas", "ns", quota)
                .map(each -> each.path("status").path("used").toString())
                .orElse("");
    }

    @Test
    void quotasAreChargedAndEnforced() {
        cluster.listers.add(
                "",
                "resourcequotas",
                "{'metadata':{'name':'q','namespace':'ns'},'status':{"
                        + "'hard':{'configmaps':'1','requests.cpu':'1','pods':'5'},"
                        + "'used':{'configmaps':'0','requests.cpu':'900m','pods':'1'}}}");
        cluster.create("configmaps", "ns", "{'metadata':{'name':'a'}}");
        assertThat(used("q"))
                .isEqualTo("{\"configmaps\":\"1\",\"requests.cpu\":\"900m\",\"pods\":\"1\"}");
        assertThatThrownBy(() -> cluster.create("configmaps", "ns", "{'metadata':{'name':'b'}}"))
                .hasMessage(
                        "configmaps \"b\" is forbidden: exceeded quota: q, requested: configmaps=1,"
                                + " used: configmaps=1, limited: configmaps=1");
        assertThatThrownBy(() -> cluster.create("pods", "ns", SmallCluster.pod("p", "")))
                .hasMessage(
                        "pods \"p\" is forbidden: failed quota: q: must specify requests.cpu for:"
                                + " c");
        String two = ",'resources':{'requests':{'cpu':'2'}}";
        assertThatThrownBy(() -> cluster.create("pods", "ns", SmallCluster.pod("p", two)))
                .hasMessage(
                        "pods \"p\" is forbidden: exceeded quota: q, requested: requests.cpu=2,"
                                + " used: requests.cpu=900m, limited: requests.cpu=1");
        cluster.create(
                "pods", "ns", SmallCluster.pod("p", ",'resources':{'requests':{'cpu':'100m'}}"));
        assertThat(used("q"))
                .isEqualTo("{\"configmaps\":\"1\",\"requests.cpu\":\"1\",\"pods\":\"2\"}");
    }

    @Test
    void aRefusalByOneQuotaIsNotChargedToAnother() {
        for (String quota : List.of("a", "b")) {
            cluster.listers.add(
                    "",
                    "resourcequotas",
                    "{'metadata':{'name':'%s','namespace':'ns'},'status':{'hard':{'secrets':'%d'},'used':{'secrets':'1'}}}"
                            .formatted(quota, quota.equals("a") ? 9 : 1));
        }
        assertThatThrownBy(() -> cluster.create("secrets", "ns", "{'metadata':{'name':'s'}}"))
                .hasMessageContaining("exceeded quota: b");
        assertThat(used("a")).isEqualTo("{\"secrets\":\"1\"}");
    }

    @Test
    void aClaimOfAFixedClassCannotBeExpanded() {
        cluster.listers.add("storage.k8s.io", "storageclasses", "{'metadata':{'name':'fixed'}}");
        String claim =
                "{'metadata':{'name':'c'},'spec':{'storageClassName':'fixed',"
                        + "'resources':{'requests':{'storage':'%s'}}},'status':{'phase':'Bound'}}";
        assertThatThrownBy(() ->
                        cluster.update(
                                "persistentvolumeclaims",
                                claim.formatted("1Gi"),
                                claim.formatted("2Gi")))
                .hasMessageContaining("only dynamically provisioned pvc can be resized");
        cluster.listers.add(
                "storage.k8s.io",
                "storageclasses",
                "{'metadata':{'name':'fixed'},'allowVolumeExpansion':true}");
        cluster.update("persistentvolumeclaims", claim.formatted("1Gi"), claim.formatted("2Gi"));
    }

    @Test
    void aPodGetsTheZoneOfItsNode() {
        cluster.listers.add(
                "",
                "nodes",
                "{'metadata':{'name':'n1','labels':{'topology.kubernetes.io/zone':'z','x':'y'}},"
                        + "'status':{'allocatable':{'cpu':'1','memory':'1Gi'}}}");
        ObjectNode binding =
                cluster.create(
                        "pods/binding",
                        "ns",
                        "{'metadata':{'name':'p'},'target':{'kind':'Node','name':'n1'}}");
        assertThat(binding.path("metadata").path("labels").toString())
                .isEqualTo("{\"topology.kubernetes.io/zone\":\"z\"}");
    }

    @Test
    void aPodCannotBeResizedBeyondItsNode() {
        cluster.listers.add(
                "",
                "nodes",
                "{'metadata':{'name':'n1'},'status':{'allocatable':{'cpu':'1','memory':'1Gi'}}}");
        String pod =
                "{'metadata':{'name':'p','generation':%d},'spec':{'nodeName':'n1','containers':"
                        + "[{'name':'c','resources':{'requests':{'cpu':'%s'}}}]}}";
        assertThatThrownBy(() ->
                        cluster.update(
                                "pods/resize", pod.formatted(1, "1"), pod.formatted(2, "1500m")))
                .hasMessage(
                        "pods \"p\" is forbidden: node didn't have enough allocatable resources:"
                                + " cpu, requested: 1500, allocatable: 1000");
    }

    @Test
    void aMissingServiceAccountOrNamespaceIsReported() {
        assertThatThrownBy(() ->
                        cluster.create(
                                "pods",
                                "ns",
                                "{'metadata':{'generateName':'p-'},"
                                        + "'spec':{'serviceAccountName':'x'}}"))
                .hasMessage(
                        "pods \"p-\" is forbidden: error looking up service account ns/x:"
                                + " serviceaccount \"x\" not found");
        assertThatThrownBy(() -> cluster.create("configmaps", "no", "{'metadata':{'name':'c'}}"))
                .hasMessage("namespaces \"no\" not found");
    }

    @Test
    void aTerminatingNamespaceAcceptsNoNewObjects() {
        assertThatThrownBy(() -> cluster.create("configmaps", "going", "{'metadata':{'name':'c'}}"))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        e -> {
                            assertThat(e)
                                    .hasMessage(
                                            "configmaps \"c\" is forbidden: unable to create new"
                                                    + " content in namespace going because it is"
                                                    + " being terminated");
                            assertThat(e.status().toTree().toString())
                                    .contains("NamespaceTerminating");
                        });
    }

    @Test
    void systemNamespacesCannotBeDeleted() {
        AdmissionAttributes delete =
                cluster.attributes(
                        Operation.DELETE,
                        "namespaces",
                        "",
                        "kube-system",
                        null,
                        null,
                        SmallCluster.ADMIN);
        assertThatThrownBy(() -> cluster.chain.mutate(delete))
                .hasMessage(
                        "namespaces \"kube-system\" is forbidden: this namespace may not be"
                                + " deleted");
    }

    @Test
    void prioritiesComeFromTheirClass() {
        cluster.listers.add(
                "scheduling.k8s.io",
                "priorityclasses",
                "{'metadata':{'name':'high'},'value':10,'globalDefault':true}");
        ObjectNode pod =
                cluster.create("pods", "ns", "{'metadata':{'name':'p'},'spec':{'containers':[]}}");
        assertThat(Trees.text(pod, "spec", "priorityClassName")).isEqualTo("high");
        assertThat(Trees.number(pod, 0, "spec", "priority")).isEqualTo(10);
        assertThatThrownBy(() ->
                        cluster.create(
                                "pods", "ns", "{'metadata':{'name':'p'},'spec':{'priority':3}}"))
                .hasMessageContaining("the integer value of priority (3) must not be provided");
        assertThatThrownBy(() ->
                        cluster.create(
                                "priorityclasses.scheduling.k8s.io",
                                "",
                                "{'metadata':{'name':'b'},'value':1,'globalDefault':true}"))
                .hasMessage(
                        "priorityclasses.scheduling.k8s.io \"b\" is forbidden: PriorityClass high"
                                + " is already marked as default. Only one default can exist");
    }

    @Test
    void namesOfPluginsAreChecked() {
        assertThatThrownBy(() -> cluster.plugins.chain(List.of("Nope"), List.of()))
                .hasMessage("enable-admission-plugins plugin \"Nope\" is unknown");

        assertThat(cluster.plugins.chain(List.of(), List.of("ServiceAccount")).names())
                .doesNotContain("ServiceAccount")
                .startsWith("NamespaceLifecycle");
    }

    private void resize(String storageClass, String phase) {
        String claim =
                "{'metadata':{'name':'c','namespace':'ns'},'spec':{'storageClassName':'%s',"
                        + "'resources':{'requests':{'storage':'%s'}}},'status':{'phase':'%s'}}";
        cluster.chain.validate(
                cluster.attributes(
                        Operation.UPDATE,
                        "persistentvolumeclaims",
                        "ns",
                        "c",
                        FakeListers.object(claim.formatted(storageClass, "2Gi", phase)),
                        FakeListers.object(claim.formatted(storageClass, "1Gi", phase)),
                        SmallCluster.ADMIN));
    }

    @Test
    void aBoundClaimCanBeExpandedIfItsClassAllowsIt() {
        cluster.listers.add(
                "storage.k8s.io",
                "storageclasses",
                "{'metadata':{'name':'elastic'},'allowVolumeExpansion':true}");
        cluster.listers.add("storage.k8s.io", "storageclasses", "{'metadata':{'name':'fixed'}}");
        resize("elastic", "Bound");
        assertThatThrownBy(() -> resize("elastic", "Pending"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("Only bound persistent volume claims can be expanded");
        assertThatThrownBy(() -> resize("fixed", "Bound"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(
                        "only dynamically provisioned pvc can be resized and the storageclass that"
                                + " provisions the pvc must support resize");
    }

    @Test
    void aDeletedNamespaceIsClosedBeforeTheCacheKnows() {
        cluster.chain.mutate(
                cluster.attributes(
                        Operation.DELETE, "namespaces", "", "ns", null, null, SmallCluster.ADMIN));
        cluster.listers.addLate(
                "", "namespaces", "{'metadata':{'name':'ns'},'status':{'phase':'Terminating'}}");
        assertThatThrownBy(() -> cluster.create("secrets", "ns", "{'metadata':{'name':'s'}}"))
                .hasMessageEndingWith("because it is being terminated");
    }

    @Test
    void aNewLimitRangeAppliesBeforeTheCacheKnows() {
        cluster.listers.addLate(
                "",
                "limitranges",
                "{'metadata':{'name':'l','namespace':'ns'},"
                        + "'spec':{'limits':[{'type':'Pod','max':{'cpu':'1'}}]}}");
        assertThatThrownBy(() -> cluster.create("pods", "ns", SmallCluster.pod("p", "")))
                .hasMessageEndingWith("maximum cpu usage per Pod is 1.  No limit is specified");
    }

    /** A webhook that is called again has the last word in the mutating half. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {} | no service account specified for pod ns/p
                    {'serviceAccountName':'default','runtimeClassName':'vm'} | RuntimeClass's defined Overhead
                    """)
    void theFinalPodIsCheckedAgain(String spec, String refusal) {
        cluster.listers.add(
                "node.k8s.io",
                "runtimeclasses",
                "{'metadata':{'name':'vm'},'overhead':{'podFixed':{'cpu':'1'}}}");
        ObjectNode pod = FakeListers.object("{'metadata':{'name':'p'},'spec':" + spec + "}");
        AdmissionAttributes create =
                cluster.attributes(
                        Operation.CREATE, "pods", "ns", "p", pod, null, SmallCluster.ADMIN);
        assertThatThrownBy(() -> cluster.chain.validate(create)).hasMessageEndingWith(refusal);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    'resources':{'limits':{'cpu':'%d'}} | InPlacePodLevelResourcesVerticalScaling
                    'initContainers':[{'resources':{'limits':{'cpu':'%d'}}}] | InPlacePodVerticalScalingInitContainers
                    """)
    void aResizeNeedsTheFeatureOnTheNode(String spec, String feature) {
        String pod = "{'metadata':{'name':'p'},'spec':{'nodeName':'n'," + spec + "}}";
        Runnable resize = () -> cluster.update("pods/resize", pod.formatted(1), pod.formatted(2));
        assertThatThrownBy(resize::run).hasMessageEndingWith("node \"n\" not found");
        cluster.listers.add("", "nodes", "{'metadata':{'name':'n'}}");
        assertThatThrownBy(resize::run)
                .hasMessageEndingWith(
                        "requires features " + feature + " which are not available on node \"n\"");
        cluster.listers.add(
                "",
                "nodes",
                "{'metadata':{'name':'n'},'status':{'declaredFeatures':['" + feature + "']}}");
        resize.run();
    }

    @Test
    void aResizeNeedsALinuxNode() {
        String pod = "{'metadata':{'name':'p','generation':%d},'spec':{'nodeName':'n'}}";
        Runnable resize = () -> cluster.update("pods/resize", pod.formatted(1), pod.formatted(2));
        assertThatThrownBy(resize::run).hasMessageEndingWith("node \"n\" not found");
        cluster.listers.add(
                "", "nodes", "{'metadata':{'name':'n','labels':{'kubernetes.io/os':'windows'}}}");
        assertThatThrownBy(resize::run).hasMessageContaining("only supported on linux nodes");
    }

    @Test
    void negativeUsageIsRefused() {
        cluster.listers.add(
                "",
                "resourcequotas",
                "{'metadata':{'name':'q','namespace':'ns'},"
                        + "'status':{'hard':{'cpu':'1'},'used':{'cpu':'1'}}}");
        String pod = SmallCluster.pod("p", ",'resources':{'requests':{'cpu':'-1'}}");
        assertThatThrownBy(() -> cluster.create("pods", "ns", pod))
                .hasMessageEndingWith("quota usage is negative for resource(s): cpu,requests.cpu");
    }
}
