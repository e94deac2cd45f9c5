package io.jarnetes.launcher.backup;

import io.jarnetes.etcd.ctl.reader.StoreReader;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the {@code --etcd-prefix} of the API server that wrote a store. */
public final class KeyPrefix {
    private static final List<String> USUAL = List.of("/registry", "/kubernetes.io");

    /** Every API server creates these, and they can't be deleted. */
    private static final List<String> LANDMARKS =
            List.of("/namespaces/default", "/namespaces/kube-system", "/ranges/serviceips");

    private KeyPrefix() {}

    /**
     * @return without the last slash; {@code /registry} if the store has no keys of Kubernetes
     * @throws UserException if it has several clusters, and none under a usual prefix
     */
    public static String find(StoreReader store, long revision) {
        for (String prefix : USUAL) {
            if (LANDMARKS.stream().anyMatch(key -> store.get(prefix + key, revision) != null)) {
                return prefix;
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
        if (outermost.size() > 1) {
            throw new UserException(
                    "this etcd holds several clusters; choose one with --etcd-prefix: "
                            + outermost.stream()
                                    .limit(10)
                                    .map(GoQuote::ofBytes)
                                    .collect(Collectors.joining(", ")));
        }
        return outermost.isEmpty() ? USUAL.getFirst() : outermost.getFirst();
    }
}
