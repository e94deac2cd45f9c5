package io.jarnetes.backup.writes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class AuthorsTest {
    private static ObjectNode pod(String metadata, String rest) {
        String json =
                "{'kind':'Pod','metadata':{%s'managedFields':[{'manager':'kubectl-run','fieldsV1':{'f:spec':{'f:image':{}}}}]},%s}";
        return (ObjectNode)
                JsonMapper.shared().readTree(json.formatted(metadata, rest).replace('\'', '"'));
    }

    @Test
    void whatTheObjectDoesNotSayIsMarkedAsInferred() {
        ObjectNode created = pod("", "'spec':{}");
        String bound = "'spec':{'nodeName':'n'}";
        assertThat(Authors.ofPut(null, created, List.of()))
                .isEqualTo(new Author("client", "kubectl-run", "", "object", false));
        assertThat(Authors.ofPut(created, pod("", bound), List.of("spec.nodeName")))
                .isEqualTo(new Author("scheduler", "", "", "rule", true));
        assertThat(Authors.ofPut(created, pod("", "'spec':{'image':'b'}"), List.of("spec.image")))
                .isEqualTo(Author.inferred("client", "kubectl-run"));
        assertThat(Authors.ofPut(created, pod("", "'spec':{'x':1}"), List.of("spec.x")))
                .isEqualTo(Author.UNKNOWN);
        assertThat(Authors.ofDeletion(created, false)).isEqualTo(Author.inferred("client", ""));
        assertThat(Authors.ofDeletion(pod("'ownerReferences':[{}],", bound), false))
                .isEqualTo(Author.inferred("controllers", ""));
        assertThat(Authors.ofDeletion(pod("'deletionTimestamp':'t',", bound), false))
                .isEqualTo(Author.inferred("nodes", ""));
    }

    @Test
    void anObservedRequestReplacesAGuess() {
        Write guessed =
                new Write(
                        7,
                        "k",
                        "deleted",
                        null,
                        null,
                        null,
                        null,
                        null,
                        Author.inferred("controllers", ""),
                        Requests.Command.UNKNOWN,
                        List.of(),
                        null,
                        false,
                        null);
        assertThat(guessed.confirmedBy(Requests.NONE)).isEqualTo(guessed);
        assertThat(guessed.confirmedBy(_ -> request("admin", "kubectl/v1.34")).author())
                .isEqualTo(new Author("client", "kubectl", "kubectl", "request", false));
        assertThat(Author.of(request("system:node:n1", "kubelet/v1")))
                .isEqualTo(new Author("nodes", "n1", "n1", "request", false));
        assertThat(
                        Author.of(
                                request(
                                        "system:serviceaccount:kube-system:generic-garbage-collector",
                                        "")))
                .isEqualTo(
                        new Author(
                                "controllers",
                                "generic-garbage-collector",
                                "generic-garbage-collector",
                                "request",
                                false));
        // `registry history` has only the object, so its name stays.
        assertThat(
                        Author.named("client", "kubectl-run")
                                .confirmedBy(request("admin", "kubectl/v1")))
                .isEqualTo(new Author("client", "kubectl-run", "kubectl", "request", false));
    }

    /** They use the administrator's kubeconfig, and Ripple would offer their writes as commands. */
    @Test
    void theHelpersOfUpAreNoClients() {
        for (String agent : List.of("storage-provisioner/v1.36.2 (jarnetes)", "worker-support")) {
            assertThat(Author.of(request("admin", agent)).lane())
                    .as(agent)
                    .isEqualTo("controllers");
        }
    }

    private static Requests.Request request(String user, String userAgent) {
        return new Requests.Request(user, userAgent, Requests.Command.UNKNOWN);
    }
}
