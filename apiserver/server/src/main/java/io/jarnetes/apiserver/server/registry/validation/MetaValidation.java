package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rules of ObjectMeta ({@code k8s.io/apimachinery/pkg/api/validation}). */
public final class MetaValidation {

    private static final int TOTAL_ANNOTATION_BYTES = 256 * 1024;
    private static final Set<String> STANDARD_FINALIZERS =
            Set.of("kubernetes", "orphan", "foregroundDeletion");
    private static final String IMMUTABLE = "field is immutable";
    private static final List<String> IMMUTABLE_FIELDS =
            List.of(
                    "name",
                    "namespace",
                    "uid",
                    "creationTimestamp",
                    "deletionTimestamp",
                    "deletionGracePeriodSeconds");

    private MetaValidation() {}

    /** Checks the metadata of a new object, except its {@link #prefix}. */
    public static void validate(
            ObjectNode object, boolean namespaced, NameRule rule, FieldErrors errors) {
        String name = Meta.name(object);
        if (name.isEmpty()) {
            errors.required("metadata.name", "name or generateName is required");
        } else {
            errors.invalid("metadata.name", name, rule.validate(name, false));
        }
        String namespace = Meta.namespace(object);
        if (namespaced) {
            if (namespace.isEmpty()) {
                errors.required("metadata.namespace", "");
            } else {
                errors.invalid("metadata.namespace", namespace, NameRules.dns1123Label(namespace));
            }
        } else if (!namespace.isEmpty()) {
            errors.forbidden("metadata.namespace", "not allowed on this type");
        }
        if (Meta.generation(object) < 0) {
            errors.invalid(
                    "metadata.generation",
                    Meta.generation(object),
                    "must be greater than or equal to 0");
        }
        common(object, errors);
        wellFormed(Meta.finalizers(object), errors);
    }

    /** Checks {@code generateName}. */
    public static void prefix(ObjectNode object, NameRule rule, FieldErrors errors) {
        String generateName = Meta.text(object, "generateName");
        if (!generateName.isEmpty()) {
            errors.invalid(
                    "metadata.generateName", generateName, rule.validate(generateName, true));
        }
    }

    /**
     * Checks what an update may not change, and the rest of metadata. Upstream does this once for
     * all kinds and once more for each kind, so it reports these errors twice.
     */
    public static void validateUpdate(ObjectNode object, ObjectNode old, FieldErrors errors) {
        prefix(object, NameRule.PATH_SEGMENT, errors);
        common(object, errors);
        wellFormed(Meta.finalizers(object), errors);
        validateChange(object, old, errors);
        validateChange(object, old, errors);
    }

    /** The checks that upstream repeats for kinds whose whole new state is validated, too. */
    public static void validateAgain(ObjectNode object, FieldErrors errors) {
        common(object, errors);
        wellFormed(Meta.finalizers(object), errors);
        validateFinalizers(object, errors);
    }

    /** Checks the metadata in the template of a claim, which has only labels and annotations. */
    public static void validateTemplate(Field metadata) {
        annotations(
                Trees.map(metadata.value(), "annotations"),
                metadata.path() + ".annotations",
                metadata.errors());
        labels(
                Trees.map(metadata.value(), "labels"),
                metadata.path() + ".labels",
                metadata.errors());
        for (String name : metadata.value().propertyNames()) {
            if (!name.equals("labels") && !name.equals("annotations") && metadata.at(name).set()) {
                // Upstream derives the path from the name in Go.
                metadata.at(name.equals("uid") ? "uID" : name).forbidden("cannot be set");
            }
        }
    }

    private static void validateChange(ObjectNode object, ObjectNode old, FieldErrors errors) {
        if (Meta.deleting(old)) {
            TreeSet<String> added = new TreeSet<>(Meta.finalizers(object));
            Meta.finalizers(old).forEach(added::remove);
            if (!added.isEmpty()) {
                errors.forbidden(
                        "metadata.finalizers",
                        "no new finalizers can be added if the object is being deleted, found new"
                                + " finalizers []string{"
                                + added.stream()
                                        .map(each -> '"' + each + '"')
                                        .collect(Collectors.joining(", "))
                                + "}");
            }
        }
        if (Meta.resourceVersion(object).isEmpty()) {
            errors.invalid("metadata.resourceVersion", "", "must be specified for an update");
        }
        if (Meta.generation(object) < Meta.generation(old)) {
            errors.invalid(
                    "metadata.generation", Meta.generation(object), "must not be decremented");
        }
        for (String field : IMMUTABLE_FIELDS) {
            JsonNode now = object.path("metadata").path(field);
            if (!now.asString("").equals(old.path("metadata").path(field).asString(""))) {
                errors.invalid("metadata." + field, now.isMissingNode() ? null : now, IMMUTABLE);
            }
        }
        common(object, errors);
    }

