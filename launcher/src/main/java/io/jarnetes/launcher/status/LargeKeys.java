package io.jarnetes.launcher.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the keys whose deletion gives a full etcd room, among those that a cluster can spare. */
final class LargeKeys {

    /** The rest is for bbolt's half-empty pages, and for the history until the next compaction. */
    private static final double USABLE_SHARE = 0.75;

    /** Deleting less than this share of the quota isn't worth the loss. */
    private static final double LEAST_SHARE = 0.02;

    /** For each write, bbolt copies its last leaf, which may have this many large values. */
    private static final int COPIED_VALUES = 4;

    private static final Pattern SPARE_OBJECT =
            Pattern.compile("/registry/(configmaps|secrets|events)/(?!kube-system/).*");
    private static final Pattern FOLDER = Pattern.compile("/?[\\w.][\\w.-]*/");
    private static final Pattern NUMBERED = Pattern.compile("([ -~]*[ -~&&\\D])\\d+");

    /** By the arguments of {@code etcdctl del}, which are empty for the keys that must stay. */
    private final Map<List<String>, LongSummaryStatistics> sizes = new LinkedHashMap<>();

    /** With another {@code --etcd-prefix}, the whole cluster would pass for a foreign folder. */
    private boolean usualPrefix;

    private boolean otherPrefix;

    void add(String key, long bytes) {
        usualPrefix |= key.equals("/registry/namespaces/default");
        otherPrefix |= key.matches("(?!/registry/namespaces/).*/namespaces/kube-system");
        sizes.computeIfAbsent(range(key), _ -> new LongSummaryStatistics()).accept(bytes);
    }

    private static List<String> range(String key) {
        Matcher folder = FOLDER.matcher(key);
        if (key.startsWith("/registry/")) {
            if (!SPARE_OBJECT.matcher(key).matches()) {
                return List.of();
            }
        } else if (folder.lookingAt()) {
            return List.of(folder.group(), "--prefix");
        }
        if (!key.matches("(?!-)[ -~]+")) {
            return List.of();
        }
        Matcher numbered = NUMBERED.matcher(key);
        // The colon follows the digits in ASCII.
        return numbered.matches()
                ? List.of(numbered.group(1) + "0", numbered.group(1) + ":")
                : List.of(key);
    }

    /**
     * The arguments of each {@code etcdctl del}; none if all fits, or if deleting wouldn't help.
     */
    List<List<String>> toDelete(long quota, int most) {
        if (!usualPrefix || otherPrefix) {
            return List.of();
        }
        Map<List<String>, LongSummaryStatistics> left = new LinkedHashMap<>(sizes);
        List<List<String>> chosen = new ArrayList<>();
        while (needed(left) > quota * USABLE_SHARE) {
            Optional<List<String>> largest =
                    left.entrySet().stream()
                            .filter(each ->
                                    !each.getKey().isEmpty()
                                            && each.getValue().getSum() > quota * LEAST_SHARE)
                            .max(Comparator.comparingLong(each -> each.getValue().getSum()))
                            .map(Map.Entry::getKey);
            if (largest.isEmpty() || chosen.size() == most) {
                return List.of();
            }
            chosen.add(largest.get());
            left.remove(largest.get());
        }
        return chosen;
    }

    private static long needed(Map<List<String>, LongSummaryStatistics> sizes) {
        LongSummaryStatistics all = new LongSummaryStatistics();
        sizes.values().forEach(all::combine);
        return all.getSum() + COPIED_VALUES * Math.max(0, all.getMax());
    }
}
