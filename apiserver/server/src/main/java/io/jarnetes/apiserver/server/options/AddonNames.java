package io.jarnetes.apiserver.server.options;

import java.util.List;

/** The values of {@code --missing-addons}. */
public final class AddonNames {

    public static final String METRICS = "metrics-server";
    public static final String POLICY = "network-policy";
    public static final String INGRESS = "ingress";
    public static final String BALANCER = "load-balancer";

    /** As {@code up --addons} names them. */
    public static final List<String> ALL = List.of(METRICS, POLICY, INGRESS, BALANCER);

    /** Says that the scheduler has no profile besides {@code default-scheduler}. */
    public static final String SECOND_SCHEDULER = "second-scheduler";

    /** Leaves only the warnings about installed add-ons and about devices. */
    public static final String NONE = "none";

    private AddonNames() {}
}
