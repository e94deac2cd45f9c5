package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.http.Loops;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Followed;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.SslContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens connections to etcd. */
@FunctionalInterface
interface EtcdConnector {

    EtcdConnection connect(ApiServerConfig.Etcd etcd, Loops loops);

    /** Over gRPC, as the flags say. */
    static EtcdConnection overGrpc(ApiServerConfig.Etcd etcd, Loops loops, Log log) {
        return EtcdConnection.open(
                etcd.endpoints(), Storage.keyPrefix(etcd.prefix()), tls(etcd), loops.group(), log);
    }

    /** Follows the files, as upstream reads them for each connection. */
    static @Nullable SslContext tls(ApiServerConfig.Etcd etcd) {
        Path authorities = etcd.authorities();
        Path certificate = etcd.certificate();
        Path key = etcd.key();
        boolean given = authorities != null || certificate != null || key != null;
        boolean secure =
                etcd.endpoints().stream()
                        .map(endpoint -> EtcdConnection.url(endpoint, given).getScheme())
                        .anyMatch(List.of("https", "unixs")::contains);
        if (!secure) {
            // The file isn't used, but upstream refuses to start if it can't be read.
            if (authorities != null) {
                Pem.certificates(authorities);
            }
            return null;
        }
        List<Path> files =
                Stream.of(authorities, certificate, key).filter(Objects::nonNull).toList();
        return Tls.following(
                new Followed<>(
                        files,
                        () ->
                                Tls.client(
                                        certificate == null || key == null
                                                ? null
                                                : Tls.Identity.read(certificate, key),
                                        authorities == null
                                                ? Tls.systemAuthorities()
                                                : Pem.certificates(authorities),
                                        "h2")));
    }
}
