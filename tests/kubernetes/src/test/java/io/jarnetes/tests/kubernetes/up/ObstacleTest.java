package io.jarnetes.tests.kubernetes.up;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.Main;
import io.jarnetes.tests.support.Jar;
import io.jarnetes.tests.support.TestPorts;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Obstacles on the machine, for {@code up} as a process: each is reported in one sentence, with
 * exit status 1.
 */
@Tag("kubernetes")
class ObstacleTest {

    private static final int JAVA_8 = 52;

    /** Simulates another Unix as far as Linux allows it: without native sockets and native TLS. */
    private static final List<String> ANOTHER_UNIX =
            List.of(
                    "-Dos.name=Mac OS X",
                    // Without Unsafe, Netty looks up malloc with a constant of macOS, which crashes
                    // Linux's loader.
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Dio.netty.transport.noNative=true",
                    "-Dio.netty.handler.ssl.noOpenSsl=true");

    @TempDir Path dir;

    private static boolean root() {
        return "root".equals(System.getProperty("user.name"));
    }

    private List<String> up(String... more) {
        List<String> words =
                new ArrayList<>(
                        List.of("up", "--ephemeral-ports", "--data-dir", dir + "/disk/data"));
        words.addAll(List.of(more));
        return words;
    }

    private static String refused(Jar jar) throws IOException {
        assertThat(jar.await(60)).as(jar.output()).isEqualTo(1);
        assertThat(jar.output()).doesNotContain("Exception");
        return jar.output();
    }

    @Test
    void anotherUnix() throws IOException {
        try (Jar jar = Jar.start(dir, List.of(), ANOTHER_UNIX, up("--members", "1"))) {
            jar.awaitOutput("ready in ");
            try (Jar second = Jar.start(dir, List.of(), ANOTHER_UNIX, up("--members", "1"))) {
                assertThat(refused(second)).contains("is in use");
            }
            jar.terminate();
            assertThat(jar.await(60)).isZero();
        }
    }

    @Test
    void etcdServesOnASocketFileOnAnotherUnix() throws IOException {
        Path socket = dir.resolve("etcd.sock");
        String url = "unix://" + socket;
        List<String> etcd =
                List.of(
                        "etcd",
                        "--data-dir=" + dir.resolve("data"),
                        "--listen-peer-urls=http://127.0.0.1:" + TestPorts.take(1).getFirst(),
                        "--listen-client-urls=" + url,
                        "--advertise-client-urls=" + url);
        try (Jar member = Jar.start(dir, List.of(), ANOTHER_UNIX, etcd)) {
            member.awaitOutput("serving client traffic");
            try (Jar put =
                    Jar.start(
                            dir,
                            List.of(
                                    "etcdctl",
                                    "--endpoints=" + url,
                                    "--dial-timeout=30s",
                                    "--command-timeout=30s",
                                    "put",
                                    "a",
                                    "1"))) {
                assertThat(put.await(60)).as(put.output()).isZero();
                assertThat(put.output()).isEqualTo("OK\n");
            }
            member.terminate();
            member.await(60);
        }
        assertThat(socket).doesNotExist();
    }

    @Test
    void noPermission() throws IOException {
        Path disk = Files.createDirectories(dir.resolve("disk"));
        Files.setPosixFilePermissions(disk, PosixFilePermissions.fromString("r-xr-xr-x"));
        // Root may write anywhere unless it drops that privilege.
        List<String> prefix =
                root()
                        ? List.of("setpriv", "--bounding-set=-all", "--inh-caps=-all")
                        : List.of("env");
        try (Jar jar = Jar.start(dir, prefix, List.of(), up())) {
            assertThat(refused(jar))
                    .isEqualTo(
                            "up: the data directory can't be created: "
                                    + disk.resolve("data")
                                    + ": permission denied\n");
        }
        assertThat(disk).isEmptyDirectory();
    }

    /**
     * Runs {@code up} on a small file system of its own, and lists the files that are left on it.
     */
    private Jar upOnDisk(String size, String... more) throws IOException {
        Files.createDirectories(dir.resolve("disk"));
        String script =
                "mount -t tmpfs -o size="
                        + size
                        + " tmpfs "
                        + dir.resolve("disk")
                        + " || exit 99; \"$@\"; status=$?; ls -A "
                        + dir.resolve("disk")
                        + " > "
                        + dir.resolve("left")
                        + "; exit $status";
        return Jar.start(dir, withOwnMounts(script), List.of(), up(more));
    }

