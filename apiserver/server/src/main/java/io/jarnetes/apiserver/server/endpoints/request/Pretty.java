package io.jarnetes.apiserver.server.endpoints.request;

import io.jarnetes.text.GoStrconv;
import java.util.List;
import java.util.Map;

/** Whether JSON is indented. */
public final class Pretty {

    private Pretty() {}

    /**
     * Whether the client wants indented JSON: by the parameter, or else by its user agent, since
     * browsers and curl are used by people.
     */
    public static boolean wanted(Map<String, List<String>> query, String userAgent) {
        List<String> asked = query.getOrDefault("pretty", List.of(""));
        if (!asked.getFirst().isEmpty()) {
            return GoStrconv.isTrue(asked.getFirst());
        }
        return userAgent.startsWith("curl")
                || userAgent.startsWith("Wget")
                || userAgent.startsWith("Mozilla/5.0");
    }
}
