package io.jarnetes.etcd.server.tasks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.net.Sockets;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Map;

/**
 * Tells the leader on whose behalf a follower asks. Upstream passes on only tokens. Our members
 * also pass on the name in a client's certificate, which the leader believes only if nobody but
 * members can reach its peer port.
 */
public final class ForwardedCaller {
    private static final String TOKEN = "Authorization";
    private static final String COMMON_NAME = "X-Jarnetes-Common-Name";

    private ForwardedCaller() {}

    static Map<String, String> headers(Caller caller) {
        return caller.token().isEmpty()
                ? Map.of(COMMON_NAME, URLEncoder.encode(caller.commonName(), UTF_8))
                : Map.of(TOKEN, caller.token());
    }

    public static Caller of(HttpHeaders headers, EtcdConfig config) {
        boolean verified =
                config.peerTls().trustedCa() != null
                        && config.urls().listenPeer().stream().allMatch(Sockets::isSecure);
        return new Caller(
                headers.get(TOKEN, ""),
                verified ? URLDecoder.decode(headers.get(COMMON_NAME, ""), UTF_8) : "");
    }
}
