package io.jarnetes.inspect.registry;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.ResourceTable;
import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.backup.Revisions;
import io.jarnetes.inspect.values.KeyText;
import io.jarnetes.inspect.values.Ref;
import io.jarnetes.inspect.values.RegistryNames;
import io.jarnetes.inspect.values.RegistryNames.Place;
import io.jarnetes.kubemodel.GoJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Chooses and orders the objects that bring back an object or a namespace. */
public final class Export {
    private static final String OTHER = "other built-in types";
    private static final String DEFAULT_ACCOUNT = "the default ServiceAccount";

    /**
     * Standalone Pods come before LimitRanges and quotas, which might reject them. Custom resources
     * follow.
     */
    private static final List<String> ORDER =
            List.of(
                    "serviceaccounts",
                    "roles",
                    OTHER,
                    DEFAULT_ACCOUNT,
                    "pods",
                    "limitranges",
                    "resourcequotas",
                    "replicationcontrollers",
                    "replicasets",
                    "deployments",
                    "statefulsets",
                    "daemonsets",
                    "jobs",
                    "cronjobs",
                    "horizontalpodautoscalers");

    /**
     * A controller creates the default ServiceAccount just after the namespace, and kubectl fails
     * if that falls between its own look and its create. After this many objects it rarely does.
     */
    private static final int HEAD_START_OBJECTS = 8;

    /** What Kubernetes' controllers create for an owner. */
    private static final Set<String> DEPENDENTS =
            Set.of(
                    "pods",
                    "replicasets",
                    "controllerrevisions",
                    "jobs",
                    "endpointslices",
                    "resourceclaims");

    /** An operator would create these again, but not with the same content. */
    private static final Set<String> DATA =
            Set.of("persistentvolumeclaims", "secrets", "configmaps");

    private static final Set<String> PUBLISHED_CONFIG_MAPS =
            Set.of(
                    "kube-root-ca.crt",
                    "openshift-service-ca.crt",
                    "extension-apiserver-authentication",
                    "kube-apiserver-legacy-service-account-token-tracking");

    /** Plain {@code kubectl apply} copies an object into an annotation, which has this limit. */
    private static final int ANNOTATION_LIMIT_BYTES = 256 << 10;

    private final ResourceTable served = ResourceTable.builtIn();
    private final Registry registry;
    private final RegistryNames names;
    private final boolean secrets;
    private final Consumer<ObjectNode> output;

    private final Set<String> notes = new LinkedHashSet<>();
    private final Map<String, Integer> leftOut = new TreeMap<>();
    private int secretsLeftOut;
    private int printed;
    private long revision;

    /**
     * @param secrets whether a namespace's Secrets are wanted
     * @param output gets the objects one by one
     */
    public Export(Registry registry, boolean secrets, Consumer<ObjectNode> output) {
        this.registry = registry;
        this.names = registry.names();
        this.secrets = secrets;
        this.output = output;
    }

    /**
     * @param wanted 0 for the newest revision at which the object was intact
     * @return what the user should know, in sentences
     */
    public List<String> run(String key, long wanted) {
        revision = wanted == 0 ? lastIntact(key) : Revisions.require(registry.store(), wanted);
        Pair pair = registry.store().get(key, revision);
        if (pair == null) {
            throw registry.missing(key, revision);
        }
        ObjectNode object = registry.read(pair).object();
        if (object == null || Manifest.kind(object).isEmpty()) {
            throw new InspectException(
                    "%1$s isn't a Kubernetes object; `jarnetes registry get %1$s` shows its value"
                            .formatted(KeyText.of(key)));
        }
        Place place = names.place(key);
        if (Registry.isTerminating(object)) {
            note("%s was already being deleted at revision %d", KeyText.of(key), revision);
        }
        print(place, object);
        if (place.type().equals("namespaces")) {
            content(place.name(), object);
        }
        return List.copyOf(notes);
    }

