package io.jarnetes.controllermanager.nodelifecycle;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubemodel.objects.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits how fast pods are evicted from nodes that aren't ready. Each zone has its own rate: lower
 * if most nodes of a large zone aren't ready, and zero if that is so in a small zone. If no node at
 * all is ready, the control plane itself is probably cut off, so nothing is evicted. Thread-safe.
 */
final class Disruption {

    /** The state of a zone, with upstream's names. */
    enum ZoneState {
        INITIAL,
        NORMAL,
        PARTIAL_DISRUPTION,
        FULL_DISRUPTION
    }

    /** The delay after a refusal that only a change of the zone can end. */
    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private static final String EXCLUDED = "node.kubernetes.io/exclude-disruption";

    /** A zone: its size and state, and when the next node may be tainted. */
    private final class Zone {
        private int nodes;
        private int ready;
        private ZoneState state = ZoneState.INITIAL;
        private Instant next = Instant.MIN;

        /**
         * The state that follows from the counts. One or two nodes that aren't ready are no partial
         * disruption, however small the zone is.
         */
        private ZoneState seen() {
            int notReady = nodes - ready;
            if (ready == 0 && notReady > 0) {
                return ZoneState.FULL_DISRUPTION;
            }
            return notReady > 2 && (double) notReady / nodes >= unhealthy
                    ? ZoneState.PARTIAL_DISRUPTION
                    : ZoneState.NORMAL;
        }
    }

    /** How a node is counted. */
    private record Member(String zone, boolean ready) {}

    private final Map<String, Zone> zones = new TreeMap<>();
    private final Map<String, Member> members = new HashMap<>();
    private final Duration normalPause;
    private final Duration slowPause;
    private final int large;
    private final double unhealthy;
    private boolean all;

    /** Reads {@code --node-eviction-rate} and the related flags. */
    Disruption(Settings settings) {
        this.normalPause = pause(settings.get(Tunable.NODE_EVICTION_RATE));
        this.slowPause = pause(settings.get(Tunable.SECONDARY_NODE_EVICTION_RATE));
        this.large = settings.get(Tunable.LARGE_CLUSTER);
        this.unhealthy = settings.get(Tunable.UNHEALTHY_ZONE);
    }

    /** The time between two nodes; zero means never. */
    private static Duration pause(double nodesPerSecond) {
        return nodesPerSecond > 0
                ? Duration.ofMillis(Math.round(1000 / nodesPerSecond))
                : Duration.ZERO;
    }

    /** The region and zone from the node's labels, separated by a blank. */
    static String zone(Node node) {
        return place(node, "region") + " " + place(node, "zone");
    }

    /** The old label takes precedence over the new one, as upstream. */
    private static String place(Node node, String what) {
        String old = "failure-domain.beta.kubernetes.io/" + what;
        return node.present("metadata", "labels", old)
                ? node.label(old)
                : node.label("topology.kubernetes.io/" + what);
    }

    /**
     * Updates the state of all zones. Nodes that aren't named count as they did before, so that a
     * change costs the same in a cluster of any size.
     *
     * @param changed the nodes that are new or may have changed
     * @param deleted the names of the nodes that are gone
     * @return whether a node is ready again after none was
     */
    synchronized boolean observe(List<Node> changed, List<String> deleted) {
        boolean differs = false;
        for (String name : deleted) {
            differs |= replace(name, null);
        }
        for (Node node : changed) {
            boolean excluded = node.present("metadata", "labels", EXCLUDED);
            differs |= replace(node.name(), excluded ? null : new Member(zone(node), node.ready()));
        }
        if (!differs) {
            return false;
        }
        zones.values().removeIf(zone -> zone.nodes == 0);
        boolean before = all;
        all = !zones.isEmpty();
        for (Zone zone : zones.values()) {
            zone.state = zone.seen();
            all &= zone.state == ZoneState.FULL_DISRUPTION;
        }
        return before && !all;
    }

    /** Returns whether the node counts differently now. */
    private boolean replace(String name, @Nullable Member now) {
        Member before = now == null ? members.remove(name) : members.put(name, now);
        count(before, -1);
        count(now, 1);
        return !Objects.equals(before, now);
    }

    private void count(@Nullable Member member, int step) {
        if (member != null) {
            Zone zone = zones.computeIfAbsent(member.zone, key -> new Zone());
            zone.nodes += step;
            zone.ready += member.ready ? step : 0;
        }
    }

    /** Whether no node at all is ready, so that nothing is evicted. */
    synchronized boolean everywhere() {
        return all;
    }

    synchronized ZoneState state(String zone) {
        Zone found = zones.get(zone);
        return found == null ? ZoneState.INITIAL : found.state;
    }

    /**
     * Asks for permission to evict pods from one more node of a zone.
     *
     * @return zero if permitted; otherwise when to ask again
     */
    synchronized Duration ask(String name, Instant now) {
        Zone zone = zones.computeIfAbsent(name, key -> new Zone());
        Duration pause = pause(zone);
        if (all || pause.isZero()) {
            return LOOK_AGAIN;
        }
        if (now.isBefore(zone.next)) {
            return Duration.between(now, zone.next);
        }
        zone.next = now.plus(pause);
        return Duration.ZERO;
    }

    /** The time until the next node of the zone; zero means never. */
    private Duration pause(Zone zone) {
        if (zone.state != ZoneState.PARTIAL_DISRUPTION) {
            return normalPause;
        }
        return zone.nodes > large ? slowPause : Duration.ZERO;
    }
}
