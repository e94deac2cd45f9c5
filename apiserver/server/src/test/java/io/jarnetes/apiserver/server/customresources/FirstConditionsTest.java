package io.jarnetes.apiserver.server.customresources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import io.jarnetes.base.log.Log;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The creation of a CRD succeeds even if its conditions never come. */
@Timeout(60)
class FirstConditionsTest {

    private static final GroupResource RESOURCE = new GroupResource("", "definitions");
    private static final Duration TIME_LEFT = Duration.ofMillis(100);

    private static void create(Store store) {
        RequestContext context = RequestContext.internal("");
        Clock clock = Clock.fixed(context.deadline().minus(TIME_LEFT), ZoneOffset.UTC);
        new FirstConditions(store, clock, Log.none()).afterCreation(context, Json.definition("{}"));
    }

    @Test
    void aRefusedWatchIsNoError() {
        assertDoesNotThrow(() -> create(() -> RESOURCE));
    }

    @Test
    void theWaitEndsBeforeTheRequestTimesOut() {
        SilentStore store = new SilentStore();
        create(store);
        assertThat(store.closed).isTrue();
    }

    private static final class SilentStore implements Store, ObjectWatch {
        private boolean closed;

        @Override
        public GroupResource resource() {
            return RESOURCE;
        }

        @Override
        public ObjectWatch watch(RequestContext context, ListOptions options) {
            return this;
        }

        @Override
        public List<WatchEvent> next(Duration timeout) {
            assertThat(timeout).isLessThanOrEqualTo(TIME_LEFT.dividedBy(2));
            return List.of();
        }

        @Override
        public List<WatchEvent> lastBookmark() {
            return List.of();
        }

        @Override
        public boolean ended() {
            return closed;
        }

        @Override
        public void close() {
            closed = true;
        }
    }
}
