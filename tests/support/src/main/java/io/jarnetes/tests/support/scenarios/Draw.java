package io.jarnetes.tests.support.scenarios;

import io.jarnetes.tests.support.Sample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Shares a run's time among the features. The seed decides, so every JVM of a run gets the same
 * result.
 */
final class Draw {

    private static final double ALWAYS_DRAWN = 0.4;

    private Draw() {}

    /**
     * How many cases each feature gets, by its name. Changed features get their minimum, whatever
     * that takes. Then cases are drawn until one exceeds the usual time, two in three from the
     * changed features. A part of that time is always left for drawing, or large changes would keep
     * the other cases from ever running.
     */
    static Map<String, Integer> sizes(List<Feature> features, Changes changes, String seed) {
        Map<String, Integer> sizes = new HashMap<>();
        double usual = features.stream().mapToDouble(each -> each.usual() * each.seconds()).sum();
        double seconds = usual;
        List<Feature> changed = features.stream().filter(each -> each.isChanged(changes)).toList();
        for (Feature each : changed) {
            sizes.put(each.name(), each.minimum());
            seconds -= each.minimum() * each.seconds();
        }
        seconds = Math.max(seconds, ALWAYS_DRAWN * usual);
        RandomGenerator random = Sample.random(seed, "features");
        while (true) {
            Feature drawn =
                    !changed.isEmpty() && random.nextInt(3) > 0
                            ? changed.get(random.nextInt(changed.size()))
                            : byUsualCases(features, random);
            seconds -= drawn.seconds();
            if (seconds < 0) {
                return sizes;
            }
            sizes.merge(drawn.name(), 1, Integer::sum);
        }
    }

    private static Feature byUsualCases(List<Feature> features, RandomGenerator random) {
        double point = random.nextDouble(features.stream().mapToDouble(Feature::usual).sum());
        for (Feature each : features) {
            point -= each.usual();
            if (point < 0) {
                return each;
            }
        }
        return features.getLast();
    }
}
