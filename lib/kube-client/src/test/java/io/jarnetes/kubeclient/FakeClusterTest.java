package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The tests of all controllers rely on what {@link FakeCluster#settle} promises. */
class FakeClusterTest {
    @AutoClose private final FakeCluster cluster = new FakeCluster(1, List.of());
    @AutoClose private final ApiClient client = cluster.server().client();

    @AutoClose
    private final Informers informers = new Informers(client, Log.none(), cluster.supervisor());

    private final Tasks tasks = Tasks.of("tasks", cluster.supervisor());
    private ReconcileLoop.Reconciler<String> reconciler = _ -> {};

    @AutoClose
    private final ReconcileLoop<String> loop =
            new ReconcileLoop<>(
                    "maps",
                    2,
                    cluster.time(),
                    Log.none(),
                    cluster.supervisor(),
                    key -> reconciler.reconcile(key));

    private void start(ReconcileLoop.Reconciler<String> work) {
        reconciler = work;
        loop.start();
    }

    private void create(String name) {
        client.create(Resource.CONFIG_MAPS, "ns", Json.of("metadata", Json.of("name", name)));
    }

    @Test
    void workIsFollowedThroughWatchesQueuesTasksAndRequests() {
        start(name -> {
            int next = Integer.parseInt(name) + 1;
            if (next % 50 == 25) {
                cluster.server().breakWatches();
            }
            if (next % 50 != 0) {
                tasks.start(() -> create(Integer.toString(next)));
            }
        });
        informers.of(Resource.CONFIG_MAPS).handle(Informer.Handler.of(map -> loop.add(map.name())));

        for (int first = 0; first < 200; first += 50) {
            create(Integer.toString(first));
            cluster.settle();
            assertThat(cluster.store().list(Resource.CONFIG_MAPS, "ns")).hasSize(first + 50);
        }
    }

    @Test
    void onlyEventsAfterAHoldAreHeldBack() {
        Informer maps = informers.of(Resource.CONFIG_MAPS);
        cluster.settle();
        create("before");
        cluster.server().hold(Resource.CONFIG_MAPS);
        create("after");

        cluster.settle();
        assertThat(maps.list()).extracting(KubeObject::name).containsExactly("before");

        cluster.server().release(Resource.CONFIG_MAPS);
        cluster.settle();
        assertThat(maps.list()).hasSize(2);
    }

    @Test
    void theTimeMovesOnlyAtRestAndFiresTheTimersThatAreDue() {
        List<Long> seconds = new CopyOnWriteArrayList<>();
        start(key -> {
            create("map-" + seconds.size());
            seconds.add(
                    Duration.between(FakeCluster.START, cluster.time().clock().instant())
                            .toSeconds());
            loop.addAfter(key, Duration.ofSeconds(10));
        });
        loop.add("key");

        cluster.advance(Duration.ofSeconds(10).minusNanos(1));
        assertThat(seconds).containsExactly(0L);
        cluster.advance(Duration.ofNanos(1));
        assertThat(seconds).containsExactly(0L, 10L);
    }

    @Test
    void failedWorkIsRetriedAndLastingFailuresComeToRest() {
        AtomicBoolean broken = new AtomicBoolean(true);
        AtomicInteger successes = new AtomicInteger();
        start(_ -> {
            if (broken.get()) {
                throw ApiException.of(500, Json.of());
            }
            successes.incrementAndGet();
        });
        loop.add("key");
        tasks.start(() -> {
            while (broken.get()) {
                tasks.backOff(Duration.ofDays(1));
            }
            successes.incrementAndGet();
        });

        cluster.settle();
        assertThat(successes).hasValue(0);

        broken.set(false);
        cluster.settle();
        assertThat(successes).hasValue(2);
    }

    @Test
    void aQueueThatNeverRestsIsNamed() {
        start(key -> loop.addAfter(key, Duration.ofSeconds(-1)));
        loop.add("key");

        assertThatThrownBy(cluster::settle)
                .hasMessageStartingWith("queue maps never comes to rest");
    }

    @Test
    void aConditionThatDoesNotHoldAtRestFails() {
        assertThatThrownBy(() -> cluster.until("a miracle", () -> false))
                .hasMessage("everything is at rest, without a miracle");
    }

    @Test
    void aFatalErrorFailsTheTest() {
        start(key -> {
            throw new StackOverflowError(key);
        });
        loop.add("deep");

        assertThatThrownBy(cluster::settle).hasRootCauseMessage("deep");
    }
}
