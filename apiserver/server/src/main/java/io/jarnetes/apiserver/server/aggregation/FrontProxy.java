package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.server.authentication.FrontProxyAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.UserHeaders;
import io.jarnetes.net.proxy.ReverseProxy;
import java.io.IOException;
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

    /**
     * @throws IOException if headers can't carry the user's name or groups unchanged
     */
    static List<Map.Entry<String, String>> headers(UserInfo user) throws IOException {
        return UserHeaders.of(
                Forwarding.USER_PREFIX, user.name(), user.uid(), user.groups(), user.extra());
    }

    public Forwarding forwarding() {
        return new Forwarding(trusted::namesUser);
    }
}
