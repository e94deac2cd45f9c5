package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Reservation;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.declaration.Dependencies;
import io.jarnetes.apiserver.server.registry.declaration.ServiceSettings;
import io.jarnetes.apiserver.server.registry.generic.GenericStore;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.LoadBalancerStatus;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Services: addresses, node ports, IP families, and fields that a change of the type removes. */
public final class Services implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "services")
                    .names(NameRule.LABEL)
                    .createOnUpdate()
                    .returnsDeleted()
                    .selectors(FieldLabels.of("spec.clusterIP", "spec.type"))
                    .strategy(Services::new);

    private static final String NONE = "None";

    private final ClusterIps addresses;
    private final NodePorts ports;

    private Services(Dependencies with) {
        ServiceSettings settings = with.services();
        RandomGenerator random = with.environment().random();
        GroupVersionKind allocation = new GroupVersionKind("", "v1", "RangeAllocation");
        ResourceStorage ranges =
                with.storage()
                        .resource(
                                "",
                                "rangeallocations",
                                "ranges",
                                allocation,
                                allocation,
                                VersionConverter.SAME_SHAPE);
        this.ports = new NodePorts(ranges, settings.firstNodePort(), settings.nodePorts(), random);
        this.addresses = new ClusterIps(settings.ranges(), with.registry(), random);
    }

    /** Creates the repair of what the Services in a registry allocate. */
    public static ServiceRepair repair(
            Registry registry, InstantSource clock, ServiceRepair.Warnings warnings) {
        Services services = (Services) ((GenericStore) registry.store("", "services")).strategy();
        return new ServiceRepair(registry, services.addresses, services.ports, clock, warnings);
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode service) {
        service.putObject("status").putObject("loadBalancer");
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode service, ObjectNode old) {
        boolean balanced = type(old.path("spec")).equals("LoadBalancer");
        if (balanced && !type(service.path("spec")).equals("LoadBalancer")) {
            Trees.child(service, "status").putObject("loadBalancer");
        }
    }

    @Override
    public void validate(Field service) {
        ServiceValidation.validate(service);
    }

    @Override
    public void validateUpdate(Field service, ObjectNode old) {
        ServiceValidation.validateUpdate(service, old);
    }

    @Override
    public void validateStatusUpdate(Field service, ObjectNode old) {
        ServiceValidation.validateStatus(service);
    }

    @Override
    public List<String> warnings(ObjectNode service, @Nullable ObjectNode old) {
        return Field.warnings(service, ServiceWarnings::warn);
    }

    @Override
    public List<String> statusWarnings(ObjectNode service) {
        return Field.warnings(service, LoadBalancerStatus::warn);
    }

    @Override
    public Reservation reserve(
            RequestContext context, ObjectNode service, @Nullable ObjectNode old) {
        ServiceReservation reservation = new ServiceReservation(addresses, ports);
        ObjectNode spec = Trees.child(service, "spec");
        JsonNode before = old == null ? Trees.object() : old.path("spec");
        if (old != null) {
            ServiceFields.dropForType(spec, before);
            ServiceFields.keepAllocated(spec, before);
        }
        ServiceFields.normalizeClusterIps(spec, before);
        ServiceFields.dropUnusedPolicy(spec);
        Field field = Field.of(service, new FieldErrors()).at("spec");
        if (ServiceFields.needsClusterIp(spec)) {
            new IpFamilies(field, before, addresses).settle();
            refuseErrors(service, field);
        }
        try {
            if (ServiceFields.needsClusterIp(spec) && !clusterIp(spec).equals(NONE)) {
                addressesFor(context, service, field.at("clusterIPs"), before, reservation);
                refuseErrors(service, field);
            }
            PortAllocation allocation =
                    new PortAllocation(ports, context.dryRun(), reservation, field.at("ports"));
            if (before.isEmpty()) {
                allocation.create(spec);
            } else {
                allocation.update(spec, before);
            }
            refuseErrors(service, field);
        } catch (RuntimeException e) {
            reservation.rollBack();
            throw e;
        }
        Set<String> has = held(spec);
        held(before).stream()
                .filter(ip -> !has.contains(ip))
                .forEach(reservation.oldAddresses::add);
        return reservation;
    }

    private void addressesFor(
            RequestContext context,
            ObjectNode service,
            Field ips,
            JsonNode before,
            ServiceReservation reservation) {
        ObjectNode spec = Trees.child(service, "spec");
        List<String> wanted = ips.texts();
        List<String> families = Trees.texts(spec.path("ipFamilies"));
        List<String> got = new ArrayList<>();
        // A dry run takes nothing, and may name the address of another Service.
        List<String> taken = context.dryRun() ? new ArrayList<>() : reservation.takenAddresses;
        for (int i = 0; i < Math.max(1, families.size()); i++) {
            String asked = i < wanted.size() ? wanted.get(i) : "";
            try {
                if (asked.isEmpty()) {
                    asked = addresses.takeAny(families.get(i), service, context.dryRun());
                    taken.add(asked);
                } else if (i >= before.path("clusterIPs").size() && !held(before).contains(asked)) {
                    // Validation refuses an address in the place of another one.
                    addresses.take(asked, service, context.dryRun());
                    taken.add(asked);
                }
                got.add(asked);
            } catch (AllocationException e) {
                if (asked.isEmpty()) {
                    throw ApiException.internalError(
                            "failed to allocate a serviceIP for Service "
                                    + GoQuote.of(Meta.name(service))
                                    + ": "
                                    + e.getMessage());
                }
                ips.invalid("failed to allocate IP " + asked + ": " + e.getMessage());
                return;
            }
        }
        spec.put("clusterIP", got.getFirst());
        var array = spec.putArray("clusterIPs");
        got.forEach(array::add);
    }

    @Override
    public void released(ObjectNode service) {
        JsonNode spec = service.path("spec");
        ServiceReservation reservation = new ServiceReservation(addresses, ports);
        reservation.oldAddresses.addAll(held(spec));
        reservation.oldPorts.addAll(ServiceFields.heldPorts(spec));
        reservation.commit();
    }

    /** The allocated addresses. An ExternalName may name one too, but never has it. */
    static Set<String> held(JsonNode spec) {
        if (!ServiceFields.needsClusterIp(spec)) {
            return Set.of();
        }
        Set<String> held = new HashSet<>(Trees.texts(spec.path("clusterIPs")));
        held.add(clusterIp(spec));
        held.remove("");
        held.remove(NONE);
        return held;
    }

    static String type(JsonNode spec) {
        return spec.path("type").asString("ClusterIP");
    }

    static String clusterIp(JsonNode spec) {
        return spec.path("clusterIP").asString("");
    }

    private static void refuseErrors(ObjectNode service, Field checked) {
        if (!checked.errors().isEmpty()) {
            throw ApiException.invalid("", "Service", Meta.name(service), checked.errors().all());
        }
    }
}
