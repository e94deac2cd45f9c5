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

    private Draw() {}

    /**
     * How many cases each feature gets, by its name. Changed features get their minimum, whatever
     * that takes. Then cases are drawn until the usual time is used up, two in three from the
     * changed features.
     */
    static Map<String, Integer> sizes(List<Feature> features, Changes changes, String seed) {
        Map<String, Integer> sizes = new HashMap<>();
        double seconds = features.stream().mapToDouble(each -> each.usual() * each.seconds()).sum();
        List<Feature> changed = features.stream().filter(each -> each.isChanged(changes)).toList();
        for (Feature each : changed) {
            sizes.put(each.name(), each.minimum());
            seconds -= each.minimum() * each.seconds();
        }
        RandomGenerator random = Sample.random(seed, "features");
        while (seconds > 0) {
            Feature drawn =
                    !changed.isEmpty() && random.nextInt(3) > 0
                            ? changed.get(random.nextInt(changed.size()))
                            : byUsualCases(features, random);
            sizes.merge(drawn.name(), 1, Integer::sum);
            seconds -= drawn.seconds();
        }
        return sizes;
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
