package io.jarnetes.controllermanager.nodeipam;

import io.jarnetes.kubemodel.syntax.AddressRange;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** One IP family's part of {@code --cluster-cidr}, divided into ranges of the same size. */
final class RangePool {

    private final AddressRange cluster;
    private final int maskSize;

    /**
     * Where the search begins. Routes to a deleted node may linger, so its range is reused last.
     */
    private BigInteger next;

    RangePool(AddressRange cluster, int maskSize) {
        this.cluster = cluster;
        this.maskSize = maskSize;
        this.next = cluster.base();
    }

    /**
     * The next range that overlaps none of the taken ones; empty if none is left.
     *
     * @param taken of any size and family
     */
    Optional<AddressRange> free(List<AddressRange> taken) {
        List<AddressRange> sorted =
                taken.stream().sorted(Comparator.comparing(AddressRange::base)).toList();
        Optional<AddressRange> found =
                firstFrom(next, sorted).or(() -> firstFrom(cluster.base(), sorted));
        next = found.map(AddressRange::end).orElse(next);
        return found;
    }

    private Optional<AddressRange> firstFrom(BigInteger start, List<AddressRange> sorted) {
        AddressRange candidate = at(start);
        for (AddressRange range : sorted) {
            if (range.overlaps(candidate)) {
                candidate = at(candidate.end().max(range.end()));
            }
        }
        return Optional.of(candidate).filter(cluster::overlaps);
    }

    private AddressRange at(BigInteger base) {
        return new AddressRange(base, cluster.bits(), maskSize);
    }
}
