package io.jarnetes.apiserver.server.authorization;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.bootstrap.BootstrapPolicy;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.storage.StoredObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class NodeAuthorizerTest {

    private static final UserInfo NODE =
            new UserInfo("system:node:n1", List.of(UserInfo.GROUP_NODES));

    private final FakeListers listers = new FakeListers();
    private final PodIndex pods = new PodIndex();
    private final NodeAuthorizer authorizer =
            new NodeAuthorizer(pods, listers, BootstrapPolicy.nodeRules());

    @BeforeEach
    void pod() {
        pods.put(
                "ns/p",
                FakeListers.object(
                        "{'metadata':{'name':'p','namespace':'ns'},'spec':{'nodeName':'n1',"
                                + "'serviceAccountName':'robot','volumes':[{'name':'s',"
                                + "'secret':{'secretName':'key'}},{'name':'v',"
                                + "'persistentVolumeClaim':{'claimName':'data'}},{'name':'t',"
                                + "'projected':{'sources':[{'configMap':{'name':'ca'}}]}}],"
                                + "'containers':[{'name':'c','env':[{'name':'E','valueFrom':"
                                + "{'secretKeyRef':{'name':'env'}}}]}]}}"));
        listers.add(
                "",
                "persistentvolumes",
                "{'metadata':{'name':'pv'},'spec':{'claimRef':{'namespace':'ns','name':'data'},"
                        + "'csi':{'driver':'d','nodePublishSecretRef':{'name':'csi',"
                        + "'namespace':'drivers'}}}}");
    }

    private Decision ask(String verb, String resource, String namespace, String name) {
        String[] parts = resource.split("/");
        return authorizer.authorize(
                Attributes.resource(
                        NODE,
                        verb,
                        "",
                        "v1",
                        parts[0],
                        parts.length > 1 ? parts[1] : "",
                        namespace,
                        name));
    }

    @Test
    void aNodeCanReadObjectsThatItsPodsUse() {
        for (String name : List.of("key", "env")) {
            assertThat(ask("get", "secrets", "ns", name).allowed()).as(name).isTrue();
        }
        assertThat(ask("get", "secrets", "drivers", "csi").allowed()).isTrue();
        assertThat(ask("watch", "configmaps", "ns", "ca").allowed()).isTrue();
        assertThat(ask("get", "persistentvolumeclaims", "ns", "data").allowed()).isTrue();
        assertThat(ask("get", "persistentvolumes", "", "pv").allowed()).isTrue();
        assertThat(ask("create", "serviceaccounts/token", "ns", "robot").allowed()).isTrue();
        assertThat(ask("get", "pods", "ns", "p").allowed()).isTrue();
    }

    @Test
    void aStoredPodGivesRightsOnceItIsBound() {
        store("'imagePullSecrets':[{'name':'pull'}]");
        assertThat(ask("get", "secrets", "ns", "pull").allowed()).isFalse();
        store("'imagePullSecrets':[{'name':'pull'}],'nodeName':'n1'");
        assertThat(ask("get", "secrets", "ns", "pull").allowed()).isTrue();
    }

    private void store(String spec) {
        String json = "{'metadata':{'name':'q','namespace':'ns'},'spec':{" + spec + "}}";
        byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        ObjectNode pod = pods.read(new StoredObject("/registry/pods/ns/q", 1, bytes));
        pods.put(Informer.key(pod), pod);
    }

    @Test
    void aNodeCannotReadOtherObjects() {
        assertThat(ask("get", "secrets", "ns", "other").reason())
                .isEqualTo("no relationship found between node 'n1' and this object");
        assertThat(ask("get", "secrets", "ns2", "key").allowed()).isFalse();
        assertThat(ask("list", "secrets", "ns", "").reason()).isEqualTo("No Object name found");
        assertThat(ask("create", "serviceaccounts/token", "ns", "default").allowed()).isFalse();
        assertThat(ask("list", "nodes", "", "").reason())
                .isEqualTo("node 'n1' cannot read all nodes, only its own Node object");
        assertThat(ask("list", "pods", "", "").reason())
                .isEqualTo("can only list/watch pods with spec.nodeName field selector");
        assertThat(ask("delete", "nodes", "", "n1").allowed()).isFalse();
    }

    @Test
    void aDeletedPodGrantsNoRights() {
        pods.remove("ns/p");
        assertThat(ask("get", "secrets", "ns", "key").allowed()).isFalse();
    }

    @Test
    void ignoresOtherUsers() {
        Attributes asked =
                Attributes.resource(
                        new UserInfo("bob", List.of()),
                        "get",
                        "",
                        "v1",
                        "secrets",
                        "",
                        "ns",
                        "key");
        assertThat(authorizer.authorize(asked)).isEqualTo(Decision.noOpinion(""));
    }

    @Test
    void aMirrorPodGrantsNothingEvenIfItsAnnotationIsEmpty() {
        pods.put(
                "ns/p",
                FakeListers.object(
                        "{'metadata':{'name':'p','namespace':'ns','annotations':{'kubernetes.io/config.mirror':''}},'spec':{'nodeName':'n1','imagePullSecrets':[{'name':'key'}]}}"));
        assertThat(ask("get", "secrets", "ns", "key").allowed()).isFalse();
    }

    private void moreObjects() {
        pods.put(
                "ns/q",
                FakeListers.object(
                        """
                        {'metadata':{'name':'q','namespace':'ns'},
                         'spec':{'nodeName':'n1','resourceClaims':[
                           {'name':'a','resourceClaimName':'named'},{'name':'b','resourceClaimTemplateName':'t'}]},
                         'status':{'extendedResourceClaimStatus':{'resourceClaimName':'extended'},
                           'resourceClaimStatuses':[
                             {'name':'a','resourceClaimName':'foreign'},{'name':'b','resourceClaimName':'made'}]}}
                        """));
        String volume =
                "{'metadata':{'name':'%s'},'spec':{'claimRef':{'namespace':'ns','name':'data'},%s}}";
        listers.add(
                "",
                "persistentvolumes",
                volume.formatted("a", "'azureFile':{'secretName':'azure'}"));
        listers.add(
                "",
                "persistentvolumes",
                volume.formatted(
                        "b",
                        "'csi':{'controllerPublishSecretRef':{'namespace':'ns','name':'controller'}}"));
        for (String node : List.of("n1", "n2")) {
            String object = "{'metadata':{'name':'@'},'spec':{'nodeName':'@'}}".replace("@", node);
            listers.add("storage.k8s.io", "volumeattachments", object);
            listers.add("resource.k8s.io", "resourceslices", object);
        }
    }

    /**
     * Of the two words around a bar, the first is allowed and the second is not. A dash is empty.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "get|update - secrets - ns key -",
                "get - secrets -|x ns key -",
                "get - secrets - ns|- key -",
                "get - secrets - ns azure|controller -",
                "get - configmaps - ns ca|other -",
                "get|list - persistentvolumeclaims - ns data -",
                "patch - persistentvolumeclaims status ns data|other -",
                "patch - persistentvolumeclaims status|- ns data -",
                "get - persistentvolumes - - pv|other -",
                "get resource.k8s.io resourceclaims - ns named|foreign -",
                "get resource.k8s.io resourceclaims - ns made|t -",
                "get|update resource.k8s.io resourceclaims - ns extended -",
                "get storage.k8s.io volumeattachments - - n1|n2 -",
                "get - serviceaccounts - ns robot|other -",
                "create - serviceaccounts token|- ns robot -",
                "update coordination.k8s.io leases - kube-node-lease n1|n2 -",
                "update coordination.k8s.io leases - kube-node-lease|kube-system n1 -",
                "get|watch coordination.k8s.io leases - kube-node-lease n1 -",
                "delete storage.k8s.io csinodes - - n1|n2 -",
                "get storage.k8s.io csinodes -|status - n1 -",
                "delete resource.k8s.io resourceslices - - n1|n2 -",
                "deletecollection resource.k8s.io resourceslices - - - spec.nodeName=n1|-",
                "get - nodes - - n1|n2 -",
                "get - nodes -|proxy - n1 -",
                "get - pods - ns p|other -",
                "create - pods eviction|exec ns p -",
                "patch - pods status|- ns p -",
                "list - pods - - - spec.nodeName==n1|spec.nodeName!=n1",
                "list - pods - - - a!=b,spec.nodeName=n1|a!=b\\,spec.nodeName=n1",
                "list|create - services - ns - -"
            })
    void eachRightHasItsLimit(String question) {
        moreObjects();
        assertThat(allows(question.replaceFirst("\\|\\S+", ""))).isTrue();
        assertThat(allows(question.replaceFirst("\\S+\\|", ""))).isFalse();
    }

    private boolean allows(String question) {
        String[] w =
                Stream.of(question.split(" "))
                        .map(word -> word.equals("-") ? "" : word)
                        .toArray(String[]::new);
        return authorizer
                .authorize(
                        new Attributes(
                                NODE, w[0], w[4], w[1], "v1", w[2], w[3], w[5], true, "", w[6], ""))
                .allowed();
    }
}
