package io.jarnetes.apiserver.server.storage.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.Selection;
import io.jarnetes.apiserver.server.storage.TestStorage;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two API servers on one etcd replace the key a by the key b. */
class KeyRotationTest {

    @TempDir private Path dir;
    private final FakeEtcdKv kv = new FakeEtcdKv();

    private final class Server implements AutoCloseable {
        private final Path file = Files.createTempFile(dir, "keys", ".yaml");
        private Encryption encryption;
        private TestStorage storage;

        Server(String keys) throws IOException {
            write(keys);
            encryption = Encryption.read(file);
            storage = new TestStorage(kv, encryption);
        }

        /** In UTF-16, as Windows PowerShell saves it. */
        private void write(String names) throws IOException {
            List<String> keys =
                    names.chars()
                            .mapToObj(Character::toString)
                            .map(name -> "{name: %s, secret: %s}".formatted(name, name.repeat(32)))
                            .toList();
            Files.writeString(
                    file,
                    "{apiVersion: v1, kind: EncryptionConfig, resources: [{resources: [secrets], providers: [{aesgcm: {keys: %s}}]}]}"
                            .formatted(keys),
                    StandardCharsets.UTF_16);
        }

        void reload(String keys) throws IOException {
            write(keys);
            encryption.reload();
        }

        void restart() throws IOException {
            close();
            encryption = Encryption.read(file);
            storage = new TestStorage(kv, encryption);
        }

        @Override
        public void close() {
            storage.close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void nothingIsLostWhereverTheRotationIsInterrupted(int interrupted) throws Throwable {
        try (Server one = new Server("a");
                Server other = new Server("a")) {
            List<Executable> steps =
                    List.of(
                            () -> one.reload("ab"),
                            () -> other.reload("ab"),
                            () -> one.reload("ba"),
                            () -> other.reload("ba"),
                            () -> one.storage.rewrite(one.storage.list().getFirst().key()),
                            () ->
                                    other.storage
                                            .list()
                                            .forEach(each -> other.storage.rewrite(each.key())),
                            () -> one.reload("b"),
                            () -> other.reload("b"));
            for (int step = 0; step < steps.size(); step++) {
                steps.get(step).execute();
                if (step == interrupted) {
                    one.restart();
                    other.restart();
                }
                one.storage.create("one-" + step);
                other.storage.create("other-" + step);
                assertThat(one.storage.list())
                        .hasSize(2 * step + 2)
                        .hasSameSizeAs(other.storage.list());
            }
            one.restart();
            assertThat(one.storage.list()).hasSize(2 * steps.size());
        }
    }

    @Test
    void aServerThatGetsTheKeyLateRecovers() throws Exception {
        try (Server late = new Server("a");
                Server first = new Server("ba");
                ObjectWatch watch =
                        late.storage
                                .secrets()
                                .watch(Selection.all(TestStorage.PREFIX), -1, false, null)) {
            first.storage.create("s");
            assertThatThrownBy(late.storage::list).hasMessageContaining("unable to transform key");

            late.reload("ba");

            // The watch has missed the Secret, so its client must list again.
            assertThat(watch.next(Duration.ofMinutes(2)))
                    .singleElement()
                    .isInstanceOf(WatchEvent.Failure.class);
            assertThat(late.storage.list()).hasSize(1);
        }
    }
}
