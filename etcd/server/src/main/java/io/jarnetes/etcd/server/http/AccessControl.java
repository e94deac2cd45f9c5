package io.jarnetes.etcd.server.http;

import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.MemberOptions.HttpAccess;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code --cors} and {@code --host-whitelist}: which web pages may use the API, and by which host
 * names.
 */
final class AccessControl {
    private static final int MISDIRECTED = 421;

    private final HttpAccess rules;
    private final Log log;

    AccessControl(HttpAccess rules, Log log) {
        this.rules = rules;
        this.log = log;
    }

    private static boolean allows(List<String> allowed, String word) {
        return allowed.contains("*") || allowed.contains(word);
    }

    /** The headers that allow a browser to show the response to a page of this origin. */
    Map<String, String> headers(HttpRequestHead request) {
        String origin = allows(rules.origins(), "*") ? "*" : request.header("origin");
        return allows(rules.origins(), origin)
                ? Map.of(
                        "Access-Control-Allow-Origin",
                        origin,
                        "Access-Control-Allow-Methods",
                        "POST, GET, OPTIONS, PUT, DELETE",
                        "Access-Control-Allow-Headers",
                        "accept, content-type, authorization")
                : Map.of();
    }

    /**
     * Refuses requests without TLS that were sent to a host name that isn't allowed. A web page
     * could otherwise let its own name resolve to this member (DNS rebinding). With TLS, the
     * certificate prevents that. Returns null if the request is allowed.
     */
    @Nullable HttpAnswer refusal(HttpRequestHead request) {
        String host = name(request.header("host"));
        if (request.session() != null || allows(rules.hosts(), host)) {
            return null;
        }
        log.warn("rejecting HTTP request to prevent DNS rebinding attacks", "host", host);
        return HttpAnswer.text(
                MISDIRECTED,
                """

                etcd received your request, but the Host header was unrecognized.

                To fix this, choose one of the following options:
                - Enable TLS, then any HTTPS request will be allowed.
                - Add the hostname you want to use to the whitelist in settings.
                  - e.g. etcd --host-whitelist %s

                This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).

                """
                        .formatted(GoQuote.of(host)));
    }

    private static String name(String host) {
        int colon = host.lastIndexOf(':');
        boolean port = colon > host.lastIndexOf(']');
        String name = port ? host.substring(0, colon) : host;
        return name.startsWith("[") && name.endsWith("]")
                ? name.substring(1, name.length() - 1)
                : name;
    }
}
