package io.jarnetes.tests.etcd.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.reader.KeyReader;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads keys and their history from members of all versions. */
@Tag("etcd")
class KeyReaderTest {

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"ours", "3.4.23", "3.5.16", "3.6"})
    void readsTheHistoryBeforeAndAfterACompaction(String version) {
        Place place = Place.cluster(folder, 1).getFirst();
        ServerProgram serverProgram =
                version.equals("ours") ? ServerProgram.ours("3.6") : ServerProgram.theirs(version);
        try (Server server = Server.start(serverProgram, place);
                KeyReader reader = reader(place)) {
            for (String line :
                    List.of("put a 1", "put b 1", "put a 2", "del a", "put a 3", "del b")) {
                call(place, line);
            }
            assertThat(history(reader, "a")).containsExactly("2:1", "4:2", "5:-", "6:3");
            assertThat(history(reader, "b")).containsExactly("3:1", "7:-");
            assertThat(history(reader, "c")).isEmpty();
            assertThat(reader.get("a", 4)).satisfies(KeyReaderTest::isTheSecond);
            assertThat(reader.get("a", 5)).isNull();
            call(place, "compact 4");
            assertThat(history(reader, "a")).containsExactly("4:2", "5:-", "6:3");
            assertThat(history(reader, "b")).containsExactly("3:1", "7:-");
            assertThatThrownBy(() -> reader.get("a", 3))
                    .isInstanceOf(ReadException.class)
                    .hasMessageContaining("has been compacted");
            List<String> keys = new ArrayList<>();
            reader.keys("a", 0, found -> keys.add(found.key()));
            assertThat(keys).containsExactly("a");
            List<Long> revisions = new ArrayList<>();
            reader.replay(4, 6, change -> revisions.add(change.after().revision()));
            assertThat(revisions).containsExactly(5L, 6L);
            assertThat(reader.size().inUse()).isBetween(1L, reader.size().bytes());
            server.end(false);
        }
    }

    private static void isTheSecond(Pair written) {
        assertThat(written.value()).isEqualTo("2".getBytes(UTF_8));
        assertThat(written.created()).isEqualTo(2);
        assertThat(written.version()).isEqualTo(2);
    }

    private static KeyReader reader(Place place) {
        Duration time = Duration.ofSeconds(10);
        return new KeyReader(
                new ClientConfig(List.of(place.clientUrl()), time, time, time, 0, 0, null, null));
    }

    private static void call(Place place, String line) {
        Ctl.Running call =
                new Ctl.Ours("3.6")
                        .start(
                                List.of(line.split(" ")),
                                Map.of("ETCDCTL_ENDPOINTS", place.clientUrl()),
                                "");
        assertThat(call.await()).as(line + call.err()).isZero();
    }

    /** Revisions and values. */
    private static List<String> history(KeyReader reader, String key) {
        List<Pair> writes = new ArrayList<>();
        reader.history(key, writes::add);
        return writes.stream()
                .map(each ->
                        each.revision()
                                + ":"
                                + (each.deleted() ? "-" : new String(each.value(), UTF_8)))
                .toList();
    }
}
