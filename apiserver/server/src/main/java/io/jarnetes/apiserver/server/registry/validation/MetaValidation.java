package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/** The rules of ObjectMeta ({@code k8s.io/apimachinery/pkg/api/validation}). */
public final class MetaValidation {

    private static final int TOTAL_ANNOTATION_BYTES = 256 * 1024;
    private static final Set<String> STANDARD_FINALIZERS =
            Set.of("kubernetes", "orphan", "foregroundDeletion");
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
    public static void validate(Field object, boolean namespaced, NameRule rule) {
        Field metadata = object.at("metadata");
        if (metadata.at("name").empty()) {
            metadata.at("name").required("name or generateName is required");
        } else {
            metadata.at("name").follows(name -> rule.validate(object, name, false));
        }
        if (namespaced) {
            metadata.at("namespace").needed(NameRules::dns1123Label);
        } else {
            metadata.at("namespace").forbiddenUnlessEmpty("not allowed on this type");
        }
        metadata.at("generation").nonNegative();
        common(metadata);
        wellFormed(metadata.at("finalizers"));
    }

    /** Checks an object's {@code generateName}. */
    public static void prefix(Field object, NameRule rule) {
        object.at("metadata")
                .at("generateName")
                .unlessEmpty(name -> rule.validate(object, name, true));
    }

    /**
     * Checks what an update may not change, and the rest of metadata. Upstream does this once for
     * all kinds and once more for each kind, so it reports these errors twice.
     */
    public static void validateUpdate(Field object, ObjectNode old) {
        Field metadata = object.at("metadata");
        prefix(object, NameRule.PATH_PREFIX);
        common(metadata);
        wellFormed(metadata.at("finalizers"));
        validateChange(metadata, old);
        validateChange(metadata, old);
    }

    /** The checks that upstream repeats for kinds whose whole new state is validated, too. */
    public static void validateAgain(Field object) {
        common(object.at("metadata"));
        wellFormed(object.at("metadata").at("finalizers"));
        validateFinalizers(object);
    }

    /** Checks the metadata in the template of a claim, which has only labels and annotations. */
    public static void validateTemplate(Field metadata) {
        annotations(metadata.at("annotations"));
        labels(metadata.at("labels"));
        for (String name : metadata.value().propertyNames()) {
            if (!name.equals("labels") && !name.equals("annotations") && metadata.at(name).set()) {
                // Upstream derives the path from the name in Go.
                metadata.at(name.equals("uid") ? "uID" : name).forbidden("cannot be set");
            }
        }
    }

    private static void validateChange(Field metadata, ObjectNode old) {
        if (Meta.deleting(old)) {
            noneAdded(metadata.at("finalizers"), Meta.finalizers(old));
        }
        if (metadata.at("resourceVersion").empty()) {
            metadata.at("resourceVersion").invalidText("must be specified for an update");
        }
        if (metadata.at("generation").number() < Meta.generation(old)) {
            metadata.at("generation").invalidNumber("must not be decremented");
        }
        for (String name : IMMUTABLE_FIELDS) {
            if (!metadata.at(name).text().equals(old.path("metadata").path(name).asString(""))) {
                metadata.at(name).invalid(Field.IMMUTABLE);
            }
        }
        common(metadata);
    }

    private static void noneAdded(Field finalizers, List<String> old) {
        TreeSet<String> added = new TreeSet<>(finalizers.texts());
        old.forEach(added::remove);
        if (!added.isEmpty()) {
            finalizers.forbidden(
                    "no new finalizers can be added if the object is being deleted, found new"
                            + " finalizers []string{\"%s\"}"
                                    .formatted(String.join("\", \"", added)));
        }
    }

    private static void common(Field metadata) {
        labels(metadata.at("labels"));
        annotations(metadata.at("annotations"));
        ownerReferences(metadata.at("ownerReferences"));
    }

    public static void labels(Field labels) {
        new TreeMap<>(Trees.map(labels.value()))
                .forEach((key, value) -> {
                    labels.invalid(key, NameRules.qualifiedName(key));
                    labels.invalid(value, NameRules.labelValue(value));
                });
    }

    public static void annotations(Field annotations) {
        for (String key : new TreeSet<>(Trees.map(annotations.value()).keySet())) {
            annotations.invalid(key, NameRules.annotationKey(key));
        }
        annotationsSize(annotations);
    }

    public static void annotationsSize(Field annotations) {
        long bytes = 0;
        for (String key : annotations.value().propertyNames()) {
            bytes += key.getBytes(StandardCharsets.UTF_8).length + annotations.key(key).bytes();
        }
        if (bytes > TOTAL_ANNOTATION_BYTES) {
            annotations.tooLong(TOTAL_ANNOTATION_BYTES);
        }
    }

    private static void ownerReferences(Field references) {
        String controller = "";
        for (Field reference : references.items()) {
            ownerReference(reference);
            if (reference.at("controller").flag()) {
                String name = reference.at("kind").text() + "/" + reference.at("name").text();
                if (!controller.isEmpty()) {
                    references.invalid(
                            "Only one reference can have Controller set to true. Found \"true\" in"
                                    + " references for %s and %s".formatted(controller, name));
                }
                controller = name;
            }
        }
    }

    private static void ownerReference(Field reference) {
        String apiVersion = reference.at("apiVersion").text();
        if (apiVersion.endsWith("/") || apiVersion.indexOf('/') != apiVersion.lastIndexOf('/')) {
            reference.at("apiVersion").invalid("must be <group>/<version> or <version>");
        }
        for (String name : List.of("apiVersion", "kind", "name", "uid")) {
            if (reference.at(name).empty()) {
                reference.at(name).required("must not be empty");
            }
        }
        if ((apiVersion.equals("v1") || apiVersion.equals("/v1"))
                && reference.at("kind").text().equals("Event")) {
            reference.invalid("/v1, Kind=Event is disallowed from being an owner");
        }
    }

    private static void wellFormed(Field finalizers) {
        List<String> names = finalizers.texts();
        names.forEach(name -> finalizers.invalid(name, NameRules.qualifiedName(name)));
        if (names.contains("orphan") && names.contains("foregroundDeletion")) {
            finalizers.invalid(
                    FieldError.shown(names),
                    "finalizer orphan and foregroundDeletion cannot be both set");
        }
    }

    /** Checks an object's finalizers. Only upstream's own can be without a domain. */
    public static void validateFinalizers(Field object) {
        for (Field finalizer : object.at("metadata").at("finalizers").items()) {
            finalizer.follows(MetaValidation::knownFinalizer);
        }
    }

    /** The rule of {@link #validateFinalizers} for one name. */
    public static List<String> knownFinalizer(String name) {
        return name.contains("/") || STANDARD_FINALIZERS.contains(name)
                ? List.of()
                : List.of("name is neither a standard finalizer name nor is it fully qualified");
    }
}
