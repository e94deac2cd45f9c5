package io.jarnetes.kubeclient.component;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.AwakeClock;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.FakeApiServer;
import io.jarnetes.kubeclient.FakeStore;
import io.jarnetes.kubeclient.ManualClock;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class LeaderElectorTest {

    private static final Duration RETRY = Duration.ofMillis(5);

    private final ManualClock wall = new ManualClock(Instant.parse("2026-01-01T12:00:00Z"));
    private final ManualClock monotonic = new ManualClock(Instant.EPOCH);
    private final FakeStore store = new FakeStore(wall, 1);
    @AutoClose private final FakeApiServer server = new FakeApiServer(store, List.of());
    @AutoClose private final ApiClient client = server.client();

    private LeaderElector elector(String identity) {
        return elector(identity, Log.none());
    }

    private LeaderElector elector(String identity, Log log) {
        return new LeaderElector(
                client,
                new LeaderElector.Settings(
                        "kube-system",
                        "lock",
                        identity,
                        Duration.ofSeconds(15),
                        Duration.ofSeconds(10),
                        RETRY),
                wall,
                monotonic,
                log);
    }

    private String holder() {
        return store.get(Resource.LEASES, "kube-system", "lock").text("spec", "holderIdentity");
    }

    private static Thread run(LeaderElector elector) {
        return Thread.ofVirtual()
                .start(() -> {
                    try {
                        elector.acquire();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    } catch (StoppedException e) {
                        // The test interrupted the thread in the middle of a request.
                    }
                });
    }

    @Test
    void expiredLeaseIsTakenOverEvenIfTheClockIsSetBack() throws Exception {
        elector("first").acquire();
        LeaderElector standby = elector("second");
        assertThat(standby.tryOnce()).isFalse();
        wall.advance(Duration.ofHours(-2));
        monotonic.advance(Duration.ofSeconds(14));
        assertThat(standby.tryOnce()).isFalse();
        assertThat(holder()).isEqualTo("first");
        monotonic.advance(Duration.ofSeconds(2));
        standby.acquire();
        assertThat(holder()).isEqualTo("second");
        assertThat(store.get(Resource.LEASES, "kube-system", "lock").text("spec", "renewTime"))
                .startsWith("2026-01-01T10:00:00");
    }

    @Test
    void renewedLeaseIsNotTakenOverIfTheClockIsSetForward() throws Exception {
        elector("first").acquire();
        LeaderElector standby = elector("second");
        assertThat(standby.tryOnce()).isFalse();
        wall.advance(Duration.ofHours(2));
        assertThat(standby.tryOnce()).isFalse();
        assertThat(holder()).isEqualTo("first");
    }

    @Test
    void leaseThatChangedUnseenIsRenewedInTheSameTry() throws Exception {
        LeaderElector holder = elector("first");
        holder.acquire();
        // This is what a renewal leaves behind if its answer is lost.
        wall.advance(Duration.ofSeconds(2));
        elector("first").acquire();
        wall.advance(Duration.ofSeconds(5));
        assertThat(holder.tryOnce()).isTrue();
        assertThat(store.get(Resource.LEASES, "kube-system", "lock").text("spec", "renewTime"))
                .startsWith("2026-01-01T12:00:07");
    }

    @Test
    void leaseThatAnotherHasTakenIsNotRenewed() throws Exception {
        LeaderElector holder = elector("first");
        holder.acquire();
        ObjectNode taken = store.get(Resource.LEASES, "kube-system", "lock").copy();
        taken.withObjectProperty("spec").put("holderIdentity", "second");
        client.update(Resource.LEASES, taken);
        holder.renew();
        assertThat(holder()).isEqualTo("second");
    }

    @Test
    void standbyIsToldOnceThatTheServerAnswers() throws Exception {
        AtomicInteger reached = new AtomicInteger();
        elector("first").acquire(reached::incrementAndGet);
        assertThat(reached).hasValue(1);
        FutureTask<Void> standby =
                new FutureTask<>(() -> {
                    elector("second").acquire(reached::incrementAndGet);
                    return null;
                });
        int asked = server.requests();
        Thread.startVirtualThread(standby);
        Eventually.until("more requests", () -> server.requests() > asked + 2);
        assertThat(reached).hasValue(2);
        assertThat(holder()).isEqualTo("first");
        standby.cancel(true);
    }

    @Test
    void unreachableServerIsLoggedOnce() throws Exception {
        server.close();
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        Log log = new KlogLog(said, false, 0, "test");
        Thread waiting = run(elector("first", log));
        Eventually.until(
                "the error in the log",
                () -> {
                    monotonic.advance(Duration.ofSeconds(1));
                    return said.toString(UTF_8).contains("error retrieving resource lock");
                });
        waiting.interrupt();
        waiting.join(Duration.ofSeconds(30));
        assertThat(said.toString(UTF_8))
                .containsOnlyOnce("error retrieving resource lock kube-system/lock: ");
    }

    @Test
    void refusalIsLoggedAfterAnotherError() throws Exception {
        AtomicInteger tries = new AtomicInteger();
        server.refuse(ask -> {
            monotonic.advance(Duration.ofSeconds(3));
            return switch (tries.incrementAndGet()) {
                case 1, 2, 3 -> ApiException.of(504, Json.of("message", "timed out"));
                case 4, 5 -> ApiException.of(403, Json.of("message", "forbidden"));
                default -> null;
            };
        });
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        elector("first", new KlogLog(said, false, 0, "test")).acquire();
        assertThat(said.toString(UTF_8))
                .containsOnlyOnce("timed out")
                .containsOnlyOnce("forbidden");
    }

    @Test
    void serverThatStaysBrokenIsAskedLessOften() {
        assertThat(LeaderElector.pauseAfter(Duration.ofSeconds(5))).hasMillis(25);
        assertThat(LeaderElector.pauseAfter(Duration.ofMinutes(1))).hasMillis(300);
        assertThat(LeaderElector.pauseAfter(Duration.ofDays(1))).hasMillis(1000);
    }

    /** A request that was on its way when the process was stopped has timed out when it wakes. */
    @Test
    void aPauseDuringARenewalDoesNotCostTheLease() throws Exception {
        LeaderElector holder =
                new LeaderElector(
                        client,
                        new LeaderElector.Settings(
                                "kube-system",
                                "lock",
                                "first",
                                Duration.ofSeconds(15),
                                Duration.ofSeconds(10),
                                RETRY),
                        wall,
                        new AwakeClock(monotonic, Duration.ofSeconds(1)).withZone(ZoneOffset.UTC),
                        Log.none());
        holder.acquire();
        AtomicInteger tries = new AtomicInteger();
        server.refuse(ask -> {
            if (tries.incrementAndGet() > 1) {
                return null;
            }
            monotonic.advance(Duration.ofMinutes(2));
            return ApiException.of(504, Json.of("code", 504));
        });
        FutureTask<Void> renewing =
                new FutureTask<>(() -> {
                    holder.renew();
                    return null;
                });
        Thread.ofPlatform().daemon().start(renewing);
        Eventually.until("further renewals", () -> tries.get() > 3 || renewing.isDone());
        assertThat(renewing.isDone()).isFalse();

        // A server that fails while the process runs still ends the leadership.
        server.refuse(ask -> {
            monotonic.advance(Duration.ofSeconds(1));
            return ApiException.of(504, Json.of("code", 504));
        });
        Eventually.until("the lease to be lost", renewing::isDone);
    }

    @Test
    void requestsGetTheWholeDeadlineWhileAnswersAreSlow() throws Exception {
        LeaderElector holder = elector("first");
        holder.acquire();
        assertThat(holder.requestLimit()).isEqualTo(Duration.ofSeconds(5));
        server.refuse(ask -> {
            monotonic.advance(Duration.ofSeconds(3));
            return null;
        });
        assertThat(holder.tryOnce()).isTrue();
        assertThat(holder.requestLimit()).isEqualTo(Duration.ofSeconds(10));
        monotonic.advance(Duration.ofMinutes(3));
        assertThat(holder.requestLimit()).isEqualTo(Duration.ofSeconds(5));
    }
}
