package io.jarnetes.cluster.components;

import io.jarnetes.apiserver.server.options.AddonNames;
import io.jarnetes.cluster.directory.WorkerFiles;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.spec.WorkerOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What real workers add to the {@link CommandLines}. */
public record WorkerLines(WorkerOptions workers, WorkerFiles files, Path pki) {

    public static final String SUPPORT = "worker-support";

    /** The last object that worker-support creates in a new cluster. */
    public static final String LAST_OBJECT =
            "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/storage-provisioner";

    List<String> apiserver() {
        return List.of(
                "--advertise-address=" + workers.address(),
                "--authentication-config=" + files.authenticationConfig(),
                "--enable-bootstrap-token-auth",
                "--kubelet-certificate-authority=" + pki.resolve("ca.crt"),
                "--kubelet-client-certificate=" + pki.resolve("apiserver-kubelet-client.crt"),
                "--kubelet-client-key=" + pki.resolve("apiserver-kubelet-client.key"),
                "--kubelet-preferred-address-types=InternalIP",
                "--proxy-client-cert-file=" + pki.resolve("front-proxy-client.crt"),
                "--proxy-client-key-file=" + pki.resolve("front-proxy-client.key"),
                "--requestheader-client-ca-file=" + pki.resolve("front-proxy-ca.crt"),
                "--requestheader-allowed-names=front-proxy-client",
                "--requestheader-username-headers=X-Remote-User",
                "--requestheader-group-headers=X-Remote-Group",
                "--requestheader-extra-headers-prefix=X-Remote-Extra-");
    }

    /** The API server warns of objects that need one of these. */
    List<String> missingAddons() {
        List<String> missing = new ArrayList<>(AddonNames.ALL);
        missing.removeAll(workers.addons());
        if (workers.enabled() && !workers.addons().contains(WorkerOptions.NO_ADDON)) {
            missing.remove(AddonNames.POLICY);
        }
        return missing.isEmpty() ? List.of(AddonNames.NONE) : missing;
    }

    /** The controller manager's arguments, with those for workers if there are any. */
    List<String> controllerManager(List<String> usual) {
        List<String> args = new ArrayList<>(usual);
        if (workers.enabled()) {
            args.add("--allocate-node-cidrs=true");
            args.add("--controllers=*,bootstrapsigner,tokencleaner");
        }
        return args;
    }

    CommandLines.Line support() {
        List<String> known = workers.all().stream().map(Worker::text).toList();
        return new CommandLines.Line(
                SUPPORT,
                SUPPORT,
                List.of(
                        "--kubeconfig=" + pki.resolve("admin.kubeconfig"),
                        "--join-dir=" + files.join(),
                        "--workers=" + String.join(",", known),
                        "--addons=" + String.join(",", workers.addons())));
    }
}
