package io.jarnetes.apiserver.server.registry.resource;

import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.MAX_ITEMS;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.list;
import static io.jarnetes.apiserver.server.registry.resource.DeviceParts.set;

import io.jarnetes.apiserver.server.registry.core.volumes.VolumeDrivers;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.ConditionRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NodeSelectorRules;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The status of a ResourceClaim: its devices, who uses them, and what their drivers report. */
final class ClaimStatusRules {

    private static final int MAX_CONSUMERS = 256;
    private static final int MAX_CONDITIONS = 8;
    private static final int MAX_ADDRESSES = 16;

    private ClaimStatusRules() {}

    /** Removes what drivers have reported about devices that the claim gives back. */
    static void dropDeallocated(ObjectNode claim, JsonNode old) {
        if (claim.at("/status/devices") instanceof ArrayNode devices) {
            Set<JsonNode> released = allocated(old);
            released.removeAll(allocated(claim));
            devices.removeIf(device -> released.contains(id(device)));
        }
    }

    private static Set<JsonNode> allocated(JsonNode claim) {
        return new HashSet<>(
                Trees.all(claim.at("/status/allocation/devices/results"), ClaimStatusRules::id));
    }

    /** What identifies a device, in the form in which errors show it. */
    private static JsonNode id(JsonNode device) {
        return Trees.object()
                .put("Driver", Trees.text(device, "driver"))
                .put("Pool", Trees.text(device, "pool"))
                .put("Device", Trees.text(device, "device"))
                .put("ShareID", Trees.text(device, "shareID"));
    }

    static void validate(Field claim, JsonNode old) {
        Field status = claim.at("status");
        Field consumers = status.at("reservedFor");
        set(
                consumers,
                MAX_CONSUMERS,
                "uid",
                each ->
                        List.of("resource", "name", "uid")
                                .forEach(field -> each.at(field).needed()));
        reports(status.at("devices"), allocated(claim.value()));
        Field allocation = status.at("allocation");
        if (!consumers.empty() && !allocation.set()) {
            consumers.forbidden("may not be specified when `allocated` is not set");
        } else if (Trees.present(old, "metadata", "deletionTimestamp")
                && !Trees.items(old, "status", "reservedFor")
                        .containsAll(Trees.items(consumers.value()))) {
            consumers.forbidden(
                    "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set");
        }
        JsonNode before = old.at("/status/allocation");
        if (allocation.set() && before.isObject()) {
            allocation.unchanged(before, "resource.v1.AllocationResult");
        } else {
            allocation(allocation, ClaimRules.requestNames(claim.value()));
        }
    }

    private static void allocation(Field allocation, Set<String> requests) {
        Field devices = allocation.at("devices");
        list(
                devices.at("results"),
                MAX_ITEMS,
                result -> {
                    ClaimRules.reference(result.at("request"), requests);
                    device(result);
                    DeviceParts.bindingConditions(result);
                    result.at("tolerations").items().forEach(ClaimRules::toleration);
                });
        // Both the class and the claim contribute.
        list(
                devices.at("config"),
                2 * MAX_ITEMS,
                config -> {
                    config.at("source").nonEmptyOneOf(List.of("FromClaim", "FromClass"));
                    ClaimRules.config(config, requests);
                });
        Field nodes = allocation.at("nodeSelector");
        nodes.whenSet(NodeSelectorRules::validate);
    }

    private static void device(Field device) {
        VolumeDrivers.csiName(device.at("driver"));
        DeviceParts.pool(device.at("pool"));
        device.at("device").follows(NameRules::dns1123Label);
    }

    private static void reports(Field reports, Set<JsonNode> allocated) {
        for (Field report : reports.items()) {
            device(report);
            JsonNode id = id(report.value());
            if (!allocated.contains(id)) {
                report.invalid(id, "must be an allocated device in the claim");
            }
            report.at("conditions").maxItems(MAX_CONDITIONS);
            ConditionRules.validate(report.at("conditions"));
            if (report.at("data").set()) {
                DeviceParts.data(report.at("data"));
            }
            Field network = report.at("networkData");
            set(
                    network.at("ips"),
                    MAX_ADDRESSES,
                    "",
                    ip -> ip.follows(AddressRules::interfaceAddress));
        }
    }
}
