package io.jarnetes.base;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SupervisorTest {

    private final ByteArrayOutputStream lines = new ByteArrayOutputStream();
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final Supervisor supervisor =
            new Supervisor(new ZapLog(lines, Log.Level.INFO, "base/test.go:1"), fatal::complete);

    @Test
    void anErrorEndsAThreadsProgram() throws Exception {
        Error error = new OutOfMemoryError("Java heap space");
        Thread thread =
                supervisor.thread(
                        "feed",
                        () -> {
                            throw error;
                        });
        assertThat(thread.isDaemon()).isTrue();
        thread.start();
        assertThat(fatal.get(10, TimeUnit.SECONDS)).isSameAs(error);
    }

    @Test
    void anExceptionIsFatalToVitalWork() {
        RuntimeException failure = new IllegalStateException("no room");
        supervisor
                .vital(() -> {
                    throw failure;
                })
                .run();
        assertThat(fatal).isCompletedWithValue(failure);
    }

    @Test
    void aTimerOutlivesAnException() throws Exception {
        CountDownLatch rounds = new CountDownLatch(3);
        try (var timers = Executors.newSingleThreadScheduledExecutor()) {
            var timer =
                    timers.scheduleAtFixedRate(
                            supervisor.periodic(
                                    "leases",
                                    () -> {
                                        rounds.countDown();
                                        throw new IllegalStateException("not yet");
                                    }),
                            0,
                            1,
                            TimeUnit.MILLISECONDS);
            assertThat(rounds.await(10, TimeUnit.SECONDS)).isTrue();
            timer.cancel(false);
        }
        assertThat(fatal).isNotDone();
        assertThat(lines.toString(StandardCharsets.UTF_8))
                .contains("a periodic task failed", "\"task\":\"leases\"", "not yet");
    }

    @Test
    void anErrorInAChainIsFatal() {
        supervisor.watch(CompletableFuture.failedFuture(new IllegalStateException()));
        assertThat(fatal).isNotDone();
        Error error = new StackOverflowError();
        supervisor.watch(
                CompletableFuture.completedFuture(1)
                        .thenAccept(one -> {
                            throw error;
                        }));
        assertThat(fatal).isCompletedWithValue(error);
    }

    @Test
    void anErrorInATimerIsFatal() {
        Error error = new StackOverflowError();
        supervisor
                .periodic(
                        "leases",
                        () -> {
                            throw error;
                        })
                .run();
        assertThat(fatal).isCompletedWithValue(error);
    }
}
