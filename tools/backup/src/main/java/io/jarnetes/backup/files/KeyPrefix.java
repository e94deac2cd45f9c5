package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.values.Prefixes;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the {@code --etcd-prefix} of the API server that wrote a store. */
public final class KeyPrefix {
    private KeyPrefix() {}

    /**
     * @param key chooses the cluster that it lies in; may be empty
     * @return without the last slash; {@code /registry} if the store has no keys of Kubernetes
     * @throws InspectException if it has several clusters, and the key is in none of them
     */
    public static String find(StoreReader store, long revision, String key) {
        List<String> found = Prefixes.find(store, revision);
        Optional<String> named =
                found.stream()
                        .filter(prefix -> !key.isEmpty() && (key + "/").startsWith(prefix + "/"))
                        .max(Comparator.comparingInt(String::length));
        // The root has the keys of all clusters.
        if (named.isEmpty() && found.size() > 1 && !key.equals("/")) {
            throw new InspectException(
                    "this etcd holds several clusters; choose one with --etcd-prefix: "
                            + Prefixes.text(found));
        }
        return named.orElse(found.getFirst());
    }
}
