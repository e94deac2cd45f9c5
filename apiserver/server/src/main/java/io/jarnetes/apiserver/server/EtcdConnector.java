package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.http.Loops;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Opens connections to etcd. */
@FunctionalInterface
interface EtcdConnector {

    EtcdConnection connect(ApiServerConfig.Etcd etcd, Loops loops);

    /** Over gRPC, as the flags say. */
    static EtcdConnection overGrpc(ApiServerConfig.Etcd etcd, Loops loops) {
        return EtcdConnection.open(etcd.endpoints(), tls(etcd), loops.group());
    }

    /** Follows the files, as upstream reads them for each connection. */
    static @Nullable SslContext tls(ApiServerConfig.Etcd etcd) {
        Path authorities = etcd.authorities();
        Path certificate = etcd.certificate();
        Path key = etcd.key();
        boolean secure = etcd.endpoints().stream().anyMatch(url -> url.startsWith("https:"));
        if (!secure) {
            // The file isn't used, but upstream refuses to start if it can't be read.
            if (authorities != null) {
                Pem.certificates(authorities);
            }
            return null;
        }
        if (authorities == null) {
            throw new IllegalArgumentException(
                    "--etcd-cafile is needed for https endpoints of --etcd-servers");
        }
        if (certificate == null || key == null) {
            return Tls.following(
                    new Followed<>(
                            List.of(authorities),
                            () -> Tls.client(null, Pem.certificates(authorities), "h2")));
        }
        return Tls.following(
                new Followed<>(
                        List.of(authorities, certificate, key),
                        () ->
                                Tls.client(
                                        Tls.Identity.read(certificate, key),
                                        Pem.certificates(authorities),
                                        "h2")));
    }
}
