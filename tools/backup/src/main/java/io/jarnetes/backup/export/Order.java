package io.jarnetes.backup.export;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Orders objects so that an API server accepts each of them. */
final class Order {
    private static final String GLOBAL = "other built-in types without a namespace";
    private static final String CUSTOM = "custom resources";
    private static final String LAST = "what might refuse other objects";
    private static final String OTHER = "other built-in types";
    private static final String DEFAULT_ACCOUNT = "the default ServiceAccount";

    /** Standalone Pods come before LimitRanges and quotas, which might reject them. */
    private static final List<String> ORDER =
            List.of(
                    Item.NAMESPACES,
                    Item.CRDS,
                    GLOBAL,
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
                    "horizontalpodautoscalers",
                    CUSTOM,
                    LAST);

    private Order() {}

    static int rank(Item item, Lookup lookup) {
        return ORDER.indexOf(group(item, lookup));
    }

    private static String group(Item item, Lookup lookup) {
        String type = item.place().type();
        if (item.isCustom()) {
            return CUSTOM;
        }
        if (type.matches("(validating|mutating).*|apiservices")
                || (item.is("resourcequotas") && countsWorkloads(lookup.object(item)))) {
            return LAST;
        }
        if (ORDER.contains(type)) {
            return item.isDefaultAccount() ? DEFAULT_ACCOUNT : type;
        }
        return item.place().namespace().isEmpty() ? GLOBAL : OTHER;
    }

    /** Such a quota would refuse the workloads that exceeded it, since they were older. */
    private static boolean countsWorkloads(@Nullable ObjectNode quota) {
        return quota != null
                && quota.at("/spec/hard").propertyNames().stream()
                        .anyMatch(name -> name.matches("count/.*\\..*|.*replicationcontrollers"));
    }
}
