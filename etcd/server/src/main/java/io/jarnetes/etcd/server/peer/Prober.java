package io.jarnetes.etcd.server.peer;

import io.jarnetes.base.Rhythm;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.net.PeerDialer;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.peer.protocol.PeerHeaders;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Requests {@code /raft/probing} from a peer every few seconds, to measure the round-trip time and
 * compare the clocks.
 */
final class Prober {
    private static final Duration INTERVAL =
            Duration.ofMillis(PeerDialer.READ_TIMEOUT_MILLIS - 1000);
    private static final Duration MAX_CLOCK_DRIFT = Duration.ofSeconds(1);
    private static final Pattern NOW = Pattern.compile("\"Now\":\"([^\"]+)\"");

    private final PeerContext context;
    private final PeerHttpClient client;
    private final long peer;
    private final UrlPicker urls;
    private @Nullable ScheduledFuture<?> timer;

    private volatile boolean probing;

    Prober(PeerContext context, long peer, UrlPicker urls) {
        this.context = context;
        this.client = new PeerHttpClient(context.dialer());
        this.peer = peer;
        this.urls = urls;
    }

    void start() {
        timer =
                context.dialer()
                        .nextLoop()
                        .scheduleAtFixedRate(
                                Rhythm.skippingMissed(
                                        INTERVAL,
                                        context.supervisor().periodic("probe", this::probe)),
                                // A peer that starts with this member needs a moment to listen.
                                INTERVAL.plus(Rhythm.untilNext(INTERVAL)).toNanos(),
                                INTERVAL.toNanos(),
                                TimeUnit.NANOSECONDS);
    }

    void stop() {
        ScheduledFuture<?> running = timer;
        if (running != null) {
            running.cancel(false);
        }
    }

    private void probe() {
        if (probing) {
            return;
        }
        probing = true;
        URI base = urls.pick();
        long begin = System.nanoTime();
        client.request(
                        "GET",
                        base.resolve(PeerHeaders.PROBING),
                        Map.of(),
                        new byte[0],
                        PeerDialer.READ_TIMEOUT_MILLIS)
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        urls.unreachable(base);
                    }
                    done(begin, response, failure);
                });
    }

    private void done(
            long begin, PeerHttpClient.@Nullable Response response, @Nullable Throwable failure) {
        probing = false;
        Duration rtt = Duration.ofNanos(System.nanoTime() - begin);
        if (response == null || response.status() != 200) {
            String error =
                    response != null
                            ? "got unexpected HTTP status code " + response.status()
                            : PeerErrors.text(Objects.requireNonNull(failure));
            // As upstream, repeat the cause while it lasts: its effects fill the log meanwhile.
            context.log()
                    .warn(
                            "prober detected unhealthy status",
                            "round-tripper-name",
                            "ROUND_TRIPPER_RAFT_MESSAGE",
                            "remote-peer-id",
                            Ids.hex(peer),
                            "rtt",
                            rtt,
                            "error",
                            error);
            return;
        }
        context.metrics().roundTrip(peer, rtt.toNanos() / 1e9);
        warnOfDrift(response.text(), rtt);
    }

    private void warnOfDrift(String body, Duration rtt) {
        Matcher m = NOW.matcher(body);
        if (!m.find()) {
            return;
        }
        try {
            Instant theirs = OffsetDateTime.parse(m.group(1)).toInstant();
            Duration drift = Duration.between(theirs, Instant.now()).minus(rtt.dividedBy(2)).abs();
            if (drift.compareTo(MAX_CLOCK_DRIFT) > 0) {
                context.log()
                        .warn(
                                "prober found high clock drift",
                                "remote-peer-id",
                                Ids.hex(peer),
                                "clock-drift",
                                drift,
                                "rtt",
                                rtt);
            }
        } catch (DateTimeException e) {
            // The peer writes its time in another format, so its clock can't be compared.
        }
    }
}
