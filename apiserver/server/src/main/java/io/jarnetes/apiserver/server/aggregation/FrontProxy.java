package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.server.authentication.FrontProxyAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authentication.WebSocketTokens;
import io.jarnetes.apiserver.server.endpoints.request.Headers;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.UserHeaders;
import io.jarnetes.net.proxy.ReverseProxy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This server as the front proxy of aggregated servers, which trust its headers about the user.
 *
 * @param identity its present client certificate; null for none
 * @param trusted further headers that those servers believe ({@code --requestheader-*})
 */
public record FrontProxy(
        @Nullable Supplier<Tls.Identity> identity,
        FrontProxyAuthenticator.Settings trusted,
        ReverseProxy.Redirects redirects) {
    private static final String PREFIX = "X-Remote-";

    /**
     * @throws IOException if headers can't carry the user's name or groups unchanged
     */
    static List<Map.Entry<String, String>> headers(UserInfo user) throws IOException {
        return UserHeaders.of(PREFIX, user.name(), user.uid(), user.groups(), user.extra());
    }

    /**
     * The client's headers, without its token and those in which it could claim to be somebody
     * else.
     */
    List<Map.Entry<String, String>> harmless(Headers sent) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        for (String name : sent.names()) {
            if (name.equalsIgnoreCase(WebSocketTokens.HEADER)) {
                headers.add(
                        Map.entry(
                                name, String.join(",", WebSocketTokens.protocols(sent.all(name)))));
            } else if (!HeaderRules.hasPrefix(name, PREFIX)
                    && !HeaderRules.hasPrefix(name, "Impersonate-")
                    && !trusted.namesUser(name)) {
                sent.all(name).forEach(value -> headers.add(Map.entry(name, value)));
            }
        }
        return headers;
    }
}