    private static void common(ObjectNode object, FieldErrors errors) {
        labels(Meta.labels(object), "metadata.labels", errors);
        annotations(Meta.annotations(object), "metadata.annotations", errors);
        ownerReferences(object.path("metadata").path("ownerReferences"), errors);
    }

    public static void labels(Map<String, String> labels, String field, FieldErrors errors) {
        new TreeMap<>(labels)
                .forEach((key, value) -> {
                    errors.invalid(field, key, NameRules.qualifiedName(key));
                    errors.invalid(field, value, NameRules.labelValue(value));
                });
    }

    public static void annotations(
            Map<String, String> annotations, String field, FieldErrors errors) {
        long bytes = 0;
        for (Map.Entry<String, String> each : new TreeMap<>(annotations).entrySet()) {
            errors.invalid(field, each.getKey(), NameRules.annotationKey(each.getKey()));
            bytes += each.getKey().getBytes(StandardCharsets.UTF_8).length;
            bytes += each.getValue().getBytes(StandardCharsets.UTF_8).length;
        }
        if (bytes > TOTAL_ANNOTATION_BYTES) {
            errors.add(FieldError.tooLong(field, TOTAL_ANNOTATION_BYTES));
        }
    }

    private static void ownerReferences(JsonNode references, FieldErrors errors) {
        String field = "metadata.ownerReferences";
        String controller = "";
        for (JsonNode reference : references) {
            String at = field;
            String apiVersion = reference.path("apiVersion").asString("");
            if (apiVersion.isEmpty()
                    || apiVersion.endsWith("/")
                    || apiVersion.indexOf('/') != apiVersion.lastIndexOf('/')) {
                errors.invalid(at + ".apiVersion", apiVersion, "version must not be empty");
            }
            for (String name : List.of("kind", "name", "uid")) {
                if (reference.path(name).asString("").isEmpty()) {
                    errors.invalid(at + "." + name, "", "must not be empty");
                }
            }
            if ((apiVersion.equals("v1") || apiVersion.equals("/v1"))
                    && reference.path("kind").asString("").equals("Event")) {
                errors.invalid(at, reference, "/v1, Kind=Event is disallowed from being an owner");
            }
            if (reference.path("controller").asBoolean(false)) {
                String name =
                        reference.path("kind").asString("")
                                + "/"
                                + reference.path("name").asString("");
                if (!controller.isEmpty()) {
                    errors.invalid(
                            field,
                            references,
                            "Only one reference can have Controller set to true. Found \"true\" in"
                                    + " references for "
                                    + controller
                                    + " and "
                                    + name);
                }
                controller = name;
            }
        }
    }

    private static void wellFormed(List<String> finalizers, FieldErrors errors) {
        String field = "metadata.finalizers";
        for (String each : finalizers) {
            errors.invalid(field, each, NameRules.qualifiedName(each));
        }
        if (finalizers.contains("orphan") && finalizers.contains("foregroundDeletion")) {
            errors.invalid(
                    field,
                    FieldError.shown(finalizers),
                    "finalizer orphan and foregroundDeletion cannot be both set");
        }
    }

    /** Checks finalizers. Only upstream's own can be without a domain. */
    public static void validateFinalizers(ObjectNode object, FieldErrors errors) {
        List<String> finalizers = Meta.finalizers(object);
        for (int i = 0; i < finalizers.size(); i++) {
            String each = finalizers.get(i);
            errors.invalid("metadata.finalizers[" + i + "]", each, knownFinalizer(each));
        }
    }

    /** The rule of {@link #validateFinalizers} for one name. */
    public static List<String> knownFinalizer(String name) {
        return name.contains("/") || STANDARD_FINALIZERS.contains(name)
                ? List.of()
                : List.of("name is neither a standard finalizer name nor is it fully qualified");
    }
}
