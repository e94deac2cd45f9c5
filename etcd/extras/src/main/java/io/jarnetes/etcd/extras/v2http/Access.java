package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Checks permissions when authentication is on. Checking a password takes time. */
final class Access {
    private static final String BASIC = "Basic ";

    private final V2Users users;
    private final Function<SSLSession, String> commonName;

    /**
     * @param commonName returns the common name of a client's certificate; empty for none, or if
     *     certificates aren't used for this
     */
    Access(V2Users users, Function<SSLSession, String> commonName) {
        this.users = users;
        this.commonName = commonName;
    }

    private static boolean writes(HttpRequestHead request) {
        return !request.method().equals("GET") && !request.method().equals("HEAD");
    }

    /** The user that the request's password or certificate belongs to; null if there is none. */
    private @Nullable V2User user(HttpRequestHead request) {
        String header = request.header("authorization");
        if (header.isEmpty()) {
            SSLSession session = request.session();
            String name = session == null ? "" : commonName.apply(session);
            return name.isEmpty() ? null : users.find(name);
        }
        if (!header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        try {
            byte[] decoded = Base64.getDecoder().decode(header.substring(BASIC.length()));
            String[] pair = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
            V2User user = pair.length < 2 ? null : users.find(pair[0]);
            return user != null && users.hasPassword(user, pair[1]) ? user : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    boolean mayUseKey(HttpRequestHead request, String key, boolean recursive) {
        V2User user = user(request);
        if (user == null) {
            V2Role guest = users.findRole(V2Role.GUEST);
            return request.header("authorization").isEmpty()
                    && guest != null
                    && guest.allows(key, writes(request), false);
        }
        for (String name : V2Role.orNone(user.roles())) {
            V2Role role = users.findRole(name);
            if (role != null && role.allows(key, writes(request), recursive)) {
                return true;
            }
        }
        return false;
    }

    boolean isRoot(HttpRequestHead request) {
        if (!users.isEnabled()) {
            return true;
        }
        V2User user = user(request);
        return user != null && V2Role.orNone(user.roles()).contains(V2Role.ROOT);
    }
}
