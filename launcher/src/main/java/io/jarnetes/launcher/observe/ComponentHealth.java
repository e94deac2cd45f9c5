package io.jarnetes.launcher.observe;

import io.jarnetes.launcher.cluster.Switches;
import java.util.List;

/**
 * The health that a component reports.
 *
 * @param leader {@code yes} or {@code no} for components with a leader, otherwise {@code -}
 * @param version {@code -} if it doesn't answer
 */
public record ComponentHealth(
        String name,
        boolean healthy,
        String health,
        String leader,
        String version,
        String address) {

    /** The name by which {@code jarnetes member} and {@code jarnetes logs} know this component. */
    public String component() {
        return name.equals(HealthCheck.NODES) ? Switches.NODES : name;
    }

    public List<String> cells() {
        return List.of(name, health, leader, version, address);
    }
}
