package io.jarnetes.os;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PlatformTest {

    private static final int SIZE = 1 << 16;

    @TempDir Path dir;

    /** Linux also has the calls that the other two make for files. */
    static Stream<Platform> platforms() {
        return OS.LINUX.isCurrentOs()
                ? Stream.of(new Linux(), new MacOs(), new Windows())
                : Stream.of(Platform.current());
    }

    private FileChannel open() throws IOException {
        return FileChannel.open(dir.resolve("db"), CREATE, READ, WRITE);
    }

    @ParameterizedTest
    @MethodSource("platforms")
    void aFileIsExtendedWithZeros(Platform platform) throws IOException {
        try (FileChannel channel = open();
                SystemFile file = platform.systemFile(dir.resolve("db"), channel, true)) {
            channel.write(ByteBuffer.wrap(new byte[] {1, 2, 3}), 0);
            assertThat(file.allocate(SIZE) ? SIZE : 3).isEqualTo(channel.size());
            file.extend(2 * SIZE);
        }
        assertThat(Files.readAllBytes(dir.resolve("db")))
                .hasSize(2 * SIZE)
                .startsWith(1, 2, 3, 0)
                .endsWith(0);
    }

    @ParameterizedTest
    @MethodSource("platforms")
    void aLockIsHeldUntilTheFileIsClosedAndStopsNoReader(Platform platform) throws IOException {
        Path path = Files.writeString(dir.resolve("db"), "text");
        for (LockKind kind : List.of(LockKind.FLOCK, LockKind.OPEN_FILE_DESCRIPTION)) {
            try (FileChannel other = open();
                    SystemFile second = platform.systemFile(path, other, true)) {
                try (FileChannel channel = open();
                        SystemFile first = platform.systemFile(path, channel, true)) {
                    assertThat(first.tryLock(kind)).isTrue();
                    assertThat(path).hasContent("text");
                    assertThat(second.tryLock(kind)).isFalse();
                }
                assertThat(second.tryLock(kind)).isTrue();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("platforms")
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aProcessThatIsStartingKeepsNoLockOfAClosedFile(Platform platform) throws Exception {
        for (LockKind kind : List.of(LockKind.FLOCK, LockKind.OPEN_FILE_DESCRIPTION)) {
            try (ExecutorService starter = Executors.newSingleThreadExecutor()) {
                Future<?> starts =
                        starter.submit(() -> {
                            for (int i = 0; i < 50; i++) {
                                new ProcessBuilder("true").start().waitFor();
                            }
                            return null;
                        });
                do {
                    try (FileChannel channel = open();
                            SystemFile file =
                                    platform.systemFile(dir.resolve("db"), channel, true)) {
                        assertThat(file.tryLock(kind)).as("%s", kind).isTrue();
                    }
                } while (!starts.isDone());
                starts.get();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("platforms")
    void readersShareALockThatStopsAWriter(Platform platform) throws IOException {
        Path path = dir.resolve("db");
        try (FileChannel a = open();
                FileChannel b = open();
                FileChannel c = open();
                SystemFile first = platform.systemFile(path, a, false);
                SystemFile second = platform.systemFile(path, b, false);
                SystemFile writer = platform.systemFile(path, c, true)) {
            assertThat(first.tryLock(LockKind.FLOCK_SHARED)).isTrue();
            assertThat(second.tryLock(LockKind.FLOCK_SHARED)).isTrue();
            assertThat(writer.tryLock(LockKind.FLOCK)).isFalse();
        }
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void errorsOfSystemCallsAreWordedAsInGo() {
        assertThatThrownBy(() -> new UnixFile(dir, true, 0)).hasMessage("open: is a directory");
        assertThat(Errno.text(28)).isEqualTo("no space left on device");
        assertThat(Errno.text(122)).isEqualTo("disk quota exceeded");
        assertThat(Errno.text(4242)).isEqualTo("errno 4242");
    }

    @Test
    void aTerminalWithoutASizeHasNoWidth() {
        assertThat(Unix.columns("24 16\n")).hasValue(16);
        assertThat(Unix.columns("0 0")).isEmpty();
        assertThat(Unix.columns("")).isEmpty();
    }

    @Test
    void windowsFindsTheArgumentsAfterTheProgram() {
        List<String> given = List.of("?");
        assertThat(
                        Windows.afterProgram(
                                List.of("java", "-Xmx1g", "-jar", "j.jar", "-jar", "я"), given))
                .containsExactly("-jar", "я");
        assertThat(
                        Windows.afterProgram(
                                List.of("java", "-cp", "j.jar", "io.jarnetes.Main", "*"), given))
                .containsExactly("*");
        assertThat(Windows.afterProgram(List.of("java", "@all", "-jar", "я"), given))
                .isEqualTo(given);
    }

    @Test
    void windowsDeliversARequestToStop() throws InterruptedException {
        CountDownLatch stopped = new CountDownLatch(1);
        new Windows().listenForStop(dir, stopped::countDown);
        assertThat(stopped.getCount()).isOne();

        assertThat(new Windows().requestStop(ProcessHandle.current(), dir)).isTrue();
        stopped.await();
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void theHostNameIsThatOfUname() throws IOException {
        try (var uname = new ProcessBuilder("uname", "-n").start().inputReader(UTF_8)) {
            assertThat(uname.readLine())
                    .isEqualTo(new Linux().hostName())
                    .isEqualTo(new MacOs().hostName());
        }
    }

    /** The variable has the name in capitals, cut to 15 characters. */
    @Test
    @EnabledOnOs(OS.WINDOWS)
    void theHostNameIsTheComputersName() {
        assertThat(new Windows().hostName()).startsWithIgnoringCase(System.getenv("COMPUTERNAME"));
    }
}
