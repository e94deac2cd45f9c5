package io.jarnetes.cluster.observe;

import io.jarnetes.cluster.components.Switches;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One row of the table of components.
 *
 * @param detail shown instead of the state's words, unless it is empty
 * @param leads null where there is no leader, or it isn't known
 * @param version {@link #NONE} if it doesn't answer
 */
public record ComponentHealth(
        String name,
        Health state,
        String detail,
        @Nullable Boolean leads,
        String version,
        String address) {
    public static final String NONE = "-";

    /** For a component that tells nothing itself. */
    public static ComponentHealth of(String name, Health state, String detail, String address) {
        return new ComponentHealth(name, state, detail, null, NONE, address);
    }

    public boolean healthy() {
        return state.isHealthy();
    }

    public boolean isLeader() {
        return leads != null && leads;
    }

    public String health() {
        return detail.isEmpty() ? state.words : detail;
    }

    public String leader() {
        return leads == null ? NONE : leads ? "yes" : "no";
    }

    /** The name by which {@code jarnetes member} and {@code jarnetes logs} know this component. */
    public String component() {
        return name.equals(HealthCheck.NODES) ? Switches.NODES : name;
    }

    public List<String> cells() {
        return List.of(name, health(), leader(), version, address);
    }
}
