package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the objects of YAML or JSON files, and of folders with such files. */
final class Manifests {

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
            JarnetesCluster cluster, List<String> locations, Runnable settle, Duration limit) {
        List<Manifest> all =
                read(cluster, locations, Thread.currentThread().getContextClassLoader());
        // Fabric8 would repeat a request for a long time if its webhook fails.
        KubernetesClient client =
                ManifestOrder.hasUnreachableWebhook(all)
                        ? ClusterObjects.withoutRetries(cluster.admin(), (int) limit.toMillis())
                        : cluster.admin();
        String previous = "";
        for (Manifest manifest : all) {
            // A Pod needs its namespace's ServiceAccount, a webhook may match its own Pods, and the
            // API server must know a webhook or policy before the next object.
            String kind = manifest.isAdmission() ? "admission" : manifest.object().groupKind();
            if (!kind.equals(previous)
                    && (kind.matches("admission|Pod") || previous.equals("admission"))) {
                settle.run();
            }
            previous = kind;
            try {
                create(client, manifest.object(), limit);
            } catch (RuntimeException | AssertionError e) {
                String why = explain(e);
                throw new JarnetesException(
                        "%s can't be loaded: %s: %s"
                                .formatted(manifest.file().name(), manifest.object().title(), why),
                        e);
            }
        }
    }

    private static String explain(Throwable failure) {
        String why =
                String.valueOf(
                        failure instanceof KubernetesClientException e && e.getStatus() != null
                                ? e.getStatus().getMessage()
                                : failure.getMessage());
        // The server's message may end with a command to copy, so ours gets a line of its own.
        return why.contains("conversion webhook") || why.contains("failed calling webhook")
                ? why
                        + "\nTo call your own server, create this object in the test, after redirectWebhooks"
                : why;
    }

    /** The objects in the order of their creation. */
    static List<Manifest> read(
            JarnetesCluster cluster, List<String> locations, @Nullable ClassLoader loader) {
        List<Manifest> all = new ArrayList<>();
        Map<String, Manifest> named = new HashMap<>();
        for (String location : locations) {
            List<Manifest> found = new ArrayList<>();
            List<ManifestFiles.Source> files = ManifestFiles.find(location, loader);
            for (ManifestFiles.Source file : files) {
                new ManifestParser(cluster, file)
                        .objects()
                        .forEach(object -> found.add(new Manifest(file, object)));
            }
            if (found.isEmpty() && files.stream().allMatch(ManifestFiles.Source::inFolder)) {
                throw ManifestFiles.error(
                        location,
                        "the folder has no .yaml, .yml or .json file with Kubernetes objects");
            }
            found.removeIf(manifest -> !isNew(manifest, named));
            // The names of a folder's files say nothing about which objects a webhook should check.
            found.sort(Comparator.comparing(each -> each.file().inFolder() && each.isAdmission()));
            all.addAll(found);
        }
        if (all.isEmpty() && !locations.isEmpty()) {
            throw ManifestFiles.error(String.join(", ", locations), "there are no objects");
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

    /**
     * Sends the object as it was written. Fabric8's classes would repair what kubectl refuses, such
     * as a number where a string belongs.
     */
    private static void create(KubernetesClient client, Tree object, Duration limit) {
        Tree resource =
                ClusterObjects.resource(client, object)
                        .orElseThrow(() ->
                                new JarnetesException(
                                        "the cluster doesn't serve this kind in %s. Load its CRD, or check the apiVersion and the emulated version"
                                                .formatted(object.text("apiVersion"))));
        String namespace = object.namespace().isEmpty() ? "default" : object.namespace();
        String path =
                object.apiPath()
                        + (resource.text("namespaced").equals("true")
                                ? "/namespaces/"
                                        + URLEncoder.encode(namespace, StandardCharsets.UTF_8)
                                : "")
                        + "/"
                        + resource.text("name");
        KubernetesSerialization json = client.getKubernetesSerialization();
        Map<Object, Object> fields = withoutRevision(object);
        try {
            client.raw(
                    path + "?fieldValidation=Strict",
                    "POST",
                    json.asJson(withoutNulls(new Tree(fields))));
        } catch (KubernetesClientException e) {
            // The cluster makes some objects itself, such as those named default.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
            client.resource(json.convertValue(object.map(), GenericKubernetesResource.class))
                    .patch(PatchContext.of(PatchType.JSON_MERGE), json.asJson(fields));
        }
        if (object.group().equals("apiextensions.k8s.io")) {
            Waiting.awaitReady(
                    client,
                    Controllers.ALL,
                    json.convertValue(object.map(), GenericKubernetesResource.class),
                    limit);
        }
    }

    /** {@code kubectl apply} leaves these fields out of a new object, even if they are unknown. */
    private static @Nullable Object withoutNulls(Tree tree) {
        if (tree.value() instanceof List) {
            List<@Nullable Object> items = new ArrayList<>();
            tree.list().forEach(item -> items.add(withoutNulls(item)));
            return items;
        }
        if (!(tree.value() instanceof Map)) {
            return tree.value();
        }
        Map<Object, @Nullable Object> fields = new LinkedHashMap<>();
        tree.map().forEach((key, value) -> fields.put(key, withoutNulls(new Tree(value))));
        fields.values().removeIf(Objects::isNull);
        return fields;
    }

    /** An object that was exported from another cluster has one, and kubectl drops it too. */
    private static Map<Object, Object> withoutRevision(Tree object) {
        Map<Object, Object> metadata = new LinkedHashMap<>(object.map("metadata"));
        metadata.remove("resourceVersion");
        Map<Object, Object> fields = new LinkedHashMap<>(object.map());
        fields.put("metadata", metadata);
        return fields;
    }
}
