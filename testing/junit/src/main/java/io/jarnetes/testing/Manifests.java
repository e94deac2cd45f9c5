package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates the objects of YAML or JSON files, and of folders with such files. */
final class Manifests {

    /** Operators bring objects for these add-ons, which have no work to do in a test. */
    private static final Set<String> ADD_ONS = Set.of("cert-manager.io", "monitoring.coreos.com");

    /** An object and its origin. */
    record Manifest(ManifestFiles.Source file, Tree object) {
        boolean isAdmission() {
            return object.group().equals("admissionregistration.k8s.io");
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
        String previous = "";
        List<Manifest> all = read(client.getKubernetesSerialization(), locations, loader);
        for (Manifest manifest : all) {
            // A Pod needs its namespace's ServiceAccount, and a webhook may match its own Pods.
            String kind = manifest.isAdmission() ? "admission" : manifest.object().groupKind();
            if (!kind.equals(previous) && kind.matches("admission|Pod")) {
                settle.run();
            }
            previous = kind;
            try {
                create(
                        ManifestOrder.lacksConversion(manifest.object(), all)
                                ? ClusterObjects.withoutRetries(client, (int) limit.toMillis())
                                : client,
                        manifest,
                        limit);
            } catch (RuntimeException | AssertionError e) {
                String why = explain(client, manifest.object(), e);
                throw new JarnetesException(
                        "%s can't be loaded: %s: %s"
                                .formatted(manifest.file().name(), manifest.object().title(), why),
                        e);
            }
        }
    }

    private static String explain(KubernetesClient client, Tree object, Throwable failure) {
        if (!(failure instanceof KubernetesClientException e)) {
            return String.valueOf(failure.getMessage());
        }
        // Fabric8 itself refuses a kind that discovery lacks, with neither a status nor a cause.
        boolean unknown =
                e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                        || (e.getStatus() == null && e.getCause() == null);
        if (unknown && ClusterObjects.plural(client, object).isEmpty()) {
            return "the cluster doesn't serve this kind in %s. Load its CRD, or check the apiVersion and the emulated version"
                    .formatted(object.text("apiVersion"));
        }
        String why = message(e);
        return why.contains("conversion webhook")
                ? why + ". Create this object in the test, after redirectWebhooks"
                : why;
    }

    private static String message(KubernetesClientException e) {
        return String.valueOf(e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage());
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
                for (Tree object : objects) {
                    Manifest manifest = new Manifest(file, object);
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
        return ManifestOrder.of(all);
    }

    /** Generators write the same objects as YAML and as JSON. Any other repetition is a mistake. */
    private static boolean isNew(Manifest manifest, Map<String, Manifest> named) {
        Tree object = manifest.object();
        if (!object.has("metadata", "name")) {
            return true;
        }
        Manifest first = named.putIfAbsent(object.group() + " " + object.title(), manifest);
        if (first == null) {
            return true;
        }
        if (first.object().equals(object)) {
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
            Warnings.print(
                    "%s in %s is left out: the CRDs of %s aren't loaded"
                            .formatted(object.title(), manifest.file().name(), object.group()));
            return;
        }
        KubernetesSerialization json = client.getKubernetesSerialization();
        HasMetadata item = (HasMetadata) json.convertValue(object.map(), KubernetesResource.class);
        try {
            createAndWarn(client, manifest, item);
        } catch (KubernetesClientException e) {
            // The cluster makes some of these itself, such as those named default.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT
                    || !object.groupKind().matches("Namespace|ServiceAccount")) {
                throw e;
            }
            client.resource(item).patch(PatchContext.of(PatchType.JSON_MERGE), json.asJson(item));
        }
        if (object.group().equals("apiextensions.k8s.io")) {
            Waiting.awaitReady(client, Controllers.ALL, item, limit);
        }
    }

    /** Fabric8 hides the server's warnings, so a strict attempt finds the unknown fields. */
    private static void createAndWarn(
            KubernetesClient client, Manifest manifest, HasMetadata item) {
        try {
            client.resource(item).fieldValidation(FieldValidateable.Validation.STRICT).create();
        } catch (KubernetesClientException e) {
            String[] parts = message(e).split("strict decoding error: ", 2);
            if (parts.length < 2) {
                throw e;
            }
            Warnings.print(
                    "%s in %s has fields that are dropped, and that kubectl would refuse: %s"
                            .formatted(
                                    manifest.object().title(), manifest.file().name(), parts[1]));
            client.resource(item).create();
        }
    }
}
