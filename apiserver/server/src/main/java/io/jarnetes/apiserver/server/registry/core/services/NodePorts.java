package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.UpdateStep;
import io.jarnetes.kubemodel.Trees;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allocates node ports by setting bits in {@code /registry/ranges/servicenodeports}, a {@code v1
 * RangeAllocation} whose data is a big-endian number: bit i stands for port first + i. The object
 * names its own range, which is another after {@code --service-node-port-range} has changed.
 */
final class NodePorts {

    static final String TAKEN = "provided port is already allocated";

    private static final String NAME = "servicenodeports";
    private static final int MIN_STATIC = 16;
    private static final int MAX_STATIC = 128;
    private static final int STATIC_SHARE = 32;

    private final ResourceStorage ranges;
    private final int first;
    private final int size;
    private final RandomGenerator random;

    /**
     * @param ranges the storage below {@code ranges/}
     * @param first of {@code --service-node-port-range}
     * @param size how many ports there are
     */
    NodePorts(ResourceStorage ranges, int first, int size, RandomGenerator random) {
        this.ranges = ranges;
        this.first = first;
        this.size = size;
        this.random = random;
    }

    void take(int port) throws AllocationException {
        if (!inRange(port)) {
            throw new AllocationException(
                    "provided port is not in the valid range. The range of valid ports is "
                            + range());
        }
        if (!tryTake(port - first)) {
            throw new AllocationException(TAKEN);
        }
    }

    boolean inRange(int port) {
        return port >= first && port < first + size;
    }

    String range() {
        return first + "-" + (first + size - 1);
    }

    /** Whether a port is allocated now; false for ports outside of the range. */
    boolean isTaken(int port) {
        return inRange(port) && bits(ranges.get(ranges.key("", NAME))).testBit(port - first);
    }

    /** The allocated ports of the range. */
    Set<Integer> taken() {
        BigInteger bits = bits(ranges.get(ranges.key("", NAME)));
        return IntStream.range(0, size)
                .filter(bits::testBit)
                .mapToObj(index -> first + index)
                .collect(Collectors.toSet());
    }

    /** The revision of the last change that the cache has seen. */
    long revision() {
        StoredObject cached = ranges.cached(ranges.key("", NAME));
        return cached == null ? 0 : cached.revision();
    }

    /** As upstream, leaves the lowest ports to those who ask for them, while there are others. */
    int takeAny() throws AllocationException {
        BigInteger bits = bits(ranges.get(ranges.key("", NAME)));
        int fixed =
                size <= MIN_STATIC ? 0 : Math.clamp(size / STATIC_SHARE, MIN_STATIC, MAX_STATIC);
        int start = random.nextInt(size - fixed);
        for (int i = 0; i < size; i++) {
            int index = i < size - fixed ? fixed + (start + i) % (size - fixed) : size - 1 - i;
            if (!bits.testBit(index) && tryTake(index)) {
                return first + index;
            }
        }
        throw new AllocationException("range is full");
    }

    private boolean tryTake(int index) {
        boolean[] free = {false};
        ranges.update(
                ranges.key("", NAME),
                current -> {
                    BigInteger bits = bits(current);
                    free[0] = !bits.testBit(index);
                    return free[0]
                            ? new UpdateStep.Write(allocation(bits.setBit(index)), 0)
                            : new UpdateStep.Keep(allocation(bits));
                });
        return free[0];
    }

    void release(Collection<Integer> ports) {
        if (!ports.isEmpty()) {
            change(List.of(), ports);
        }
    }

    /**
     * Allocates some ports and releases others, and stores the result for the present range.
     *
     * @return those of {@code used} that weren't allocated
     */
    List<Integer> change(Collection<Integer> used, Collection<Integer> free) {
        List<Integer> added = new ArrayList<>();
        ranges.update(
                ranges.key("", NAME),
                current -> {
                    added.clear();
                    BigInteger bits = bits(current);
                    for (int port : used) {
                        if (inRange(port) && !bits.testBit(port - first)) {
                            added.add(port);
                            bits = bits.setBit(port - first);
                        }
                    }
                    for (int port : free) {
                        if (inRange(port)) {
                            bits = bits.clearBit(port - first);
                        }
                    }
                    return new UpdateStep.Write(allocation(bits), 0);
                });
        return added;
    }

    /** The stored bits, moved to the present range. */
    private BigInteger bits(@Nullable StoredObject stored) {
        ObjectNode allocation = stored == null ? Trees.object() : stored.tree();
        BigInteger bits =
                new BigInteger(1, Base64.getDecoder().decode(Trees.text(allocation, "data")));
        String range = Trees.text(allocation, "range");
        if (range.equals(range()) || !range.matches("\\d{1,5}-\\d+")) {
            return bits;
        }
        int storedFirst = Integer.parseInt(range.substring(0, range.indexOf('-')));
        return bits.shiftLeft(storedFirst - first).mod(BigInteger.ONE.shiftLeft(size));
    }

    private ObjectNode allocation(BigInteger bits) {
        ObjectNode allocation = Trees.object();
        allocation.put("kind", "RangeAllocation");
        allocation.put("apiVersion", "v1");
        allocation.putObject("metadata");
        allocation.put("range", range());
        byte[] number = bits.toByteArray();
        int from = number.length > 1 && number[0] == 0 ? 1 : 0;
        byte[] trimmed =
                bits.signum() == 0 ? new byte[0] : Arrays.copyOfRange(number, from, number.length);
        allocation.put("data", Base64.getEncoder().encodeToString(trimmed));
        return allocation;
    }
}
