package io.jarnetes.etcd.ctl.etcdctl;

import static io.jarnetes.etcd.server.start.Hand.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.FakeMember;
import io.jarnetes.etcd.access.client.FakeMember.Request;
import io.jarnetes.etcd.access.reader.KeyReader;
import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.proto.ErrorTexts;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotResponse;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What etcdctl does when members fail, lose their leader, fall silent or refuse its token. */
class RecoveryTest {
    private static final Status GONE = Status.UNAVAILABLE.withDescription("gone");
    private static final Status NO_LEADER = GONE.withDescription(ErrorTexts.NO_LEADER);
    private static final Status BAD_TOKEN =
            Status.UNAUTHENTICATED.withDescription(ErrorTexts.INVALID_TOKEN);
    private static final String RENEW = "LeaseKeepAlive";

    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final List<FakeMember> members = new ArrayList<>();
    private final List<Ctl.Running> commands = new ArrayList<>();

    RecoveryTest() throws IOException {
        add(0);
    }

    @AfterEach
    void stop() {
        commands.forEach(Ctl.Running::interrupt);
        members.forEach(FakeMember::close);
    }

    private FakeMember add(int port) throws IOException {
        members.add(new FakeMember(requests, port));
        return members.getLast();
    }

    private Ctl.Running start(String line, String... more) {
        List<String> args = new ArrayList<>(List.of(line.split(" ")));
        args.addAll(List.of(more));
        members.forEach(member -> args.add("--endpoints=127.0.0.1:" + member.port));
        args.addAll(List.of("--dial-timeout=2m", "--command-timeout=2m", "--keepalive-time=1h"));
        commands.add(new Ctl.Ours("3.6").start(args, Map.of(), ""));
        return commands.getLast();
    }

    private Request next(String method) throws InterruptedException {
        return Request.next(requests, method);
    }

    private void login(String token) throws InterruptedException {
        Request login = next("Authenticate");
        assertThat(login.token()).isEmpty();
        login.answer(AuthenticateResponse.newBuilder().setToken(token));
    }

    @Test
    void aReaderStaysWithTheMemberThatAnswers() throws Exception {
        add(0);
        List<String> endpoints = members.stream().map(each -> "127.0.0.1:" + each.port).toList();
        Duration time = Duration.ofMinutes(2);
        ClientConfig config = new ClientConfig(endpoints, time, time, time, 0, 0, null, null);
        FutureTask<Boolean> reads =
                new FutureTask<>(() -> {
                    try (KeyReader reader = new KeyReader(config)) {
                        return reader.get("a", 0) == null && reader.get("b", 0) == null;
                    }
                });
        Thread.ofVirtual().start(reads);

        Request stuck = next("Range");
        for (int i = 0; i < 3; i++) {
            Request read = next("Range");
            assertThat(read.member()).isNotEqualTo(stuck.member());
            read.answer(RangeResponse.newBuilder());
        }
        assertThat(reads.get(2, TimeUnit.MINUTES)).isTrue();
    }

    private static WatchResponse.Builder created() {
        return WatchResponse.newBuilder()
                .setCreated(true)
                .setHeader(ResponseHeader.newBuilder().setRevision(7));
    }

    private static WatchResponse.Builder refusal(String why) {
        return created().setCanceled(true).setCancelReason("rpc error: code = X desc = " + why);
    }

    private static LeaseKeepAliveResponse.Builder alive() {
        return LeaseKeepAliveResponse.newBuilder().setID(1).setTTL(3600);
    }

