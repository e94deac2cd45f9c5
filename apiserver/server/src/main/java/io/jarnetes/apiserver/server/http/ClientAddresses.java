package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.server.endpoints.request.Headers;
import io.jarnetes.text.GoIp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Where a request comes from, for audit events and for aggregated servers. */
final class ClientAddresses {
    private static final String FORWARDED = "X-Forwarded-For";

    private ClientAddresses() {}

    /** The valid addresses that proxies name in headers, then that of the connection. */
    static List<String> of(ServerExchange exchange) {
        List<String> addresses = new ArrayList<>();
        Stream.of(exchange.headers().get(FORWARDED, "").split(","))
                .map(String::strip)
                .filter(ClientAddresses::isAddress)
                .forEach(addresses::add);
        String real = exchange.headers().get("X-Real-Ip", "").strip();
        if (isAddress(real) && !addresses.contains(real)) {
            addresses.add(real);
        }
        if (addresses.isEmpty() || !addresses.getLast().equals(peer(exchange))) {
            addresses.add(peer(exchange));
        }
        return addresses;
    }

    /**
     * The request's headers, with the connection's address and the audit ID, as a proxy passes them
     * on.
     */
    static Headers withOrigin(ServerExchange exchange) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String name : exchange.headers().names()) {
            headers.put(name, exchange.headers().getAll(name));
        }
        List<String> claimed = headers.get(FORWARDED);
        String before = claimed == null ? "" : String.join(", ", claimed) + ", ";
        headers.put(FORWARDED, List.of(before + peer(exchange)));
        headers.put("Audit-Id", List.of(exchange.auditId()));
        return new Headers(headers);
    }

    private static boolean isAddress(String text) {
        return !text.isEmpty() && GoIp.sloppy(text) != null;
    }

    private static String peer(ServerExchange exchange) {
        return exchange.connection().remote().getAddress().getHostAddress();
    }
}
