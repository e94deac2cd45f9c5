package io.jarnetes.etcd.server.program;

import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Tls;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.text.flags.FlagException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Configurations for tests. They are made from flags, so they have the program's defaults. */
public final class TestConfigs {
    private TestConfigs() {}

    /** A cluster of one member. */
    public static EtcdConfig member(String name, Path dataDir, URI client, URI peer) {
        return parse(
                "--name=" + name,
                "--data-dir=" + dataDir,
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=" + name + "=" + peer);
    }

    /**
     * Lengthens the election time-out to 120 ticks, so that a stalled thread or disk doesn't depose
     * the leader. The first election and a hand-over don't wait for that time-out.
     */
    public static EtcdConfig steady(EtcdConfig c) {
        EtcdConfig.Timing usual = c.timing();
        var timing =
                new EtcdConfig.Timing(
                        usual.heartbeat(),
                        Duration.ofSeconds(12),
                        true,
                        usual.watchProgressNotify(),
                        usual.warningApply());
        return new EtcdConfig(
                c.name(),
                c.dataDir(),
                c.walDir(),
                c.urls(),
                c.cluster(),
                timing,
                c.storage(),
                c.limits(),
                c.clientTls(),
                c.peerTls(),
                c.auth(),
                c.compatibility(),
                c.metricsExtensive(),
                c.options());
    }

    public static MemberOptions defaultOptions() {
        return parse().options();
    }

    public static Tls mutualTls(Path cert, Path key, Path ca) {
        return new Tls(cert, key, ca, true, false, null, Tls.NONE.admission(), Tls.NONE.protocol());
    }

    private static EtcdConfig parse(String... words) {
        EtcdFlags given = new EtcdFlags();
        try {
            given.flags.parse(List.of(words));
        } catch (FlagException e) {
            throw new IllegalArgumentException(e);
        }
        return new ConfigFromFlags(given).config();
    }
}
