package io.jarnetes.apiserver.server.admission.plugins;

import static io.jarnetes.kubemodel.quota.QuotaUsage.hard;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.QuotaLedger;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.quota.QuotaUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * ResourceQuota: refuses what would exceed a quota of its namespace, and adds what the others are
 * going to use to the quota's status. The controller manager sets the limits there, and counts
 * again when objects are deleted.
 */
final class ResourceQuotaPlugin implements AdmissionPlugin {

    private final Listers listers;
    private final QuotaLedger ledger;
    private final LimitedResources limited;

    ResourceQuotaPlugin(Listers listers, QuotaLedger ledger, LimitedResources limited) {
        this.limited = limited;
        this.listers = listers;
        this.ledger = ledger;
    }

    @Override
    public String name() {
        return "ResourceQuota";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.CREATE || operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        ObjectNode object = attributes.object();
        if (object == null || attributes.namespace().isEmpty()) {
            return;
        }
        QuotaUsage usage = QuotaUsage.of(attributes.groupResource());
        if (!usage.chargedAt(attributes.subresource(), object, attributes.oldObject())) {
            return;
        }
        List<ObjectNode> quotas = listers.list("", "resourcequotas", attributes.namespace());
        limited.check(attributes, usage, quotas, object);
        List<ObjectNode> matching =
                quotas.stream().filter(quota -> matches(usage, quota, object)).toList();
        for (ObjectNode quota : matching) {
            check(attributes, usage, quota, object);
            if (attributes.dryRun()) {
                charged(attributes, usage, quota.deepCopy(), object);
            } else if (matching.size() > 1 && !delta(attributes, usage, quota, object).isEmpty()) {
                // A refund is only the last resort: the controller may have counted again before
                // it.
                listers.live("", "resourcequotas", attributes.namespace(), Trees.name(quota))
                        .ifPresent(now -> charged(attributes, usage, now.deepCopy(), object));
            }
        }
        List<String> charged = new ArrayList<>();
        try {
            for (ObjectNode quota : matching) {
                if (!attributes.dryRun() && !delta(attributes, usage, quota, object).isEmpty()) {
                    ledger.change(
                            attributes.namespace(),
                            Trees.name(quota),
                            now -> charged(attributes, usage, now, object));
                    charged.add(Trees.name(quota));
                }
            }
        } catch (RuntimeException refused) {
            charged.forEach(name -> refund(attributes, usage, name, object));
            throw refused;
        }
    }

    private static boolean matches(QuotaUsage usage, ObjectNode quota, ObjectNode object) {
        return !usage.counted(hard(quota).keySet()).isEmpty() && usage.inScopes(quota, object);
    }

    private static Map<String, Quantity> used(ObjectNode quota) {
        return PodResources.quantities(quota, "status", "used");
    }

    private static void check(
            AdmissionAttributes attributes, QuotaUsage usage, ObjectNode quota, ObjectNode object) {
        Set<String> counted = new TreeSet<>(usage.counted(hard(quota).keySet()));
        String missing = usage.missing(counted, object);
        if (!missing.isEmpty()) {
            throw Refusals.forbidden(
                    attributes, "failed quota: " + Trees.name(quota) + ": must specify " + missing);
        }
        if (!used(quota).keySet().containsAll(counted)) {
            throw Refusals.forbidden(
                    attributes,
                    "status unknown for quota: "
                            + Trees.name(quota)
                            + ", resources: "
                            + String.join(",", counted));
        }
        refuseNegative(attributes, usage.of(object));
    }

    private static void refuseNegative(
            AdmissionAttributes attributes, Map<String, Quantity> usage) {
        usage.values().removeIf(amount -> amount.value().signum() >= 0);
        if (!usage.isEmpty()) {
            throw Refusals.forbidden(
                    attributes,
                    "quota usage is negative for resource(s): " + String.join(",", usage.keySet()));
        }
    }

    /** How much more the object uses than before, of the resources that the quota limits. */
    private static Map<String, Quantity> delta(
            AdmissionAttributes attributes, QuotaUsage usage, ObjectNode quota, ObjectNode object) {
        ObjectNode old = attributes.oldObject();
        Map<String, Quantity> more =
                usage.growth(object, old != null && matches(usage, quota, old) ? old : null);
        more.keySet().retainAll(hard(quota).keySet());
        return more;
    }

    private static ObjectNode charged(
            AdmissionAttributes attributes, QuotaUsage usage, ObjectNode quota, ObjectNode object) {
        Map<String, Quantity> requested = delta(attributes, usage, quota, object);
        Map<String, Quantity> hard = hard(quota);
        Map<String, Quantity> used = used(quota);
        Set<String> exceeded = new TreeSet<>();
        ObjectNode status = Trees.child(Trees.child(quota, "status"), "used");
        requested.forEach((name, more) -> {
            Quantity sum = used.getOrDefault(name, Quantity.ZERO).plus(more);
            if (sum.compareTo(hard.getOrDefault(name, sum)) > 0) {
                exceeded.add(name);
            }
            status.put(name, sum.toString());
        });
        // A status reports what has happened already, so it is charged but never refused.
        if (!exceeded.isEmpty() && !attributes.subresource().equals("status")) {
            throw Refusals.forbidden(
                    attributes,
                    "exceeded quota: "
                            + Trees.name(quota)
                            + ", requested: "
                            + text(requested, exceeded)
                            + ", used: "
                            + text(used, exceeded)
                            + ", limited: "
                            + text(hard, exceeded));
        }
        return quota;
    }

    /** {@code cpu=1,pods=2}. */
    private static String text(Map<String, Quantity> amounts, Set<String> names) {
        return names.stream()
                .filter(amounts::containsKey)
                .map(name -> name + "=" + amounts.get(name))
                .collect(Collectors.joining(","));
    }

    /** Takes a charge back because another quota has refused the request. */
    private void refund(
            AdmissionAttributes attributes, QuotaUsage usage, String name, ObjectNode object) {
        ledger.change(
                attributes.namespace(),
                name,
                quota -> {
                    Map<String, Quantity> used = used(quota);
                    ObjectNode status = Trees.child(Trees.child(quota, "status"), "used");
                    delta(attributes, usage, quota, object)
                            .forEach((each, more) ->
                                    status.put(
                                            each,
                                            used.getOrDefault(each, more).minus(more).toString()));
                    return quota;
                });
    }
}