    private long lastIntact(String key) {
        Pair now = registry.store().get(key, 0);
        long newest = registry.newest();
        long deletion =
                now != null && now.created() <= registry.oldest() ? 0 : registry.lastDeletion(key);
        if (now == null && deletion == 0) {
            String message = String.valueOf(registry.missing(key, 0).getMessage());
            throw new InspectException(
                    registry.oldest() == 1
                            ? message
                            : "%s (if it was deleted before revision %d, where the history begins, use an earlier backup)"
                                    .formatted(message, registry.oldest()));
        }
        long last = now == null ? deletion - 1 : newest;
        long intact = registry.lastIntact(key, last);
        if (intact == 0) {
            throw new InspectException(
                    "the deletion of %s began before revision %d, where the history begins; use an earlier backup, or --rev %d for what was left then"
                            .formatted(KeyText.of(key), registry.oldest(), registry.oldest()));
        }
        if (intact < newest) {
            note("this is %s at revision %d, before its deletion began", KeyText.of(key), intact);
        } else if (deletion > 0) {
            long earlier = registry.lastIntact(key, deletion - 1);
            note(
                    "an earlier %s was deleted at revision %d; --rev %d exports that one",
                    KeyText.of(key), deletion, Math.max(earlier, registry.oldest()));
        }
        return intact;
    }

    private void content(String namespace, ObjectNode itself) {
        List<Place> places = new ArrayList<>();
        registry.store()
                .keys(
                        names.root(),
                        revision,
                        pair -> {
                            Place place = names.place(pair.key());
                            if (place.namespace().equals(namespace)) {
                                places.add(place);
                            }
                        });
        places.sort(Comparator.comparingInt(this::rank));
        places.forEach(place -> member(place, itself));
        if (!leftOut.isEmpty()) {
            note(
                    "left out, because controllers create them: Events, Leases, %s",
                    leftOut.entrySet().stream()
                            .map(each -> each.getKey() + " (" + each.getValue() + ")")
                            .collect(Collectors.joining(", ")));
        }
        if (secretsLeftOut > 0) {
            note("Secrets left out: %d; --secrets includes them", secretsLeftOut);
        }
    }

    private int rank(Place place) {
        if (place.type().equals("resourcequotas") && countsWorkloads(object(place))) {
            return ORDER.size() + 1;
        }
        if (place.type().contains(".")) {
            return ORDER.size();
        }
        String type = isDefaultAccount(place) ? DEFAULT_ACCOUNT : place.type();
        return ORDER.indexOf(ORDER.contains(type) ? type : OTHER);
    }

    /** Such a quota would refuse the workloads that exceeded it, since they were older. */
    private static boolean countsWorkloads(@Nullable ObjectNode quota) {
        return quota != null
                && quota.at("/spec/hard").propertyNames().stream()
                        .anyMatch(name -> name.matches("count/.*\\..*|.*replicationcontrollers"));
    }

    private @Nullable ObjectNode object(Place place) {
        return registry.object(registry.store().get(key(place), revision));
    }

    private static String key(Place place) {
        return place.prefix() + place.namespace() + "/" + place.name();
    }

    private static boolean isDefaultAccount(Place place) {
        return place.type().equals("serviceaccounts") && place.name().equals("default");
    }

    private void member(Place place, ObjectNode namespace) {
        if (place.type().equals("secrets") && !secrets) {
            secretsLeftOut++;
            return;
        }
        if (Comparison.NOISE.contains(place.type())) {
            return;
        }
        ObjectNode object = object(place);
        if (object == null || Manifest.kind(object).isEmpty()) {
            registry.unreadable(key(place), KeyText.of(key(place)) + " isn't a Kubernetes object");
        } else if (isRecreated(place, object)) {
            leftOut.merge(place.type(), 1, Integer::sum);
        } else {
            if (isDefaultAccount(place) && printed < HEAD_START_OBJECTS) {
                // To compare an object that exists, kubectl first loads the API's schema.
                output.accept(Manifest.of(namespace));
                note("the Namespace is repeated, so that kubectl doesn't race its controller");
            }
            print(place, object);
        }
    }

