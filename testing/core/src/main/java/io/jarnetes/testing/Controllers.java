package io.jarnetes.testing;

import java.util.List;
import java.util.stream.Stream;

/**
 * Says which built-in controllers a cluster runs.
 *
 * @param selection the entries of the controller manager's flag {@code --controllers}
 */
record Controllers(List<String> selection) {

    static final Controllers ALL = new Controllers(List.of("*"));
    static final Controllers NONE = new Controllers(List.of());

    static Controllers of(ClusterSettings settings) {
        if (settings.apiOnly()) {
            return NONE;
        }
        List<String> selection =
                settings.flags().stream()
                        .filter(flag ->
                                flag.matches(
                                        "(--kube-controller-manager-arg=)?(--)?controllers=.*"))
                        .flatMap(flag ->
                                Stream.of(flag.substring(flag.lastIndexOf('=') + 1).split(",")))
                        .toList();
        return selection.isEmpty() ? ALL : new Controllers(selection);
    }

    /**
     * @param name the beginning that a controller's old and new names share, without dashes
     */
    boolean runs(String name) {
        return selection.stream()
                .filter(entry -> entry.replace("-", "").startsWith(name))
                .findFirst()
                .map(entry -> !entry.startsWith("-"))
                .orElse(selection.contains("*"));
    }
}
