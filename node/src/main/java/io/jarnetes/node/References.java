package io.jarnetes.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.NodeSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import io.jarnetes.kubemodel.parts.PodVolume;
import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Looks up the objects that a pod refers to, each once, and says in a kubelet's words what is
 * missing. No value of a Secret can reach a message.
 */
final class References {

    /** Reads from the API server. */
    interface Lookup {
        /** An object of the pod's namespace, or of none. */
        Optional<KubeObject> find(Resource resource, String name);

        List<KubeObject> trustBundles(String signerName);
    }

    /** The volume with the ServiceAccount's token is in nearly every pod, and costs no request. */
    private static final String TOKEN_VOLUME = "kube-api-access-";

    /** Stands for a value that isn't known, or is secret. */
    private static final String SOME_VALUE = "...";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)");

    private final Pod pod;
    private final Lookup lookup;
    private final Map<String, Optional<KubeObject>> found = new HashMap<>();

    References(Pod pod, Lookup lookup) {
        this.pod = pod;
        this.lookup = lookup;
    }

    private Optional<KubeObject> find(Resource resource, String name) {
        return name.isEmpty()
                ? Optional.empty()
                : found.computeIfAbsent(
                        resource.plural() + "/" + name, key -> lookup.find(resource, name));
    }

    private Stream<String> pullSecrets() {
        return pod.at("spec", "imagePullSecrets")
                .valueStream()
                .map(each -> Trees.text(each, "name"));
    }

    List<String> missingPullSecrets() {
        return pullSecrets()
                .filter(name -> !name.isEmpty() && find(Resource.SECRETS, name).isEmpty())
                .toList();
    }

    /** Whether a pull secret names the image's registry. Any password will do. */
    boolean mayPull(String image) {
        String registry = Pattern.quote(Images.fullName(image).split("/", 2)[0]);
        return pullSecrets()
                .flatMap(name -> find(Resource.SECRETS, name).stream())
                .filter(secret -> secret.text("type").startsWith("kubernetes.io/docker"))
                .flatMap(secret -> secret.at("data").valueStream())
                .map(data -> new String(Base64.getDecoder().decode(data.asString("")), UTF_8))
                .anyMatch(Pattern.compile("[\"/](index\\.)?" + registry + "[\"/]").asPredicate());
    }

    /** The volumes that a container mounts; a kubelet ignores the others. */
    static List<PodVolume> volumesOf(PodContainer container) {
        Set<String> names = new HashSet<>();
        for (String field : List.of("volumeMounts", "volumeDevices")) {
            container.spec().tree().path(field).forEach(use -> names.add(Trees.text(use, "name")));
        }
        return container.pod().volumes().stream()
                .filter(volume -> names.contains(volume.name()))
                .toList();
    }

    /** One message for each volume that can't be mounted. */
    List<String> mountFailures(List<PodContainer> containers) {
        return containers.stream()
                .flatMap(container ->
                        volumesOf(container).stream()
                                .filter(volume -> !volume.name().startsWith(TOKEN_VOLUME))
                                .flatMap(volume ->
                                        claim(container, volume)
                                                .or(() -> driver(volume))
                                                .or(() -> files(volume))
                                                .stream()))
                .distinct()
                .toList();
    }

    private Optional<String> claim(PodContainer container, PodVolume volume) {
        String name = volume.claimName(pod);
        if (name.isEmpty()) {
            return Optional.empty();
        }
        PersistentVolumeClaim claim =
                find(Resource.PERSISTENT_VOLUME_CLAIMS, name)
                        .map(PersistentVolumeClaim::new)
                        .orElse(null);
        String about = "error processing PVC " + pod.namespace() + "/" + name + ": ";
        if (claim == null) {
            String why = "failed to fetch PVC from API server: persistentvolumeclaims %s not found";
            return unprocessed(volume, about + why.formatted(GoQuote.of(name)));
        }
        // A scheduler goes by the annotation, which is written a moment before the phase.
        if (claim.phase().equals("Lost") || !claim.bound() && !VolumeRules.completed(claim)) {
            return unprocessed(volume, about + "PVC is not bound");
        }
        String wrongUse = claim.volumeMode().equals("Block") ? "volumeMounts" : "volumeDevices";
        if (Trees.items(container.spec().tree(), wrongUse).stream()
                .anyMatch(use -> Trees.text(use, "name").equals(volume.name()))) {
            return unprocessed(
                    volume,
                    "volume %s has volumeMode %s, but is specified in %s"
                            .formatted(volume.name(), claim.volumeMode(), wrongUse));
        }
        return find(Resource.PERSISTENT_VOLUMES, claim.volumeName())
                .filter(found -> !selectsNode(found.at("spec", "nodeAffinity", "required")))
                .map(found ->
                        "MountVolume.NodeAffinity check failed for volume %s : no matching NodeSelectorTerms"
                                .formatted(GoQuote.of(found.name())));
    }

    /**
     * No driver runs here. One counts as registered if it has a CSIDriver, as inline volumes need.
     */
    private Optional<String> driver(PodVolume volume) {
        String driver = Trees.text(volume.tree(), "csi", "driver");
        return driver.isEmpty() || find(Resource.CSI_DRIVERS, driver).isPresent()
                ? Optional.empty()
                : Optional.of(
                        "MountVolume.SetUp failed for volume %s : kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name %s not found in the list of registered CSI drivers"
                                .formatted(GoQuote.of(volume.name()), driver));
    }

    private static Optional<String> unprocessed(PodVolume volume, String why) {
        return Optional.of(
                ("Unable to attach or mount volumes: unmounted volumes=[%1$s], unattached"
                                + " volumes=[], failed to process volumes=[%1$s]: %2$s")
                        .formatted(volume.name(), why));
    }

    /** A missing selector selects all nodes. */
    private boolean selectsNode(JsonNode selector) {
        return !selector.isObject()
                || NodeSelector.of(selector)
                        .matches(
                                pod.nodeName(),
                                find(Resource.NODES, pod.nodeName())
                                        .map(KubeObject::labels)
                                        .orElse(Map.of()));
    }

    /** Why the devices of the pod's ResourceClaims can't be prepared. */
    Optional<String> deviceFailure() {
        return pod.resourceClaims().stream()
                .filter(PodResourceClaim::needed)
                .flatMap(wanted -> Stream.ofNullable(deviceFailure(wanted)))
                .findFirst();
    }

    private @Nullable String deviceFailure(PodResourceClaim wanted) {
        String name = wanted.claimName();
        if (name.isEmpty()) {
            return "pod %s: ResourceClaim not created yet".formatted(GoQuote.of(pod.key()));
        }
        KubeObject claim = find(Resource.RESOURCE_CLAIMS, name).orElse(null);
        if (claim == null) {
            return "fetch ResourceClaim %s: resourceclaims.resource.k8s.io %s not found"
                    .formatted(name, GoQuote.of(name));
        }
        if (!wanted.templateName().isEmpty() && !claim.controlledBy(pod.uid())) {
            return "ResourceClaim %s was not created for pod %s (pod is not owner)"
                    .formatted(claim.key(), pod.key());
        }
        if (!PodResourceClaim.isReserved(claim, pod)) {
            return "pod %s (%s) is not allowed to use ResourceClaim %s (%s)"
                    .formatted(pod.name(), pod.uid(), name, claim.uid());
        }
        // On a real node, the driver would find no such device.
        return selectsNode(claim.at("status", "allocation", "nodeSelector"))
                ? null
                : "ResourceClaim %s: its devices are on another node".formatted(name);
    }

    private Optional<String> files(PodVolume volume) {
        List<JsonNode> sources =
                new ArrayList<>(Trees.items(volume.tree(), "projected", "sources"));
        sources.add(volume.tree());
        List<String> faults =
                sources.stream()
                        .flatMap(source ->
                                Stream.of(
                                        files(Resource.CONFIG_MAPS, source.path("configMap")),
                                        files(Resource.SECRETS, source.path("secret")),
                                        trustBundle(source.path("clusterTrustBundle"))))
                        .flatMap(Optional::stream)
                        .distinct()
                        .toList();
        return faults.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "MountVolume.SetUp failed for volume %s : %s"
                                .formatted(
                                        GoQuote.of(volume.name()),
                                        faults.size() == 1 ? faults.getFirst() : faults));
    }

    private Optional<String> files(Resource resource, JsonNode source) {
        if (!source.isObject() || Trees.flag(source, "optional")) {
            return Optional.empty();
        }
        String name = Trees.text(source, source.has("secretName") ? "secretName" : "name");
        KubeObject object = find(resource, name).orElse(null);
        if (object == null) {
            return Optional.of(notFound(resource, name));
        }
        String lacks =
                resource.equals(Resource.SECRETS)
                        ? "references non-existent secret key: "
                        : "configmap references non-existent config key: ";
        return Trees.items(source, "items").stream()
                .map(item -> Trees.text(item, "key"))
                .filter(key -> !object.at("data").has(key) && !object.at("binaryData").has(key))
                .findFirst()
                .map(key -> lacks + key);
    }

    private Optional<String> trustBundle(JsonNode source) {
        if (!source.isObject() || Trees.flag(source, "optional")) {
            return Optional.empty();
        }
        String name = Trees.text(source, "name");
        if (!name.isEmpty()) {
            return find(Resource.CLUSTER_TRUST_BUNDLES, name).isPresent()
                    ? Optional.empty()
                    : Optional.of(
                            "while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io %s not found"
                                    .formatted(GoQuote.of(name)));
        }
        LabelSelector selector = LabelSelector.of(source.path("labelSelector"));
        return lookup.trustBundles(Trees.text(source, "signerName")).stream()
                        .anyMatch(selector::matches)
                ? Optional.empty()
                : Optional.of(
                        "combination of signerName and labelSelector matched zero ClusterTrustBundles");
    }

    private static String notFound(Resource resource, String name) {
        return name.isEmpty()
                ? "resource name may not be empty"
                : (resource.equals(Resource.SECRETS) ? "secret " : "configmap ")
                        + GoQuote.of(name)
                        + " not found";
    }

    /** Why the container's variables or mounts can't be set up. */
    Optional<String> configFailure(PodContainer container) {
        JsonNode spec = container.spec().tree();
        Map<String, String> variables = new HashMap<>();
        List<String> faults = new ArrayList<>();
        for (JsonNode from : spec.path("envFrom")) {
            String prefix = Trees.text(from, "prefix");
            boolean secret = from.has("secretRef");
            data(secret, from.path(secret ? "secretRef" : "configMapRef"), faults)
                    .ifPresent(data ->
                            data.forEach((key, value) -> variables.put(prefix + key, value)));
        }
        for (JsonNode variable : spec.path("env")) {
            valueOf(variable, faults)
                    .ifPresent(value -> variables.put(Trees.text(variable, "name"), value));
        }
        for (JsonNode mount : spec.path("volumeMounts")) {
            subPath(Trees.text(mount, "subPathExpr"), variables).ifPresent(faults::add);
        }
        return faults.stream().findFirst();
    }

    private Optional<String> valueOf(JsonNode variable, List<String> faults) {
        JsonNode from = variable.path("valueFrom");
        boolean secret = from.has("secretKeyRef");
        JsonNode source = from.path(secret ? "secretKeyRef" : "configMapKeyRef");
        if (!source.isObject()) {
            return Optional.of(from.isObject() ? SOME_VALUE : Trees.text(variable, "value"));
        }
        String key = Trees.text(source, "key");
        Optional<Map<String, String>> data = data(secret, source, faults);
        if (data.isPresent() && !data.get().containsKey(key) && !Trees.flag(source, "optional")) {
            faults.add(
                    "couldn't find key %s in %s %s/%s"
                            .formatted(
                                    key,
                                    secret ? "Secret" : "ConfigMap",
                                    pod.namespace(),
                                    Trees.text(source, "name")));
        }
        return data.map(all -> all.get(key));
    }

    private Optional<Map<String, String>> data(
            boolean secret, JsonNode source, List<String> faults) {
        Resource resource = secret ? Resource.SECRETS : Resource.CONFIG_MAPS;
        String name = Trees.text(source, "name");
        KubeObject object = find(resource, name).orElse(null);
        if (object == null) {
            if (!Trees.flag(source, "optional")) {
                faults.add(notFound(resource, name));
            }
            return Optional.empty();
        }
        Map<String, String> data = new HashMap<>(Trees.map(object.tree(), "data"));
        data.replaceAll((key, value) -> secret && !value.isEmpty() ? SOME_VALUE : value);
        return Optional.of(data);
    }

    private static Optional<String> subPath(String expression, Map<String, String> variables) {
        Set<String> missing = new TreeSet<>();
        String path =
                VARIABLE.matcher(expression)
                        .replaceAll(use -> {
                            String name = use.group(1);
                            String value = name == null ? "$" : variables.getOrDefault(name, "");
                            if (value.isEmpty()) {
                                missing.add(name);
                            }
                            return Matcher.quoteReplacement(value);
                        });
        if (!missing.isEmpty()) {
            return Optional.of("missing value for " + String.join(", ", missing));
        }
        if (path.startsWith("/")) {
            return Optional.of("error SubPath `%s` must not be an absolute path".formatted(path));
        }
        return List.of(path.split("/")).contains("..")
                ? Optional.of(
                        "unable to provision SubPath `%s`: must not contain '..'".formatted(path))
                : Optional.empty();
    }
}
