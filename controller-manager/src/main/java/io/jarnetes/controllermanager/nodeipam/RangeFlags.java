package io.jarnetes.controllermanager.nodeipam;

import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubemodel.syntax.AddressRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reads and checks the flags for the nodes' ranges. Each method throws an {@link
 * IllegalArgumentException} that names the bad flag.
 */
final class RangeFlags {

    private static final int IPV4_BITS = 32;
    private static final int IPV4_MASK_SIZE = 24;
    private static final int IPV6_MASK_SIZE = 64;

    /** Upstream divides an IPv6 range among at most 65,536 nodes. */
    private static final int IPV6_NODE_BITS = 16;

    private RangeFlags() {}

    static List<AddressRange> services(Settings settings) {
        return ranges(settings, Tunable.SERVICE_RANGE);
    }

    /** One pool for each family, in the order of {@code --cluster-cidr}. */
    static List<RangePool> pools(Settings settings) {
        String type = settings.get(Tunable.CIDR_ALLOCATOR);
        require(
                type.equals(Tunable.CIDR_ALLOCATOR.initial()),
                "--cidr-allocator-type " + type + ": only RangeAllocator works without a cloud");
        List<AddressRange> cluster = ranges(settings, Tunable.CLUSTER_CIDR);
        require(!cluster.isEmpty(), "Must specify --cluster-cidr if --allocate-node-cidrs is set");
        checkMaskFlags(settings, cluster);
        return cluster.stream()
                .map(range -> new RangePool(range, maskSize(settings, range)))
                .toList();
    }

    private static List<AddressRange> ranges(Settings settings, Tunable<String> flag) {
        String text = settings.get(flag).strip();
        if (text.isEmpty()) {
            return List.of();
        }
        try {
            List<AddressRange> ranges =
                    Stream.of(text.split(",", -1)).map(AddressRange::parse).toList();
            require(
                    ranges.stream().map(AddressRange::family).distinct().count() == ranges.size(),
                    "give at most one range for IPv4 and one for IPv6");
            return ranges;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--" + flag.flag() + ": " + e.getMessage(), e);
        }
    }

    private static void checkMaskFlags(Settings settings, List<AddressRange> cluster) {
        boolean general = settings.get(Tunable.NODE_MASK) != 0;
        boolean ipv4 = settings.get(Tunable.NODE_MASK_IPV4) != 0;
        boolean ipv6 = settings.get(Tunable.NODE_MASK_IPV6) != 0;
        if (cluster.size() > 1) {
            require(
                    !general,
                    "usage of --node-cidr-mask-size is not allowed with dual-stack clusters");
        } else if (general) {
            require(
                    !ipv4 && !ipv6,
                    "usage of --node-cidr-mask-size-ipv4 and --node-cidr-mask-size-ipv6 is not allowed if --node-cidr-mask-size is set");
        } else if (cluster.getFirst().bits() == IPV4_BITS) {
            require(
                    !ipv6,
                    "usage of --node-cidr-mask-size-ipv6 is not allowed for a single-stack IPv4 cluster");
        } else {
            require(
                    !ipv4,
                    "usage of --node-cidr-mask-size-ipv4 is not allowed for a single-stack IPv6 cluster");
        }
    }

    private static int maskSize(Settings settings, AddressRange cluster) {
        boolean ipv4 = cluster.bits() == IPV4_BITS;
        Tunable<Integer> ofFamily = ipv4 ? Tunable.NODE_MASK_IPV4 : Tunable.NODE_MASK_IPV6;
        Tunable<Integer> flag = settings.get(Tunable.NODE_MASK) != 0 ? Tunable.NODE_MASK : ofFamily;
        int usual = ipv4 ? IPV4_MASK_SIZE : IPV6_MASK_SIZE;
        int size = settings.get(flag) != 0 ? settings.get(flag) : usual;
        int least = cluster.prefixLength();
        int most = ipv4 ? IPV4_BITS : Math.min(cluster.bits(), least + IPV6_NODE_BITS);
        require(
                size >= least && size <= most,
                "--%s %d: must be from %d to %d for --cluster-cidr %s"
                        .formatted(flag.flag(), size, least, most, cluster));
        return size;
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
