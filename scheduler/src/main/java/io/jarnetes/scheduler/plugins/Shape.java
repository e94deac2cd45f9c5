package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.scheduler.framework.ScorePlugin;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A configured function from the used share of a resource to a score. */
record Shape(List<Point> points) {

    static final Shape NONE = new Shape(List.of());
    static final Shape PREFER_FREE = new Shape(List.of(new Point(0, 100), new Point(100, 0)));

    /** Both values are from 0 to 100. */
    record Point(long utilization, long score) {}

    /** In a configuration file, scores go from 0 to 10. */
    static Shape of(JsonNode points) {
        return new Shape(
                Trees.all(
                        points,
                        one ->
                                new Point(
                                        Trees.integer(one, 0, "utilization"),
                                        10L * Trees.integer(one, 0, "score"))));
    }

    boolean isEmpty() {
        return points.isEmpty();
    }

    /** Interpolates linearly between the points. */
    long score(long used, long all) {
        long utilization =
                all == 0 || used > all ? ScorePlugin.MAX_SCORE : used * ScorePlugin.MAX_SCORE / all;
        Point before = points.getFirst();
        for (Point point : points) {
            if (utilization <= point.utilization()) {
                long width = point.utilization() - before.utilization();
                return width == 0
                        ? point.score()
                        : before.score()
                                + (point.score() - before.score())
                                        * (utilization - before.utilization())
                                        / width;
            }
            before = point;
        }
        return before.score();
    }
}