    private static void awaitRenewal(Ctl.Running keeper) {
        Eventually.until("a renewal", () -> keeper.out().contains("keepalived with TTL(3600)"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ErrorTexts.INVALID_TOKEN,
                ErrorTexts.OLD_AUTH_REVISION,
                ErrorTexts.USER_EMPTY,
                "etcdserver: permission denied"
            })
    void aWatchLogsInAgainAndMissesNothing(String why) throws Exception {
        start("watch k --user=u:p");
        login("old");
        next("Watch").send(created()).end(GONE);
        next("Watch").send(refusal(why));
        next("Authenticate").end(GONE);
        login("new");
        Request again = next("Watch");
        assertThat(again.token()).isEqualTo("new");
        WatchRequest request = WatchRequest.parseFrom(again.body().toByteString());
        assertThat(request.getCreateRequest().getStartRevision()).isEqualTo(8);
    }

    @Test
    void aWatchEndsIfItsPasswordHasChanged() throws Exception {
        Ctl.Running watch = start("watch k --user=u:p");
        login("old");
        next("Watch").send(refusal(ErrorTexts.INVALID_TOKEN));
        next("Authenticate").end(Status.INVALID_ARGUMENT.withDescription("etcdserver: wrong"));
        assertThat(watch.await()).isEqualTo(5);
        assertThat(watch.err()).contains("watch was canceled (etcdserver: wrong)");
    }

    @Test
    void theCommandWatchEndsWithoutALeader() throws Exception {
        Ctl.Running watch = start("watch k");
        next("Watch").send(created()).end(NO_LEADER);
        assertThat(watch.await()).isEqualTo(5);
        assertThat(watch.err()).startsWith("watch was canceled (etcdserver: no leader)\n");
    }

    @Test
    void anObserverWaitsForALeader() throws Exception {
        start("elect --listen e");
        next("Range").answer(RangeResponse.newBuilder());
        next("Watch").send(created()).end(NO_LEADER);
        next("Watch");
    }

    @Test
    void aMirrorSaysWhyItsWatchWasRefused() throws Exception {
        Ctl.Running mirror = start("make-mirror --rev=5 127.0.0.1:" + members.getFirst().port);
        next("Watch").send(refusal("etcdserver: permission denied"));
        assertThat(mirror.await()).isEqualTo(1);
        assertThat(mirror.err()).endsWith("etcdserver: permission denied\n");
    }

    @Test
    void aRenewalLogsInWhenAuthenticationIsTurnedOn() throws Exception {
        Ctl.Running keeper = start("lease keep-alive --once 1 --user=u:p");
        String off = "etcdserver: authentication is not enabled";
        next("Authenticate").end(Status.FAILED_PRECONDITION.withDescription(off));
        next(RENEW).end(GONE);
        next(RENEW).end(Status.INVALID_ARGUMENT.withDescription(ErrorTexts.USER_EMPTY));
        login("new");
        assertThat(next(RENEW).send(alive()).token()).isEqualTo("new");
        assertThat(keeper.await()).isZero();
    }

    @Test
    void aLeaseOutlastsAnyError() throws Exception {
        Ctl.Running keeper = start("lease keep-alive 1");
        next(RENEW).end(Status.UNKNOWN);
        next(RENEW).send(alive());
        awaitRenewal(keeper);
    }

    @Test
    void aRenewalPassesASilentMember() throws Exception {
        add(0);
        Ctl.Running keeper = start("lease keep-alive 1");
        Request request = next(RENEW);
        int silent = request.member().port;
        while (request.member().port == silent) {
            request = next(RENEW);
        }
        request.send(alive());
        awaitRenewal(keeper);
    }

    @Test
    void aSlowAnswerStillRenews() throws Exception {
        Ctl.Running keeper = start("lease keep-alive 1");
        Request slow = next(RENEW);
        next(RENEW);
        slow.send(alive());
        awaitRenewal(keeper);
    }

    @Test
    void aMemberThatWasLostIsUsedAgain() throws Exception {
        add(0);
        start("elect --listen e");
        next("Range").answer(RangeResponse.newBuilder());
        FakeMember lost = next("Watch").member();
        lost.stop();
        Request watch = next("Watch");
        add(lost.port);
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (watch.member().port != lost.port && System.nanoTime() - end < 0) {
            watch.end(NO_LEADER);
            watch = next("Watch");
        }
        assertThat(watch.member().port).isEqualTo(lost.port);
    }

    @Test
    void aSnapshotIsRepeatedOnlyUntilItBegins(@TempDir Path folder) throws Exception {
        Ctl.Running save = start("snapshot save --user=u:p", folder.resolve("db").toString());
        login("old");
        next("Snapshot").end(GONE);
        next("Snapshot").end(BAD_TOKEN);
        login("new");
        next("Snapshot").send(SnapshotResponse.newBuilder().setBlob(utf8("part"))).end(GONE);
        assertThat(save.await()).isNotZero();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aGrantIsRepeatedButAPutIsNot() throws Exception {
        Ctl.Running grant = start("lease grant 60");
        next("LeaseGrant").end(GONE);
        next("LeaseGrant").answer(LeaseGrantResponse.newBuilder());
        assertThat(grant.await()).isZero();
        Ctl.Running put = start("put k v");
        next("Put").end(GONE);
        assertThat(put.await()).isEqualTo(1);
    }

    @Test
    void aRefusedTokenIsFinalWithoutAPassword() throws Exception {
        Ctl.Running get = start("get k");
        next("Range").end(BAD_TOKEN);
        assertThat(get.await()).isEqualTo(1);
    }
}
