package io.jarnetes.etcd.ctl.etcdctl.concurrency;

import static io.jarnetes.etcd.server.start.Hand.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.Eventually;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcdctl lock} while it waits behind the key {@code l/holder}. */
class LockCommandTest {
    private static final RangeRequest QUEUE =
            RangeRequest.newBuilder().setKey(utf8("l/")).setRangeEnd(utf8("l0")).build();

    private final Place place;

    LockCommandTest(@TempDir Path folder) {
        place = Place.cluster(folder, 1).getFirst();
    }

    private Server member() {
        return Server.start(ServerProgram.ours("3.6"), place, "--bcrypt-cost=4");
    }

    private Ctl.Running start(String line) {
        List<String> args = new ArrayList<>(List.of("--dial-timeout=1m", "--command-timeout=1m"));
        args.addAll(List.of(line.split(" ")));
        return new Ctl.Ours("3.6").start(args, Map.of("ETCDCTL_ENDPOINTS", place.clientUrl()), "");
    }

    private void run(String line) {
        Ctl.Running command = start(line);
        assertThat(command.await()).as(command.err()).isZero();
    }

    private Ctl.Running queue(Hand hand, String line) {
        hand.put("l/holder", utf8(""), 0);
        Ctl.Running waiter = start(line);
        Eventually.until("the waiter's key", () -> hand.kv().range(QUEUE).getCount() == 2);
        return waiter;
    }

    @Test
    void aWaiterThatLostItsPlaceDoesNotRunItsCommand() {
        try (Server server = member();
                Hand hand = server.hand()) {
            Ctl.Running waiter = queue(hand, "lock l --ttl=3600 never-started");
            hand.kv()
                    .deleteRange(
                            DeleteRangeRequest.newBuilder()
                                    .setKey(QUEUE.getKey())
                                    .setRangeEnd(QUEUE.getRangeEnd())
                                    .build());
            assertThat(waiter.await()).isEqualTo(1);
            assertThat(waiter.err()).isEqualTo("Error: mutex: session is expired\n");
            server.end(false);
        }
    }

    @Test
    void aWaiterOutlastsARestartThatForgetsItsToken() {
        Ctl.Running waiter;
        try (Server server = member();
                Hand hand = server.hand()) {
            run("user add root:pw");
            run("auth enable");
            hand.login("root", "pw");
            waiter = queue(hand, "lock l --ttl=3600 --user=root:pw");
            server.end(false);
        }
        try (Server server = member()) {
            run("del l/holder --user=root:pw");
            Eventually.until("the lock", () -> waiter.out().startsWith("l/"));
            waiter.interrupt();
            assertThat(waiter.await()).as(waiter.err()).isZero();
            server.end(false);
        }
    }
}
