package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.regexp.GoRegexp;
import java.util.List;

/**
 * Implements {@code --cors-allowed-origins}: from which origins scripts in a browser may call this
 * server.
 */
final class Cors {

    private final List<GoRegexp> origins;

    /**
     * @param origins regular expressions that are matched against the Origin header; empty for none
     */
    Cors(List<GoRegexp> origins) {
        this.origins = List.copyOf(origins);
    }

    /** Whether this was a browser's preflight request, which has been answered now. */
    boolean answers(ServerExchange exchange) {
        String origin = exchange.headers().get("Origin", "");
        if (origin.isEmpty() || origins.stream().noneMatch(each -> each.occursIn(origin))) {
            return false;
        }
        exchange.preset("Access-Control-Allow-Origin", origin);
        exchange.preset("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE, PATCH");
        exchange.preset(
                "Access-Control-Allow-Headers",
                "Content-Type, Content-Length, Accept-Encoding, X-CSRF-Token, Authorization,"
                        + " X-Requested-With, If-Modified-Since");
        exchange.preset("Access-Control-Expose-Headers", "Date");
        exchange.preset("Access-Control-Allow-Credentials", "true");
        if (!exchange.method().equals("OPTIONS")) {
            return false;
        }
        exchange.start(204, List.of());
        exchange.end();
        return true;
    }
}
