package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodParts;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** LimitRanges: bounds and defaults for the resources of containers, Pods and PVCs. */
public final class LimitRanges implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "limitranges")
                    .prefixInUpdates()
                    .createOnUpdate()
                    .strategy(_ -> new LimitRanges());

    private static final List<String> TYPES = List.of("Pod", "Container", "PersistentVolumeClaim");

    private LimitRanges() {}

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode range) {
        name(range);
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode range, ObjectNode old) {
        name(range);
    }

    /**
     * Sets a missing name to the UID. LimitRanges are the only kind that gets a name in this way.
     */
    private static void name(ObjectNode range) {
        if (Meta.name(range).isEmpty()) {
            Meta.of(range).put("name", Meta.uid(range));
        }
    }

    @Override
    public void validate(Field range) {
        Set<String> types = new HashSet<>();
        for (Field limit : range.at("spec").at("limits").items()) {
            Field type = limit.at("type");
            List<String> complaints = NameRules.qualifiedName(type.text());
            type.invalid(type.text(), complaints);
            if (complaints.isEmpty()
                    && !type.text().contains("/")
                    && !TYPES.contains(type.text())) {
                type.invalid("must be a standard limit type or fully qualified");
            }
            type.unique(types);
            limit(limit, type.text());
        }
    }

    private static void limit(Field limit, String type) {
        Set<String> resources = new TreeSet<>();
        names(limit.at("max"), type, resources);
        names(limit.at("min"), type, resources);
        for (String field : List.of("default", "defaultRequest")) {
            if (!type.equals("Pod")) {
                names(limit.at(field), type, resources);
            } else {
                limit.at(field).forbiddenUnlessEmpty("may not be specified when `type` is 'Pod'");
            }
        }
        if (type.equals("PersistentVolumeClaim")
                && !limit.at("min").at("storage").set()
                && !limit.at("max").at("storage").set()) {
            limit.at("limits")
                    .required(
                            "either minimum or maximum storage value is required, but neither was"
                                    + " provided");
        }
        names(limit.at("maxLimitRequestRatio"), type, resources);
        resources.forEach(resource -> order(limit, resource, type.equals("Pod")));
    }

    private static void names(Field amounts, String type, Set<String> resources) {
        for (String name : amounts.entries().keySet()) {
            if (type.equals("Pod") || type.equals("Container")) {
                PodParts.containerResource(name, amounts.key(name));
            } else {
                PodParts.resource(name, amounts.key(name));
            }
            resources.add(name);
        }
    }

    private static void order(Field limit, String resource, boolean pod) {
        // The defaults of a Pod have been refused already.
        Field defaults = pod ? limit.holding(Trees.object()) : limit;
        Field min = limit.at("min").key(resource);
        Field max = limit.at("max").key(resource);
        Field usual = defaults.at("default").key(resource);
        Field request = defaults.at("defaultRequest").key(resource);
        atMost("min", min, "max", max, min);
        atMost("min", min, "default request", request, request);
        atMost("default request", request, "max", max, request);
        atMost("default request", request, "default limit", usual, request);
        atMost("min", min, "default", usual, usual.holding(min.value()));
        atMost("default", usual, "max", max, usual.holding(max.value()));
        ratio(limit.at("maxLimitRequestRatio").key(resource), min.quantity(), max.quantity());
        Quantity limited = usual.quantity();
        Quantity requested = request.quantity();
        if (!PodParts.mayBeOvercommitted(resource)
                && limited != null
                && requested != null
                && limited.compareTo(requested) != 0) {
            wrong(
                    request,
                    "default value %s must equal to defaultRequest value %s in %s"
                            .formatted(limited, requested, resource));
        }
    }

    private static void atMost(
            String lowName, Field low, String highName, Field high, Field blamed) {
        Quantity one = low.quantity();
        Quantity other = high.quantity();
        if (one != null && other != null && one.compareTo(other) > 0) {
            wrong(
                    blamed,
                    "%s value %s is greater than %s value %s"
                            .formatted(lowName, one, highName, other));
        }
    }

    private static void ratio(Field field, @Nullable Quantity min, @Nullable Quantity max) {
        Quantity ratio = field.quantity();
        if (ratio == null) {
            return;
        }
        if (ratio.compareTo(Quantity.of(1)) < 0) {
            wrong(field, "ratio " + ratio + " is less than 1");
        }
        if (min == null || max == null) {
            return;
        }
        double most = max.value().doubleValue() / min.value().doubleValue();
        if (ratio.value().doubleValue() > most) {
            wrong(
                    field,
                    String.format(
                            Locale.ROOT, "ratio %s is greater than max/min = %f", ratio, most));
        }
    }

    /** Reports an amount in its canonical form. */
    private static void wrong(Field amount, String detail) {
        amount.invalid(String.valueOf(amount.quantity()), detail);
    }
}
