package io.jarnetes.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.JavaCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JDK reads its DNS settings only once, so this test starts a new JVM. */
final class NameLookUpTest {
    private static final String HOSTS = "jdk.net.hosts.file";

    @Test
    void aNewNameAndANewAddressAreSeenAtOnce(@TempDir Path folder) throws IOException {
        List<String> flags = List.of("-D" + HOSTS + "=" + folder.resolve("hosts"));
        Process process =
                new ProcessBuilder(JavaCommand.fromClassPath(flags, LookUps.class.getName()))
                        .redirectErrorStream(true)
                        .start();

        assertThat(process.inputReader(UTF_8).lines())
                .containsSequence("unknown", "127.0.0.2", "127.0.0.3");
    }

    static final class LookUps {
        private LookUps() {}

        public static void main(String[] args) throws IOException {
            Launcher.prepareProcess(List.of());
            for (String hosts : List.of("", "127.0.0.2 etcd-2", "127.0.0.3 etcd-2")) {
                Files.writeString(Path.of(System.getProperty(HOSTS)), hosts);
                try {
                    System.out.println(InetAddress.getByName("etcd-2").getHostAddress());
                } catch (UnknownHostException e) {
                    System.out.println("unknown");
                }
            }
        }
    }
}
