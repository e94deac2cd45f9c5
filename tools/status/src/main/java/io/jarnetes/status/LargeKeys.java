package io.jarnetes.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses large keys to delete from a full etcd, except those that the control plane needs. */
final class LargeKeys {

    /** The share of the quota for live data. The rest is for half-empty pages and for history. */
    private static final double USABLE_SHARE = 0.75;

    /** Deleting less than this share of the quota isn't worth the loss. */
    private static final double MIN_SHARE = 0.02;

    /** For each write, bbolt copies its last leaf, which may have this many large values. */
    private static final int COPIED_VALUES = 4;

    private static final Pattern DELETABLE_OBJECT =
            Pattern.compile("/registry/(configmaps|secrets|events)/(?!kube-system/).*");
    private static final Pattern FOLDER = Pattern.compile("/?[\\w.][\\w.-]*/");
    private static final Pattern NUMBERED = Pattern.compile("([ -~]*[ -~&&\\D])\\d+");

    private final NavigableMap<String, Long> sizes = new TreeMap<>();

    /** With another {@code --etcd-prefix}, all objects would look like keys that can be deleted. */
    private boolean usualPrefix;

    private boolean otherPrefix;

    void add(String key, long bytes) {
        usualPrefix |= key.equals("/registry/namespaces/default");
        otherPrefix |= key.matches("(?!/registry/namespaces/).*/namespaces/kube-system");
        sizes.put(key, bytes);
    }

    /** Groups the keys by the arguments of {@code etcdctl del}; keys that must stay have none. */
    private Map<List<String>, LongSummaryStatistics> groups() {
        Map<List<String>, Boolean> exact = new HashMap<>();
        Map<List<String>, LongSummaryStatistics> groups = new LinkedHashMap<>();
        sizes.forEach((key, bytes) -> {
            List<String> range = range(key);
            List<String> group = exact.computeIfAbsent(range, this::isExact) ? range : List.of(key);
            groups.computeIfAbsent(group, _ -> new LongSummaryStatistics()).accept(bytes);
        });
        return groups;
    }

    /** The range for app-1 to app-9 also covers app-2fa, which mustn't be deleted with them. */
    private boolean isExact(List<String> range) {
        return range.size() < 2
                || range.getLast().equals("--prefix")
                || sizes.subMap(range.getFirst(), range.getLast()).keySet().stream()
                        .allMatch(key -> range(key).equals(range));
    }

    private static List<String> range(String key) {
        Matcher folder = FOLDER.matcher(key);
        if (key.startsWith("/registry/")) {
            if (!DELETABLE_OBJECT.matcher(key).matches()) {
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
        Map<List<String>, LongSummaryStatistics> left = groups();
        List<List<String>> chosen = new ArrayList<>();
        while (needed(left) > quota * USABLE_SHARE) {
            Optional<List<String>> largest =
                    left.entrySet().stream()
                            .filter(each ->
                                    !each.getKey().isEmpty()
                                            && each.getValue().getSum() > quota * MIN_SHARE)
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

    /** Names the keys in a range or prefix that {@link #toDelete} has returned. */
    String describe(List<String> range) {
        List<String> keys =
                sizes.keySet().stream().filter(key -> range(key).equals(range)).toList();
        String text =
                keys.size() == 1
                        ? keys.getFirst()
                        : "%s keys, from %s to %s"
                                .formatted(keys.size(), keys.getFirst(), keys.getLast());
        // A line break in a key could fake a command.
        return text.replaceAll("\\p{Cc}", "?");
    }

    private static long needed(Map<List<String>, LongSummaryStatistics> sizes) {
        LongSummaryStatistics all = new LongSummaryStatistics();
        sizes.values().forEach(all::combine);
        return all.getSum() + COPIED_VALUES * Math.max(0, all.getMax());
    }
}
