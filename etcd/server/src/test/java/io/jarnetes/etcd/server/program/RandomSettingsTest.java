package io.jarnetes.etcd.server.program;

import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.InitialClusterFlag;
import io.jarnetes.tests.support.RandomInput;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damaged settings of a member. They are only read. */
@Tag("random")
class RandomSettingsTest {

    private static RandomInput text(String name, String example) {
        return RandomInput.ofText(
                        name,
                        List.of(example),
                        List.of("[", "{", "~", "9", "-", ",", "=", ":", "/", "%", "\n"))
                .refusedWith(BootException.class);
    }

    @Test
    void configFiles(@TempDir Path dir) {
        text(
                        "etcd's configuration files",
                        """
                        {name: a, snapshot-count: 10, listen-client-urls: "http://localhost:1,unix://b:2",
                         log-outputs: [stderr], client-transport-security: {auto-tls: true},
                         grpc-keepalive-interval: 5000000000, feature-gates: InitialCorruptCheck=true}
                        """)
                .feed(
                        300,
                        bytes ->
                                ConfigFile.apply(
                                        Files.write(dir.resolve("etcd.yml"), bytes),
                                        new EtcdFlags()));
    }

    @Test
    void initialClusters() {
        text("initial clusters", "a=http://localhost:1,b=https://[::1]:2,a=unix://c:3")
                .roundTripText(
                        2000,
                        text -> InitialClusterFlag.text(InitialClusterFlag.parse(text)),
                        text -> text);
    }

    @Test
    void logRotation() {
        text("log rotation", "{\"maxsize\":100,\"maxage\":0,\"localtime\":false}")
                .feedText(1000, LogRotation::parse);
    }
}
