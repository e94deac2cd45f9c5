package io.jarnetes.net.kubeconfig;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Says in each request who sends it. */
@FunctionalInterface
public interface Login {
    /** The headers for the next request, in a new list that the caller may extend. May block. */
    List<Map.Entry<String, String>> headers() throws IOException;

    /** Takes note of a response's status, because after 401 new credentials may help. */
    default void answered(int status) {}

    /** Sends a bearer token. */
    static Login bearer(Supplier<String> token) {
        return () -> new ArrayList<>(List.of(Map.entry("Authorization", "Bearer " + token.get())));
    }
}