    private boolean isRecreated(Place place, ObjectNode object) {
        if (place.namespace().equals("default")
                && place.name().equals("kubernetes")
                && place.type().matches("services|endpoints|endpointslices")) {
            return true;
        }
        return isControlled(place.type(), object)
                || switch (place.type()) {
                    case "configmaps" -> PUBLISHED_CONFIG_MAPS.contains(place.name());
                    case "secrets" -> Manifest.isGeneratedToken(object);
                    case "serviceaccounts" -> isDefaultAccount(place) && isUnedited(object);
                    case "endpoints" -> {
                        ObjectNode service =
                                find(
                                        "services/" + place.namespace() + "/" + place.name(),
                                        revision);
                        yield service != null && !service.at("/spec/selector").isEmpty();
                    }
                    default -> false;
                };
    }

    private boolean isControlled(String type, ObjectNode object) {
        for (JsonNode owner : object.at("/metadata/ownerReferences")) {
            if (owner.path("controller").booleanValue(false)) {
                boolean operator = served.group(Manifest.group(owner)).isEmpty();
                boolean ephemeralVolume =
                        type.equals("persistentvolumeclaims")
                                && Ref.text(owner, "/kind").equals("Pod");
                return DEPENDENTS.contains(type)
                        || ephemeralVolume
                        || (operator && !DATA.contains(type));
            }
        }
        return false;
    }

    private static boolean isUnedited(ObjectNode account) {
        ObjectNode manifest = Manifest.of(account);
        return Set.of("apiVersion", "kind", "metadata").containsAll(manifest.propertyNames())
                && Set.of("name", "namespace")
                        .containsAll(manifest.path("metadata").propertyNames());
    }

    private @Nullable ObjectNode find(String word, long at) {
        return registry.object(registry.store().get(names.keys(word, "").getFirst(), at));
    }

    private void print(Place place, ObjectNode stored) {
        ObjectNode manifest = Manifest.of(stored);
        String name = place.type() + "/" + place.name();
        String version = Ref.text(stored, "/apiVersion");
        if (place.type().equals("persistentvolumeclaims")) {
            volume(name, stored, manifest);
        } else if (place.type().contains(".")) {
            note(
                    "if the CRD is gone too, first apply `jarnetes registry export crd/%s`",
                    place.type());
        } else if (served.find(GroupVersionKind.of(stored)).isEmpty()) {
            note("%s are stored as %s, which not every cluster serves", place.type(), version);
        } else if (hasFinished(stored)) {
            note("%s had finished, and will run again", name);
        }
        if (GoJson.compact(manifest).length > ANNOTATION_LIMIT_BYTES - 1024) {
            note("%s is so large that it needs `kubectl apply --server-side`", name);
        }
        output.accept(manifest);
        printed++;
    }

    private static boolean hasFinished(ObjectNode object) {
        return Ref.text(object, "/status/phase").matches("Succeeded|Failed")
                || object.at("/status/conditions")
                        .valueStream()
                        .anyMatch(each -> Ref.text(each, "/type").matches("Complete|Failed"));
    }

    /** A PVC that names a PV which is deleted with it would stay pending for ever. */
    private void volume(String name, ObjectNode claim, ObjectNode manifest) {
        String volume = Ref.text(claim, "/spec/volumeName");
        if (volume.isEmpty()) {
            return;
        }
        ObjectNode now = find("persistentvolumes/" + volume, 0);
        if (now != null && Ref.text(now, "/spec/persistentVolumeReclaimPolicy").equals("Retain")) {
            note(
                    "%s asks for its retained PV; once that is Released, free it with `kubectl patch pv %s -p '{\"spec\":{\"claimRef\":{\"uid\":null}}}'`",
                    name, volume);
        } else if (claim.at("/metadata/annotations").has("pv.kubernetes.io/bound-by-controller")) {
            Manifest.remove(manifest.path("spec"), "volumeName");
            note("%s will get a new, empty volume, because its PV isn't retained", name);
        }
    }

    private void note(String format, Object... values) {
        notes.add(format.formatted(values));
    }
}
