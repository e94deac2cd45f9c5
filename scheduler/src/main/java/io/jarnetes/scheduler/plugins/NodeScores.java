package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.PodVolume;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Resources;
import io.jarnetes.scheduler.framework.ScorePlugin;
import io.jarnetes.scheduler.framework.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Scores that depend on one node at a time. */
final class NodeScores {

    private static final long MEBIBYTE = 1024 * 1024;
    private static final long SMALLEST_IMAGE_BYTES = 23 * MEBIBYTE;
    private static final long LARGEST_IMAGE_BYTES = 1000 * MEBIBYTE;
    private static final List<String> SCORED = List.of(Resources.CPU, Resources.MEMORY);

    private NodeScores() {}

    /** Scores one node; {@link #applies} returns false if the plugin doesn't apply to the pod. */
    private interface PerNode extends ScorePlugin {

        long one(PodInfo pod, NodeInfo node, Snapshot cluster);

        default boolean applies(PodInfo pod) {
            return true;
        }

        /** Converts the raw scores of all nodes into final ones. */
        default long[] finish(long[] raw) {
            return raw;
        }

        @Override
        default long @Nullable [] score(PodInfo pod, List<NodeInfo> nodes, Snapshot cluster) {
            if (!applies(pod)) {
                return null;
            }
            long[] raw = new long[nodes.size()];
            for (int i = 0; i < raw.length; i++) {
                raw[i] = one(pod, nodes.get(i), cluster);
            }
            return finish(raw);
        }
    }

    /** Prefers nodes with few PreferNoSchedule taints that the pod doesn't tolerate. */
    record TaintTolerationScore(String name) implements PerNode {

        @Override
        public long one(PodInfo pod, NodeInfo node, Snapshot cluster) {
            long count = 0;
            for (Taint taint : node.taints()) {
                if (taint.effect().equals("PreferNoSchedule")
                        && !Toleration.anyTolerates(pod.tolerations(), taint)) {
                    count++;
                }
            }
            return count;
        }

        @Override
        public long[] finish(long[] raw) {
            return ScorePlugin.normalized(raw, true);
        }
    }

    /**
     * The weighted mean over resources: of their free shares, or of the used ones if nodes are to
     * be filled, or of a configured function of the used shares.
     */
    record Allocated(String name, PluginArguments.Fit arguments) implements PerNode {

        @Override
        public long one(PodInfo pod, NodeInfo node, Snapshot cluster) {
            long sum = 0;
            long counted = 0;
            for (Map.Entry<String, Integer> entry : arguments.resources().entrySet()) {
                String resource = entry.getKey();
                boolean assumed = SCORED.contains(resource);
                long asked = (assumed ? pod.assumed() : pod.requests()).get(resource);
                long all = node.allocatable().get(resource);
                if (all == 0 || !assumed && asked == 0) {
                    continue;
                }
                long used = (assumed ? node.assumed() : node.requested()).get(resource) + asked;
                long score = score(used, all);
                if (score == 0 && !arguments.shape().isEmpty()) {
                    // RequestedToCapacityRatio leaves out resources with the score 0.
                    continue;
                }
                sum += score * entry.getValue();
                counted += entry.getValue();
            }
            if (counted == 0) {
                return 0;
            }
            return arguments.shape().isEmpty() ? sum / counted : Math.round((double) sum / counted);
        }

        private long score(long used, long all) {
            if (!arguments.shape().isEmpty()) {
                return arguments.shape().score(used, all);
            }
            boolean most = arguments.most();
            if (used > all) {
                return most ? MAX_SCORE : 0;
            }
            return (most ? used : all - used) * MAX_SCORE / all;
        }
    }

    /**
     * Prefers nodes whose resources are used to similar degrees, compared with the state before the
     * pod.
     */
    record BalancedAllocation(String name, List<String> resources) implements PerNode {

        @Override
        public boolean applies(PodInfo pod) {
            return resources.stream().anyMatch(resource -> pod.requests().get(resource) > 0);
        }

        @Override
        public long one(PodInfo pod, NodeInfo node, Snapshot cluster) {
            long with = balance(node, pod.requests());
            long without = balance(node, Resources.NONE);
            return MAX_SCORE / 2 + (MAX_SCORE / 2 + with - without) / 2;
        }

        private long balance(NodeInfo node, Resources more) {
            double[] shares = new double[resources.size()];
            int known = 0;
            for (String resource : resources) {
                long all = node.allocatable().get(resource);
                if (all > 0) {
                    long used = node.requested().get(resource) + more.get(resource);
                    shares[known++] = Math.min(1, (double) used / all);
                }
            }
            return (long) ((1 - deviation(Arrays.copyOf(shares, known))) * MAX_SCORE);
        }

        /** The standard deviation; for two values that is half of their difference. */
        private static double deviation(double[] shares) {
            if (shares.length <= 2) {
                return shares.length == 2 ? Math.abs(shares[0] - shares[1]) / 2 : 0;
            }
            double mean = Arrays.stream(shares).average().orElse(0);
            double squares = Arrays.stream(shares).map(s -> (s - mean) * (s - mean)).sum();
            return Math.sqrt(squares / shares.length);
        }
    }

    /**
     * Prefers nodes that already have large images of the pod. Images that only a few nodes have
     * count less.
     */
    record ImageLocality(String name) implements ScorePlugin {

        @Override
        public long @Nullable [] score(PodInfo pod, List<NodeInfo> nodes, Snapshot cluster) {
            List<String> images = new ArrayList<>();
            for (List<Container> containers :
                    List.of(pod.pod().initContainers(), pod.pod().containers())) {
                containers.forEach(container -> images.add(normalized(container.image())));
            }
            for (PodVolume volume : pod.pod().volumes()) {
                if (Trees.present(volume.tree(), "image")) {
                    images.add(normalized(Trees.text(volume.tree(), "image", "reference")));
                }
            }
            Map<String, Long> having = new HashMap<>();
            for (String image : images) {
                having.computeIfAbsent(image, i -> having(i, cluster));
            }
            long[] scores = new long[nodes.size()];
            for (int i = 0; i < scores.length; i++) {
                scores[i] = one(images, having, nodes.get(i), cluster.nodes().size());
            }
            return scores;
        }

        private static long having(String image, Snapshot cluster) {
            return cluster.nodes().stream()
                    .filter(node -> node.images().containsKey(image))
                    .count();
        }

        private static long one(
                List<String> images, Map<String, Long> having, NodeInfo node, int nodes) {
            if (node.images().isEmpty()) {
                return 0;
            }
            long sum = 0;
            for (String image : images) {
                long size = node.images().getOrDefault(image, 0L);
                sum += size * having.getOrDefault(image, 0L) / nodes;
            }
            long most = LARGEST_IMAGE_BYTES * images.size();
            long counted = Math.clamp(sum, SMALLEST_IMAGE_BYTES, most);
            return MAX_SCORE * (counted - SMALLEST_IMAGE_BYTES) / (most - SMALLEST_IMAGE_BYTES);
        }

        /** Adds {@code latest} to a name without a tag or digest. */
        private static String normalized(String image) {
            return image.lastIndexOf(':') <= image.lastIndexOf('/') ? image + ":latest" : image;
        }
    }
}
