package io.jarnetes.apiserver.server;

import dagger.Module;
import dagger.Provides;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.ServiceAccountKeys;
import io.jarnetes.apiserver.server.bootstrap.Identity;
import io.jarnetes.apiserver.server.http.Auditor;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.encryption.ReloadMetrics;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.os.Platform;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import org.jspecify.annotations.Nullable;

/** Everything that is read from files. */
@Module
interface FilesModule {

    @Provides
    @Singleton
    static AdvertiseAddress advertise(ApiServerConfig config) {
        return AdvertiseAddress.choose(config.serving().advertise(), config.serving().bind());
    }

    @Provides
    @Singleton
    static ServingCertificate certificate(
            ApiServerConfig config, AdvertiseAddress advertise, Log log) {
        return read(() -> ServingCertificate.of(config.serving(), advertise.host(), log));
    }

    @Provides
    @Singleton
    static AccessFiles accessFiles(
            ApiServerConfig config, Closer closer, Metrics metrics, Log log) {
        return closer.add(read(() -> AccessFiles.read(config, metrics, log)), AccessFiles::close);
    }

    /** The keys that verify service accounts' tokens. */
    @Provides
    static ServiceAccountKeys keys(AccessFiles files) {
        return files.keys();
    }

    /** The storage closes it. */
    @Provides
    @Singleton
    static Encryption encryption(ApiServerConfig config, Metrics metrics, Clock clock) {
        Path file = config.etcd().encryptionConfig();
        if (file == null) {
            return Encryption.none();
        }
        Encryption encryption = read(() -> Encryption.read(file));
        encryption.measure(
                new ReloadMetrics(metrics, Identity.name(Platform.current().hostName()), clock));
        return encryption;
    }

    /** Null where nothing is to be recorded. */
    @Provides
    @Singleton
    static @Nullable Auditor auditor(AuditSetup setup, Closer closer) {
        Auditor auditor = read(setup::open);
        return auditor == null ? null : closer.add(auditor, Auditor::close);
    }

    /** Reads a file. */
    @FunctionalInterface
    interface Reader<T extends @Nullable Object> {
        T read() throws IOException;
    }

    /**
     * Dagger lets no method of a module declare exceptions, so this one is wrapped. {@link
     * ApiServer#start} unwraps it.
     */
    static <T extends @Nullable Object> T read(Reader<T> files) {
        try {
            return files.read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
