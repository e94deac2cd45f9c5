package io.jarnetes.backup.values;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.text.GoQuote;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Finds the {@code --etcd-prefix} of the API servers that wrote a store. */
public final class Prefixes {
    private static final List<String> USUAL = List.of("/registry", "/kubernetes.io");
    private static final int SHOWN = 10;

    /** Every API server creates these, and they can't be deleted. */
    private static final List<String> LANDMARKS =
            List.of("/namespaces/default", "/namespaces/kube-system", "/ranges/serviceips");

    private Prefixes() {}

    /**
     * @return one for each cluster, without its last slash, and the usual ones first; {@code
     *     /registry} if the store has no keys of Kubernetes
     */
    public static List<String> find(StoreReader store, long revision) {
        Map<String, Integer> landmarks = new TreeMap<>();
        Set<String> usual = new TreeSet<>();
        try {
            store.names(
                    revision,
                    key -> {
                        for (String end : LANDMARKS) {
                            if (key.endsWith(end)) {
                                String prefix = key.substring(0, key.length() - end.length());
                                landmarks.merge(prefix, 1, Integer::sum);
                            }
                        }
                        for (String prefix : USUAL) {
                            if (key.startsWith(prefix) && key.startsWith("/", prefix.length())) {
                                usual.add(prefix);
                            }
                        }
                    });
        } catch (ReadException e) {
            e.rethrowUnlessDenied();
            return List.of(readable(store, revision));
        }
        Set<String> found = new TreeSet<>(landmarks.keySet());
        if (USUAL.stream().noneMatch(found::contains)) {
            // Damage may have taken the landmarks.
            found.addAll(usual);
        }
        List<String> clusters =
                found.stream()
                        .filter(one ->
                                found.stream().noneMatch(outer -> one.startsWith(outer + "/"))
                                        || isInnerCluster(
                                                store,
                                                revision,
                                                one,
                                                landmarks.getOrDefault(one, 0)))
                        .sorted(Comparator.comparing(one -> !USUAL.contains(one)))
                        .toList();
        return clusters.isEmpty() ? USUAL.subList(0, 1) : clusters;
    }

    /** For a user who may read only some keys. */
    private static String readable(StoreReader store, long revision) {
        return USUAL.stream()
                .filter(prefix ->
                        LANDMARKS.stream()
                                .anyMatch(key -> store.get(prefix + key, revision) != null))
                .findFirst()
                .orElse(USUAL.getFirst());
    }

    /**
     * Objects of the outer cluster can look like landmarks, if their namespace or their custom
     * resource is named "namespaces".
     */
    private static boolean isInnerCluster(
            StoreReader store, long revision, String prefix, int landmarks) {
        Pair pair = store.get(prefix + LANDMARKS.getFirst(), revision);
        ObjectNode object = pair == null ? null : Value.of(pair, StoredValues.inClear()).object();
        if (object == null) {
            return landmarks != 1;
        }
        return Ref.text(object, "/apiVersion").equals("v1")
                && Ref.text(object, "/kind").equals("Namespace");
    }

    /** The prefixes as a user would type them, for a message. */
    public static String text(List<String> prefixes) {
        return prefixes.stream()
                .limit(SHOWN)
                .map(prefix -> GoQuote.ofBytes(prefix.isEmpty() ? "/" : prefix))
                .collect(Collectors.joining(", "));
    }
}
