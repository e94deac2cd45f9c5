package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.HelmHook;
import io.jarnetes.kubemodel.simulated.RunTime;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tells simulated nodes whether a new Pod runs as a Helm test, where the Pod alone doesn't show it.
 * A node may read neither the Pod's Job nor Helm's releases.
 */
public record HelmTests(Listers listers) implements AdmissionPlugin {

    @Override
    public String name() {
        return "HelmTests";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE;
    }

    @Override
    public void mutate(AdmissionAttributes write) {
        write.pod().ifPresent(tree -> mark(tree, write.namespace()));
    }

    private void mark(ObjectNode tree, String namespace) {
        Pod pod = new Pod(KubeObject.of(tree));
        HelmHook own = HelmHook.of(pod);
        HelmHook hook = job(pod, namespace).map(HelmHook::of).filter(HelmHook::hasTest).orElse(own);
        if (hook.hasTest() && !own.hasOnlyTests()) {
            Trees.child(Trees.child(tree, "metadata"), "annotations")
                    .put(HelmHook.IS_TEST, String.valueOf(runsAsTest(hook, namespace)));
        }
    }

    private Optional<KubeObject> job(Pod pod, String namespace) {
        OwnerReference job = RunTime.jobOf(pod);
        return job == null
                ? Optional.empty()
                : listers.find("batch", "jobs", namespace, job.name()).map(KubeObject::of);
    }

    /** A hook such as {@code post-install,test} is no test while Helm changes a release. */
    boolean runsAsTest(HelmHook hook, String namespace) {
        return hook.hasOnlyTests() || hook.hasTest() && !isReleaseChanging(namespace);
    }

    private boolean isReleaseChanging(String namespace) {
        listers.catchUp("", "secrets", namespace);
        return listers.list("", "secrets", namespace).stream()
                .map(KubeObject::of)
                .filter(secret -> secret.label("owner").equals("helm"))
                .anyMatch(release -> release.label("status").matches("pending-.*|uninstalling"));
    }
}
