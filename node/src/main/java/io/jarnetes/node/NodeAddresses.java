package io.jarnetes.node;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The addresses of a node and of its pods: pods get theirs from 10.200.x.0/24, where x counts the
 * nodes (10.201 and so on from node-250), as in "Kubernetes the hard way". Not thread-safe.
 */
final class NodeAddresses {

    static final int CONTROL_PLANE_INDEX = 250;

    /** The last ranges of 10.200.0.0/16 are left to the control plane and to real workers. */
    private static final int RESERVED_INDEXES = 256 - CONTROL_PLANE_INDEX;

    private static final Pattern ENDING = Pattern.compile("\\d{1,4}$");
    private static final int FIRST_POD = 2;
    private static final int LAST_POD = 254;

    private final int index;
    private final Map<String, String> byPod = new HashMap<>();
    private final Set<String> used = new HashSet<>();
    private int next = FIRST_POD;

    NodeAddresses(int index) {
        this.index = index;
    }

    /**
     * The number at the end of the name determines the node's addresses, so that they stay the
     * same. The podCIDR of an existing Node doesn't: it can't be changed, and other Nodes may have
     * the same.
     *
     * @param ordinal for a name without a number
     */
    static int index(String name, int ordinal) {
        Matcher found = ENDING.matcher(name);
        int number = found.find() ? Integer.parseInt(found.group()) : ordinal;
        return number < CONTROL_PLANE_INDEX ? number : number + RESERVED_INDEXES;
    }

    /** The node's own address. */
    String node() {
        int host = index + 2;
        return "192.168." + (49 + host / 250) + "." + (host % 250 + 1);
    }

    private String prefix() {
        return "10." + (200 + index / 256) + "." + index % 256 + ".";
    }

    String podCidr() {
        return prefix() + "0/24";
    }

    /** The address of a pod, the same for each call. */
    String assign(String podUid) {
        return byPod.computeIfAbsent(podUid, uid -> free());
    }

    /** Records the address that a pod already has from an earlier run. */
    void keep(String podUid, String address) {
        byPod.put(podUid, address);
        used.add(address);
    }

    private String free() {
        for (int tries = FIRST_POD; tries <= LAST_POD; tries++) {
            String address = prefix() + next;
            next = next == LAST_POD ? FIRST_POD : next + 1;
            if (used.add(address)) {
                return address;
            }
        }
        // There are more pods than addresses: in a simulation, sharing one is better than stopping.
        return prefix() + LAST_POD;
    }

    void release(String podUid) {
        String address = byPod.remove(podUid);
        if (address != null) {
            used.remove(address);
        }
    }
}
