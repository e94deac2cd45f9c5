package io.jarnetes.apiserver.server.informers;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.FakeEtcdKv;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.Selection;
import io.jarnetes.apiserver.server.storage.TestStorage;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.tests.support.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.ObjectNode;

@Timeout(60)
class InformerTest {

    /** More than a watch buffers, and fewer than the history keeps. */
    private static final int BURST = 3_000;

    private record Secrets(TestStorage test) implements Store {
        @Override
        public GroupResource resource() {
            return new GroupResource("", "secrets");
        }

        @Override
        public ObjectWatch watch(RequestContext context, ListOptions options) {
            String version = options.resourceVersion();
            return test.secrets()
                    .watch(
                            Selection.all(TestStorage.PREFIX),
                            version.isEmpty() ? -1 : Long.parseLong(version),
                            true,
                            options.sendInitialEvents());
        }
    }

    private static final class SlowSink implements Informer.StreamingSink {
        final List<String> calls = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();

        @Override
        public void put(String key, ObjectNode object) {
            calls.add(key);
            released.join();
        }

        @Override
        public void retain(Set<String> keys) {
            calls.add("only " + keys);
        }

        @Override
        public void remove(String key) {
            calls.add("without " + key);
        }
    }

    @Test
    void aSinkThatFallsBehindGetsEachObjectOnce() {
        SlowSink sink = new SlowSink();
        try (TestStorage test = new TestStorage(new FakeEtcdKv(), Encryption.none())) {
            test.create("old");
            try (var _ =
                    Informer.start(
                            new Secrets(test),
                            sink,
                            new Metrics(),
                            new Supervisor(Log.none(), _ -> {}),
                            Log.none())) {
                Eventually.until("the first object", () -> !sink.calls.isEmpty());
                List<String> expected = new ArrayList<>(List.of("old", "only [old]"));
                for (int i = 0; i < BURST; i++) {
                    expected.add("s" + i);
                    test.create(expected.getLast());
                }
                Eventually.until("the cache", () -> test.secrets().lister().count() > BURST);
                sink.released.complete(null);
                Eventually.until("all objects", () -> sink.calls.size() >= expected.size());
                assertThat(sink.calls).isEqualTo(expected);
            }
        }
    }
}
