package io.jarnetes.apiserver.server.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A probe for each etcd cluster that holds objects.
 *
 * @param all that of {@code --etcd-servers}, then those of {@code --etcd-servers-overrides}
 */
public record EtcdProbes(List<EtcdProbe> all) {

    /** The checks of /healthz and /livez, which /readyz has too. */
    public List<HealthCheck> health(Duration limit) {
        return checks("etcd", "etcd-override-", limit);
    }

    /** The further checks of /readyz, one for each of {@link #health}. */
    public List<HealthCheck> readiness(Duration limit) {
        return checks("etcd-readiness", "etcd-override-readiness-", limit);
    }

    private List<HealthCheck> checks(String group, String override, Duration limit) {
        List<HealthCheck> checks = new ArrayList<>();
        for (EtcdProbe probe : all) {
            String name = checks.isEmpty() ? group : override + (checks.size() - 1);
            checks.add(new HealthCheck(name, group, () -> probe.failure(limit)));
        }
        return checks;
    }
}
