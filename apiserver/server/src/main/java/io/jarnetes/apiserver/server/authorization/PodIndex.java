package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Which pods run on which node, and what they refer to: the part of upstream's node authorizer
 * graph that comes from pods. Filled by an informer; read by any thread.
 */
@Singleton
public final class PodIndex implements Informer.StreamingSink {

    private static final Set<String> SOURCES = Set.of("env", "envFrom");

    private final Map<String, Refs> pods = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> byNode = new ConcurrentHashMap<>();

    @Inject
    public PodIndex() {}

    /**
     * What one pod refers to, all in its own namespace.
     *
     * @param node empty while the pod isn't bound
     * @param mirror whether a kubelet made it from a file; such a pod gives its node no rights
     */
    record Refs(
            String namespace,
            String name,
            String node,
            boolean mirror,
            String serviceAccount,
            Set<String> secrets,
            Set<String> configMaps,
            Set<String> claims,
            Set<String> resourceClaims) {}

    /** An unbound pod gives no node any rights, so only its metadata is read. */
    @Override
    public ObjectNode read(StoredObject pod) {
        return !FieldLabels.text(pod, "spec.nodeName").isEmpty()
                ? pod.treeWithoutManagedFields()
                : Json.of("metadata", pod.metadata());
    }

    @Override
    public void retain(Set<String> keys) {
        pods.keySet().stream().filter(key -> !keys.contains(key)).forEach(this::remove);
    }

    @Override
    public void put(String key, ObjectNode object) {
        Refs refs = refs(object);
        Refs before = pods.put(key, refs);
        if (before != null && !before.node.equals(refs.node)) {
            forget(key, before.node);
        }
        if (!refs.node.isEmpty()) {
            byNode.computeIfAbsent(refs.node, node -> ConcurrentHashMap.newKeySet()).add(key);
        }
    }

    @Override
    public void remove(String key) {
        Refs before = pods.remove(key);
        if (before != null) {
            forget(key, before.node);
        }
    }

    private void forget(String key, String node) {
        Set<String> keys = byNode.get(node);
        if (keys != null && keys.remove(key) && keys.isEmpty()) {
            byNode.remove(node);
        }
    }

    /** Whether the pod is bound to the node. */
    boolean runs(String node, String namespace, String name) {
        Refs refs = pods.get(namespace + "/" + name);
        return refs != null && refs.node.equals(node);
    }

    /** Whether any pod of this namespace on the node matches. */
    boolean any(String node, String namespace, Predicate<Refs> fits) {
        for (String key : byNode.getOrDefault(node, Set.of())) {
            Refs refs = pods.get(key);
            if (refs != null
                    && refs.node.equals(node)
                    && !refs.mirror
                    && refs.namespace.equals(namespace)
                    && fits.test(refs)) {
                return true;
            }
        }
        return false;
    }

    private static Refs refs(ObjectNode pod) {
        JsonNode spec = pod.path("spec");
        Set<String> secrets = new HashSet<>();
        Set<String> configMaps = new HashSet<>();
        Set<String> claims = new HashSet<>();

        for (JsonNode secret : Trees.items(spec, "imagePullSecrets")) {
            secrets.add(Trees.text(secret, "name"));
        }
        for (String list : Set.of("containers", "initContainers", "ephemeralContainers")) {
            Trees.items(spec, list).forEach(c -> container(c, secrets, configMaps));
        }
        for (JsonNode volume : Trees.items(spec, "volumes")) {
            volume(volume, Trees.name(pod), secrets, configMaps, claims);
        }
        boolean mirror = Pod.isMirror(pod);
        return new Refs(
                Trees.namespace(pod),
                Trees.name(pod),
                Trees.text(spec, "nodeName"),
                mirror,
                Trees.text(spec, "serviceAccountName"),
                Set.copyOf(secrets),
                Set.copyOf(configMaps),
                Set.copyOf(claims),
                resourceClaims(pod));
    }

    /** A claim in the status counts only if the spec has a template for it. */
    private static Set<String> resourceClaims(ObjectNode pod) {
        Set<String> names = new HashSet<>();
        for (JsonNode claim : Trees.items(pod, "spec", "resourceClaims")) {
            add(names, claim, "resourceClaimName");
            if (claim.hasNonNull("resourceClaimTemplateName")) {
                Trees.items(pod, "status", "resourceClaimStatuses").stream()
                        .filter(status -> status.path("name").equals(claim.path("name")))
                        .findFirst()
                        .ifPresent(status -> add(names, status, "resourceClaimName"));
            }
        }
        add(names, pod, "status", "extendedResourceClaimStatus", "resourceClaimName");
        return Set.copyOf(names);
    }

    private static void container(JsonNode container, Set<String> secrets, Set<String> configMaps) {
        for (String field : SOURCES) {
            for (JsonNode item : Trees.items(container, field)) {
                JsonNode from = field.equals("env") ? item.path("valueFrom") : item;
                add(secrets, from, "secretKeyRef", "name");
                add(secrets, from, "secretRef", "name");
                add(configMaps, from, "configMapKeyRef", "name");
                add(configMaps, from, "configMapRef", "name");
            }
        }
    }

    private static void volume(
            JsonNode volume,
            String pod,
            Set<String> secrets,
            Set<String> configMaps,
            Set<String> claims) {
        add(secrets, volume, "secret", "secretName");
        add(configMaps, volume, "configMap", "name");
        add(claims, volume, "persistentVolumeClaim", "claimName");
        if (volume.has("ephemeral")) {
            claims.add(pod + "-" + Trees.text(volume, "name"));
        }
        for (JsonNode source : Trees.items(volume, "projected", "sources")) {
            add(secrets, source, "secret", "name");
            add(configMaps, source, "configMap", "name");
        }
        // Secrets of volume drivers: cephfs, iscsi, csi and others name them in one of these
        // fields.
        volume.properties()
                .forEach(driver -> {
                    add(secrets, driver.getValue(), "secretRef", "name");
                    add(secrets, driver.getValue(), "nodePublishSecretRef", "name");
                });
        add(secrets, volume, "azureFile", "secretName");
    }

    private static void add(Set<String> names, JsonNode from, String... path) {
        String name = Trees.text(from, path);
        if (!name.isEmpty()) {
            names.add(name);
        }
    }
}
