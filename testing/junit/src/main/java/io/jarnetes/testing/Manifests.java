package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the objects of YAML or JSON files, and of folders with such files. */
final class Manifests {

    /** Operators bring objects for these add-ons, which have no work to do in a test. */
    private static final Set<String> ADD_ONS = Set.of("cert-manager.io", "monitoring.coreos.com");

    /** Admission looks these kinds up when others are created. */
    private static final String PREREQUISITES =
            "ServiceAccount|Secret|ConfigMap|LimitRange|.*\\.k8s\\.io/(.*Class|.*Role|.*RoleBinding)";

    /** The order of creation. Within a stage, objects keep the order of their files. */
    enum Stage {
        DEFINITIONS,
        PREREQUISITES,
        OBJECTS,
        ADMISSION
    }

    /** An object and its origin. */
    record Manifest(String location, ManifestFiles.Source file, Tree object) {

        Stage stage() {
            String kind = object.groupKind();
            if (kind.equals("Namespace") || object.group().equals("apiextensions.k8s.io")) {
                return Stage.DEFINITIONS;
            }
            // A webhook behind a Service would refuse everything until its Pods are ready.
            if (object.group().equals("admissionregistration.k8s.io")
                    && (file.inFolder()
                            || object.list("webhooks").stream()
                                    .anyMatch(hook -> hook.has("clientConfig", "service")))) {
                return Stage.ADMISSION;
            }
            return file.inFolder() && kind.matches(PREREQUISITES)
                    ? Stage.PREREQUISITES
                    : Stage.OBJECTS;
        }
    }

    private Manifests() {}

    /**
     * Creates all objects, and waits until the CustomResourceDefinitions are established.
     *
     * @param locations class path resources, or paths relative to the working directory
     * @param settle waits until the controllers are idle
     */
    static void load(
            KubernetesClient client, List<String> locations, Runnable settle, Duration limit) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        boolean settled = false;
        for (Manifest manifest : read(client.getKubernetesSerialization(), locations, loader)) {
            // A Pod needs its namespace's ServiceAccount, and a webhook may match its own Pods.
            boolean waits =
                    manifest.stage() == Stage.ADMISSION
                            || manifest.object().groupKind().equals("Pod");
            if (waits && !settled) {
                settle.run();
            }
            settled = waits;
            try {
                create(client, manifest, limit);
            } catch (RuntimeException | AssertionError e) {
                String why =
                        e instanceof KubernetesClientException refused
                                        && refused.getStatus() != null
                                ? refused.getStatus().getMessage()
                                : e.getMessage();
                throw new JarnetesException(
                        "%s can't be loaded: %s: %s"
                                .formatted(manifest.file().name(), manifest.object().title(), why),
                        e);
            }
        }
    }

    /** The objects in the order of their creation. */
    static List<Manifest> read(
            KubernetesSerialization json, List<String> locations, @Nullable ClassLoader loader) {
        List<Manifest> all = new ArrayList<>();
        Map<String, Manifest> named = new HashMap<>();
        for (String location : locations) {
            boolean found = false;
            for (ManifestFiles.Source file : ManifestFiles.find(location, loader)) {
                List<Tree> objects = new ManifestParser(json, file).objects();
                found |= !objects.isEmpty() || !file.inFolder();
                if (objects.isEmpty() && !file.text().isBlank()) {
                    ServerNotes.warn(file.name() + " is left out: it has no Kubernetes objects");
                }
                for (Tree object : objects) {
                    Manifest manifest = new Manifest(location, file, object);
                    if (isNew(manifest, named)) {
                        all.add(manifest);
                    }
                }
            }
            if (!found) {
                throw ManifestFiles.error(
                        location,
                        "the folder has no .yaml, .yml or .json file with Kubernetes objects");
            }
        }
        all.sort(Comparator.comparing(Manifest::stage));
        return all;
    }

    /**
     * Generators write the same objects as YAML and as JSON, and a test's resource may override one
     * that comes later on the class path. Any other repetition is a mistake.
     */
    private static boolean isNew(Manifest manifest, Map<String, Manifest> named) {
        Tree object = manifest.object();
        if (!object.has("metadata", "name")) {
            return true;
        }
        Manifest first = named.putIfAbsent(object.group() + " " + object.title(), manifest);
        if (first == null) {
            return true;
        }
        boolean overridden =
                first.location().equals(manifest.location())
                        && first.file().relative().equals(manifest.file().relative())
                        && !first.file().equals(manifest.file());
        if (overridden || first.object().equals(object)) {
            return false;
        }
        throw ManifestFiles.error(
                manifest.file().name(),
                "%s differs from the one in %s. If it is a patch, load the output of kustomize"
                        .formatted(object.title(), first.file().name()));
    }

    private static void create(KubernetesClient client, Manifest manifest, Duration limit) {
        Tree object = manifest.object();
        if (ADD_ONS.contains(object.group()) && client.raw("/apis/" + object.group()) == null) {
            ServerNotes.warn(
                    "%s in %s is left out: the CRDs of %s aren't loaded"
                            .formatted(object.title(), manifest.file().name(), object.group()));
            return;
        }
        KubernetesSerialization json = client.getKubernetesSerialization();
        HasMetadata item = (HasMetadata) json.convertValue(object.map(), KubernetesResource.class);
        try {
            client.resource(item).create();
        } catch (KubernetesClientException e) {
            // The cluster makes some of these itself, such as those named default.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT
                    || !object.groupKind().matches("Namespace|ServiceAccount")) {
                throw e;
            }
            client.resource(item).patch(PatchContext.of(PatchType.JSON_MERGE), json.asJson(item));
        }
        if (object.group().equals("apiextensions.k8s.io")) {
            Waiting.awaitReady(client, item, limit);
        }
    }
}
