package io.jarnetes.apiserver.server.registry.resource;

import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.MAX_ITEMS;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.list;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.part;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.set;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.volumes.VolumeDrivers;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** ResourceSlices, in which drivers publish devices and the nodes that reach them. */
public final class ResourceSlices implements Strategy {

    public static final Declaration KIND =
            Declaration.of("resource.k8s.io", "resourceslices")
                    .generation(Generation.SPEC)
                    .returnsDeleted()
                    .disabled(
                            "spec.devices.*.attributes.*.bools|ints|strings|versions",
                            "spec.devices.*.nodeAllocatableResources",
                            "spec.devices.*.consumesCounters.*.compatibilityGroups",
                            "spec.partitionTypeAttribute",
                            "spec.skipNodeOperations")
                    .disabledCountAsChanges()
                    .selectors(FieldLabels.of("spec.driver", "spec.nodeName", "spec.pool.name"))
                    .strategy(_ -> new ResourceSlices());

    private static final int MAX_DEVICES = 128;
    private static final int MAX_COMPLEX_DEVICES = 64;
    private static final int MAX_COUNTER_SETS = 8;
    private static final int MAX_CONSUMED_SETS = 2;
    private static final int MAX_TAINTS = 16;
    private static final String PER_DEVICE =
            "`perDeviceNodeSelection` is set to true in the ResourceSlice spec";

    private ResourceSlices() {}

    @Override
    public void validate(Field slice) {
        validate(slice, slice.value(), Trees.array());
    }

    /** A node may write the slices that name it, so a slice can't move to another one. */
    @Override
    public void validateUpdate(Field slice, ObjectNode old) {
        validate(slice, old, old.at("/spec/devices"));
    }

    private static void validate(Field slice, JsonNode old, JsonNode storedDevices) {
        Field spec = slice.at("spec");
        VolumeDrivers.csiName(spec.at("driver"));
        pool(spec.at("pool"));
        spec.at("pool").at("name").unchanged(old.at("/spec/pool/name"));
        spec.at("driver").unchanged(old.at("/spec/driver"));
        if (!Semantic.equalScalars(spec.at("nodeName").value(), old.at("/spec/nodeName"))) {
            spec.at("nodeName").invalid(Field.IMMUTABLE);
        }
        sliceNodes(spec);
        Field devices = spec.at("devices");
        if (devices.set() && spec.at("sharedCounters").set()) {
            part(spec, "").invalid("only one of `sharedCounters` or `devices` is allowed");
        }
        boolean complex =
                devices.items().stream()
                        .anyMatch(each ->
                                !each.at("taints").empty() || !each.at("consumesCounters").empty());
        set(
                devices,
                complex ? MAX_COMPLEX_DEVICES : MAX_DEVICES,
                "name",
                each -> device(each, storedDevices, spec.at("perDeviceNodeSelection").flag()));
        counters(spec.at("sharedCounters"), MAX_COUNTER_SETS);
    }

    private static void pool(Field pool) {
        DeviceParts.pool(pool.at("name"));
        DeviceParts.positive(pool.at("resourceSliceCount"));
        if (pool.at("generation").number() < 0) {
            pool.at("generation").invalid("must be greater than or equal to zero");
        }
    }

    private static void sliceNodes(Field spec) {
        List<String> ways = ways(spec, "must be either unset or set to a non-empty string");
        Field terms = spec.at("nodeSelector").at("nodeSelectorTerms");
        if (spec.at("nodeSelector").set() && terms.size() != 1) {
            terms.invalidAs("NodeSelectorTerm", "must have exactly one node selector term");
        }
        String one =
                "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required";
        oneWay(spec, ways, ways.isEmpty() ? one : one + ", but multiple fields are set");
    }

    /** Checks the fields that select nodes, and returns those that are used. */
    private static List<String> ways(Field owner, String ifNameEmpty) {
        List<String> ways = new ArrayList<>();
        Field name = owner.at("nodeName");
        name.ifSet(
                text -> text.isEmpty() ? List.of(ifNameEmpty) : NameRules.dns1123Subdomain(text));
        if (!name.empty()) {
            ways.add("nodeName");
        }
        Field selector = owner.at("nodeSelector");
        if (selector.set()) {
            ways.add("nodeSelector");
            NodeSelectorRules.validate(selector);
        }
        for (String flag : List.of("allNodes", "perDeviceNodeSelection")) {
            if (owner.at(flag).flag()) {
                ways.add(flag);
            } else if (owner.at(flag).set()) {
                owner.at(flag).invalid("must be either unset or set to true");
            }
        }
        return ways;
    }

    private static void oneWay(Field owner, List<String> ways, String detail) {
        if (ways.isEmpty()) {
            owner.required(detail);
        } else if (ways.size() > 1) {
            part(owner, "{`" + String.join("`, `", ways) + "`}").invalid(detail);
        }
    }

    private static void device(Field device, JsonNode stored, boolean selectsNodes) {
        device.at("name").follows(NameRules::dns1123Label);
        DeviceValues.validate(device, stored);
        list(device.at("taints"), MAX_TAINTS, ResourceSlices::taint);
        counters(device.at("consumesCounters"), MAX_CONSUMED_SETS);
        if (selectsNodes) {
            oneWay(
                    device,
                    ways(device, "must not be empty"),
                    "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when "
                            + PER_DEVICE);
        } else if (Stream.of("nodeName", "nodeSelector", "allNodes")
                .anyMatch(device.value()::hasNonNull)) {
            device.invalid(
                    null,
                    "`nodeName`, `nodeSelector` and `allNodes` can only be set if " + PER_DEVICE);
        }
        DeviceParts.bindingConditions(device);
    }

    static void taint(Field taint) {
        taint.at("key").follows(NameRules::qualifiedName);
        taint.at("value").follows(NameRules::labelValue);
        taint.at("effect").nonEmptyOneOf(DeviceParts.EFFECTS);
    }

    private static void counters(Field sets, int max) {
        list(sets, max, each -> each.at("counters").maxItems(MAX_ITEMS));
    }

    @Override
    public List<String> warnings(ObjectNode slice, @Nullable ObjectNode old) {
        String driver = Trees.text(slice, "spec", "driver");
        return driver.equals(driver.toLowerCase(Locale.ROOT))
                ? List.of()
                : List.of(
                        "spec.driver: driver names should be lowercase; \"%s\" contains uppercase characters"
                                .formatted(driver));
    }
}
