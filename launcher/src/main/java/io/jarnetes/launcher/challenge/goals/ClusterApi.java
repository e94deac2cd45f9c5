package io.jarnetes.launcher.challenge.goals;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.keys.ClusterPki;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.time.Duration;
import tools.jackson.databind.node.ObjectNode;

/**
 * The API server of a data directory, as its administrator. It reads the certificate from {@code
 * pki}, because the student may have switched the kubeconfig to another user or cluster.
 */
public final class ClusterApi implements AutoCloseable {

    static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    /** A kind is neither built in, nor declared by a CRD. */
    public static final class UnknownKind extends RuntimeException {

        private static final long serialVersionUID = 1L;

        UnknownKind(String name) {
            super("the cluster has no resource type \"" + name + "\"");
        }
    }

    final ApiProbe probe;

    private ClusterApi(ApiProbe probe) {
        this.probe = probe;
    }

    /**
     * @param limit for each request
     * @throws UserException if the certificates can't be used
     */
    public static ClusterApi open(Path dir, Duration limit) {
        ClusterPki pki = ClusterPki.ofLastStart(dir);
        try {
            return new ClusterApi(
                    ApiProbe.administrator(pki.lines().apiserverUrl(), pki.directory(), limit));
        } catch (TlsException | IllegalStateException e) {
            throw new UserException("the administrator can't connect: " + Sentence.of(e), e);
        }
    }

    public ApiClient client() {
        return probe.client();
    }

    /**
     * @param name as for kubectl
     * @throws UnknownKind if there is no such resource
     */
    public Resource resource(String name) {
        return Kinds.find(name, () -> Trees.objects(client().get(DEFINITIONS), "items"))
                .orElseThrow(() -> new UnknownKind(name));
    }

    public Resource resource(ObjectNode manifest) {
        return resource(Kinds.nameOf(manifest));
    }

    public String path(ObjectRef object) {
        return object.path(resource(object.kind()));
    }

    /** Identifies the cluster, also after a restore. The read needs etcd's quorum. */
    String uid() {
        return Trees.uid(client().get(Resource.NAMESPACES.path("", "kube-system")));
    }

    @Override
    public void close() {
        probe.close();
    }
}
