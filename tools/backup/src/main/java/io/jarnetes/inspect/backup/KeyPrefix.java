package io.jarnetes.inspect.backup;

import io.jarnetes.etcd.ctl.reader.StoreReader;
import io.jarnetes.inspect.InspectException;
import io.jarnetes.inspect.values.Prefixes;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.stream.Collectors;

/** Chooses the {@code --etcd-prefix} of the API server that wrote a store. */
public final class KeyPrefix {
    private KeyPrefix() {}

    /**
     * @return without the last slash; {@code /registry} if the store has no keys of Kubernetes
     * @throws InspectException if it has several clusters, and none under a usual prefix
     */
    public static String find(StoreReader store, long revision) {
        List<String> found = Prefixes.find(store, revision);
        if (found.size() > 1) {
            throw new InspectException(
                    "this etcd holds several clusters; choose one with --etcd-prefix: "
                            + found.stream()
                                    .limit(10)
                                    .map(GoQuote::ofBytes)
                                    .collect(Collectors.joining(", ")));
        }
        return found.getFirst();
    }
}
