package io.jarnetes.inspect.values;

import io.jarnetes.etcd.ctl.reader.StoreReader;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the {@code --etcd-prefix} of the API servers that wrote a store. */
public final class Prefixes {
    private static final List<String> USUAL = List.of("/registry", "/kubernetes.io");

    /** Every API server creates these, and they can't be deleted. */
    private static final List<String> LANDMARKS =
            List.of("/namespaces/default", "/namespaces/kube-system", "/ranges/serviceips");

    private Prefixes() {}

    /**
     * @return without their last slash; only a usual one if the store has it, and {@code /registry}
     *     if it has no keys of Kubernetes
     */
    public static List<String> find(StoreReader store, long revision) {
        for (String prefix : USUAL) {
            if (LANDMARKS.stream().anyMatch(key -> store.get(prefix + key, revision) != null)) {
                return List.of(prefix);
            }
        }
        SortedSet<String> found = new TreeSet<>();
        store.keys(
                "",
                revision,
                pair -> {
                    String key = pair.key();
                    USUAL.stream().filter(usual -> key.startsWith(usual + "/")).forEach(found::add);
                    LANDMARKS.stream()
                            .filter(key::endsWith)
                            .forEach(end ->
                                    found.add(key.substring(0, key.length() - end.length())));
                });
        // An object named "default" in a namespace named "namespaces" looks like a landmark.
        List<String> outermost =
                found.stream()
                        .filter(one ->
                                found.stream().noneMatch(outer -> one.startsWith(outer + "/")))
                        .toList();
        return outermost.isEmpty() ? USUAL.subList(0, 1) : outermost;
    }
}