    /** The script gets the test's folder as $0, and the jar's command as its arguments. */
    private List<String> withOwnMounts(String script) {
        List<String> prefix = new ArrayList<>(List.of("unshare", "--mount"));
        if (!root()) {
            prefix.add("--map-root-user");
        }
        prefix.addAll(List.of("sh", "-c", script, dir.toString()));
        return prefix;
    }

    @Test
    void aFullDisk() throws IOException {
        try (Jar jar = upOnDisk("1m")) {
            assertThat(refused(jar))
                    .isEqualTo(
                            "up: the disk of "
                                    + dir.resolve("disk/data")
                                    + " is full: 1 MB are free, and 3 members of etcd need 196 MB"
                                    + " to start; make room, or choose another --data-dir\n");
        }
        assertThat(dir.resolve("left")).hasContent("");
    }

    @Test
    void statusNamesADiskThatFillsUpAndThenTheStart() throws IOException {
        String script =
"""
set -e
cd "$0"
mkdir disk
mount -t tmpfs -o size=300m tmpfs disk
export JARNETES_DATA_DIR=$PWD/disk/data
"$@" up --ephemeral-ports --members=1 --nodes=0 &
trap 'kill $!; wait' EXIT
eval "$("$@" env --wait 200)"
"$@" etcdctl put precious kept
cat /dev/zero > disk/filler || true
while head -c 1400000 /dev/zero | "$@" etcdctl put big; do :; done
until "$@" status | grep "the disk of $JARNETES_DATA_DIR is full"; do :; done
rm disk/filler
until "$@" status | grep '^  .*member start etcd-1'; do :; done
"$@" member start etcd-1
until "$@" etcdctl get precious; do :; done
""";
        try (Jar jar = Jar.start(dir, withOwnMounts(script), List.of(), List.of())) {
            jar.awaitOutput("precious\nkept");
            assertThat(jar.await(120)).as(jar.output()).isZero();
        }
    }

    @Test
    void anOlderJavaIsToldWhatIsMissing() throws IOException {
        assertThat(Main.refusal("25", "/opt/jdk")).isEmpty();
        assertThat(Main.refusal("26", "/opt/jdk")).isEmpty();
        assertThat(Main.refusal("1.8", "/opt/jdk")).contains("this is Java 8 (");
        assertThat(Main.refusal("17", "/opt/jdk"))
                .isEqualTo(
                        "jarnetes needs Java 25 or newer, and this is Java 17 (/opt/jdk): install a"
                                + " newer one, or point JAVA_HOME at it.");
        // The class that reports this must be loadable by an older Java.
        try (InputStream in =
                Objects.requireNonNull(
                        ObstacleTest.class.getResourceAsStream("/io/jarnetes/Main.class"))) {
            DataInputStream data = new DataInputStream(in);
            assertThat(data.readInt()).isEqualTo(0xCAFEBABE);
            assertThat(data.readUnsignedShort()).isZero();
            assertThat(data.readUnsignedShort()).isEqualTo(JAVA_8);
        }
    }

    @Test
    void aSecondInstance() throws IOException {
        Files.createDirectories(dir.resolve("disk"));
        try (Jar jar = Jar.start(dir, up("--members=1", "--nodes=0"))) {
            jar.awaitOutput("ready in ");
            try (Jar second = Jar.start(dir, up("--members=1", "--nodes=0"))) {
                assertThat(refused(second))
                        .isEqualTo(
                                "up: "
                                        + dir.resolve("disk/data")
                                        + " is in use by a running jarnetes; stop that one, or"
                                        + " choose another --data-dir\n");
            }
            assertThat(dir.resolve("disk/data/jarnetes.env")).exists();
            jar.terminate();
            assertThat(jar.await(10)).isZero();
        }
    }

    @Test
    void stoppedBeforeItIsReady() throws IOException {
        Files.createDirectories(dir.resolve("disk"));
        try (Jar jar = Jar.start(dir, up())) {
            jar.awaitOutput("waiting for ");
            jar.terminate();
            assertThat(jar.await(30)).as(jar.output()).isZero();
        }
        try (Jar jar = Jar.start(dir, up())) {
            jar.awaitOutput("ready in ");
        }
    }
}
