package io.jarnetes.apiserver.server.registry.core.volumes;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.FractionalBytes;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** PersistentVolumeClaims: their data sources, and what may change once they are bound. */
public final class PersistentVolumeClaims implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "persistentvolumeclaims")
                    .prefixInUpdates()
                    .returnsDeleted()
                    .disabled("status.healthStatus")
                    .strategy(_ -> new PersistentVolumeClaims());

    private static final List<String> RESIZE_STATES =
            List.of(
                    "ControllerResizeInProgress",
                    "ControllerResizeInfeasible",
                    "NodeResizeInProgress",
                    "NodeResizeInfeasible",
                    "NodeResizePending");

    private PersistentVolumeClaims() {}

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode claim) {
        claim.putObject("status").put("phase", "Pending");
        settleSources(claim, Trees.object());
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode claim, ObjectNode old) {
        settleSources(claim, old);
    }

    /**
     * Makes the two fields for a claim's source agree. The older one, dataSource, allows fewer
     * kinds.
     */
    private static void settleSources(ObjectNode claim, JsonNode old) {
        ObjectNode spec = Trees.child(claim, "spec");
        if (!Trees.text(spec, "dataSourceRef", "namespace").isEmpty()
                && !Trees.present(old, "spec", "dataSourceRef")) {
            // The feature gate for sources in other namespaces is off.
            spec.remove("dataSourceRef");
        }
        JsonNode source = spec.path("dataSource");
        String kind = source.path("kind").asString("");
        String group = source.path("apiGroup").asString("");
        boolean known =
                group.isEmpty() && kind.equals("PersistentVolumeClaim")
                        || group.equals("snapshot.storage.k8s.io") && kind.equals("VolumeSnapshot");
        JsonNode before = old.path("spec");
        boolean inUse = before.hasNonNull("dataSource") || before.hasNonNull("dataSourceRef");
        if (source.isObject() && !known && !inUse && !spec.hasNonNull("dataSourceRef")) {
            spec.remove("dataSource");
        }
        if (spec.hasNonNull("dataSource") && !spec.hasNonNull("dataSourceRef")) {
            spec.set("dataSourceRef", spec.path("dataSource").deepCopy());
        } else if (spec.path("dataSourceRef") instanceof ObjectNode reference
                && !spec.hasNonNull("dataSource")
                && reference.path("namespace").asString("").isEmpty()) {
            ObjectNode copy = reference.deepCopy();
            copy.remove("namespace");
            spec.set("dataSource", copy);
        }
    }

    @Override
    public void validate(Field claim) {
        claimSpec(claim.at("spec"));
    }

    public static void claimSpec(Field spec) {
        if (spec.at("accessModes").empty()) {
            spec.at("accessModes").required("at least 1 access mode is required");
        }
        spec.at("selector").whenSet(SelectorRules::validate);
        VolumeParts.accessModes(spec.at("accessModes"));
        Field resources = spec.at("resources");
        Field storage = resources.at("requests").called(resources.path()).key("storage");
        if (storage.quantity() == null) {
            storage.required("");
        }
        VolumeParts.positive(storage);
        spec.at("storageClassName").unlessEmpty(NameRules::dns1123Subdomain);
        spec.at("volumeMode").optionalOneOf(VolumeParts.MODES);
        spec.at("dataSource").whenSet(PersistentVolumeClaims::dataSource);
        spec.at("dataSourceRef").whenSet(PersistentVolumeClaims::dataSource);
        sameSource(spec);
        spec.at("volumeAttributesClassName").unlessEmpty(NameRules::dns1123Subdomain);
    }

    private static void dataSource(Field source) {
        source.at("name").needed();
        source.at("kind").needed();
        String kind = source.at("kind").text();
        if (source.at("apiGroup").empty() && !kind.equals("PersistentVolumeClaim")) {
            source.invalid(
                    kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        }
        source.at("apiGroup").unlessEmpty(NameRules::dns1123Subdomain);
    }

    private static void sameSource(Field spec) {
        Field source = spec.at("dataSource");
        Field reference = spec.at("dataSourceRef");
        reference.at("namespace").unlessEmpty(NameRules::dns1123Label);
        if (!source.set() || !reference.set()) {
            return;
        }
        if (!reference.at("namespace").empty()) {
            spec.invalid(
                    Trees.object(),
                    "may not be specified when dataSourceRef.namespace is specified");
        } else if (Stream.of("apiGroup", "kind", "name")
                .anyMatch(field ->
                        !Semantic.equalScalars(
                                source.at(field).value(), reference.at(field).value()))) {
            spec.invalid(Trees.object(), "must match dataSourceRef");
        }
    }

    @Override
    public void validateUpdate(Field claim, ObjectNode old) {
        validate(claim);
        Field spec = claim.at("spec");
        JsonNode before = old.path("spec");
        ObjectNode now = (ObjectNode) spec.value().deepCopy();
        ObjectNode then = (ObjectNode) before.deepCopy();
        if (then.path("volumeName").asString("").isEmpty()) {
            Meta.copyField(now, then, "volumeName");
        }
        if (mayGetClass(claim, old)) {
            Meta.copyField(then, now, "storageClassName");
        }
        boolean bound = claim.at("status").at("phase").text().equals("Bound");
        if (bound) {
            Meta.copyField(then, now, "volumeAttributesClassName");
            Trees.child(Trees.child(now, "resources"), "requests")
                    .set("storage", before.path("resources").path("requests").path("storage"));
        }
        if (!Semantic.equal("core.v1.PersistentVolumeClaimSpec", now, then)) {
            spec.forbidden(
                    "spec is immutable after creation except resources.requests and"
                            + " volumeAttributesClassName for bound claims\n"
                            + InternalForm.diff("PersistentVolumeClaimSpec", then, now));
        }
        shrunk(spec.at("resources").at("requests").at("storage"), old);
        spec.at("volumeMode").called("volumeMode").unchanged(before.path("volumeMode"));
        keepsAttributesClass(spec.at("volumeAttributesClassName"), old);
    }

    /**
     * Whether the update gives the claim its first storageClassName. The older annotation also
     * names a class, by which quotas count, so it can only move into that field.
     */
    private static boolean mayGetClass(Field claim, JsonNode old) {
        Field name = claim.at("spec").at("storageClassName");
        Field annotation = claim.at("metadata").at("annotations").at(VolumeParts.CLASS_ANNOTATION);
        JsonNode before = Trees.at(old, "metadata", "annotations", VolumeParts.CLASS_ANNOTATION);
        boolean gets =
                name.set()
                        && !Trees.present(old, "spec", "storageClassName")
                        && (before.isMissingNode() || before.equals(name.value()));
        boolean moved = gets && !annotation.set();
        if (!moved && !annotation.text().equals(before.asString(""))) {
            annotation.invalidText(Field.IMMUTABLE);
        }
        return gets;
    }

    private static void shrunk(Field storage, JsonNode old) {
        Quantity now = storage.set() ? storage.quantity() : Quantity.ZERO;
        Quantity then = storage.holding(old.at("/spec/resources/requests/storage")).quantity();
        if (now != null
                && then != null
                && now.compareTo(then) < 0
                && now.compareTo(Quantity.at(old, "status", "capacity", "storage")) <= 0) {
            storage.forbidden("field can not be less than status.capacity");
        }
    }

    private static void keepsAttributesClass(Field name, JsonNode old) {
        if (name.empty()
                && Trees.present(old, "status", "currentVolumeAttributesClassName")
                && !Semantic.equalScalars(
                        name.value(), old.at("/spec/volumeAttributesClassName"))) {
            name.forbidden(
                    "update to "
                            + (name.set() ? "empty string" : "nil")
                            + " is forbidden when status.currentVolumeAttributesClassName is not nil");
        }
    }

    @Override
    public void validateStatusUpdate(Field claim, ObjectNode old) {
        claim.at("spec").at("accessModes").needed();
        claim.at("status").at("capacity").entries().values().forEach(VolumeParts::basic);
        Field states = claim.at("status").at("allocatedResourceStatuses");
        for (String name : states.entries().keySet()) {
            resource(name, states);
            if (!RESIZE_STATES.contains(states.key(name).text())) {
                states.notSupported(name, RESIZE_STATES);
            }
        }
        Field allocated = claim.at("status").at("allocatedResources");
        for (String name : allocated.entries().keySet()) {
            if (resource(name, allocated)) {
                VolumeParts.basic(allocated.key(name));
            }
        }
    }

    /** Checks a key of a map of resources; false if it is invalid. */
    private static boolean resource(String name, Field map) {
        List<String> complaints = NameRules.qualifiedName(name);
        map.invalid(name, complaints);
        if (complaints.isEmpty() && !PodResources.extended(name) && !name.equals("storage")) {
            map.notSupported(name, List.of("storage"));
            return false;
        }
        return complaints.isEmpty();
    }

    @Override
    public List<String> warnings(ObjectNode claim, @Nullable ObjectNode old) {
        return Field.warnings(claim, PersistentVolumeClaims::warn);
    }

    private static void warn(Field claim) {
        VolumeParts.warnOfClass(claim);
        specWarnings(claim.at("spec"));
    }

    /** Warns of the spec of a claim, or of a template for claims. */
    public static void specWarnings(Field spec) {
        for (String list : List.of("requests", "limits")) {
            FractionalBytes.warn(spec.at("resources").at(list).key("storage"));
        }
    }
}
