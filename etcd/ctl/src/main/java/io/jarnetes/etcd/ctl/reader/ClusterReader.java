package io.jarnetes.etcd.ctl.reader;

import io.jarnetes.base.Load;
import io.jarnetes.etcd.ctl.client.ClientConfig;
import io.jarnetes.etcd.ctl.etcdctl.session.KeyRange;
import io.jarnetes.etcd.ctl.etcdctl.session.Methods;
import io.jarnetes.etcd.ctl.reader.PolledMember.Answer;
import io.jarnetes.etcd.ctl.text.Bytes;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the member that knows most. A member that is cut off or paused keeps its connections
 * and reports no error, so all members are compared all the time.
 */
public final class ClusterReader implements StoreReader {
    private static final int PAGE_KEYS = 20_000;
    private static final int PAGE_VALUES = 200;

    /** After this long, another member is preferred to a silent one. */
    private static final Duration PATIENCE = Duration.ofMillis(1500);

    /** Long enough for the next polls to prefer another member, if this one has stopped. */
    private static final Duration FIRST_TRY = Duration.ofSeconds(3);

    /** After this long, a silent member counts as gone. */
    private static final Duration SILENCE = Duration.ofSeconds(4);

    private final CountDownLatch firstPoll = new CountDownLatch(1);
    private final List<PolledMember> members;
    private final Duration timeout;

    private PolledMember chosen;

    private record Choice(PolledMember member, Answer answer) {}

    /** Connects in the background. The dial time-out is also the time-out for each response. */
    public ClusterReader(ClientConfig config) {
        timeout = config.dialTimeout();
        members =
                config.endpoints().stream()
                        .map(url ->
                                new PolledMember(
                                        config.withEndpoints(List.of(url)), firstPoll::countDown))
                        .toList();
        chosen = members.getFirst();
    }

    private synchronized Choice best() {
        Choice best = null;
        // The present choice comes first, so it stays unless another member is clearly better.
        for (PolledMember member : Stream.concat(Stream.of(chosen), members.stream()).toList()) {
            Answer answer = member.answer();
            if (answer != null
                    && isRecent(answer)
                    && (best == null || better(answer, best.answer()))) {
                best = new Choice(member, answer);
            }
        }
        if (best == null) {
            throw new ReadException(
                    members.stream().map(PolledMember::problem).collect(Collectors.joining("; ")));
        }
        chosen = best.member();
        return best;
    }

    private static boolean isRecent(Answer answer) {
        long age = System.nanoTime() - answer.nanos();
        // Reading the load takes a system call, which the usual case does without.
        return age < SILENCE.toNanos() || age < Load.stretch(SILENCE).toNanos();
    }

    private static boolean better(Answer one, Answer other) {
        long newer = one.nanos() - other.nanos();
        if (Math.abs(newer) > PATIENCE.toNanos()) {
            return newer > 0;
        }
        if (one.position().hasLeader() != other.position().hasLeader()) {
            return one.position().hasLeader();
        }
        return one.earlierRevision() > other.position().revision();
    }

    @Override
    public Position position() {
        try {
            if (firstPoll.getCount() > 0
                    && !firstPoll.await(Load.stretch(SILENCE).toNanos(), TimeUnit.NANOSECONDS)) {
                firstPoll.countDown();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return best().answer().position();
    }

    private RangeResponse range(RangeRequest.Builder request) {
        if (members.size() > 1) {
            try {
                return best().member().call(Methods.range(), request.build(), FIRST_TRY);
            } catch (ReadException e) {
                if (e.reason() != ReadException.Reason.UNAVAILABLE) {
                    throw e;
                }
            }
        }
        return best().member().call(Methods.range(), request.build(), timeout);
    }

    @Override
    public @Nullable Pair get(String key, long revision) {
        RangeResponse found = range(PolledMember.range(key, revision));
        return found.getKvsCount() == 0 ? null : PolledMember.pair(found.getKvs(0), true);
    }

    @Override
    public long keys(String prefix, long revision, Consumer<Pair> taker) {
        KeyRange keys = KeyRange.prefix(prefix);
        RangeRequest.Builder request =
                PolledMember.range(keys.key(), revision)
                        .setRangeEnd(keys.endBytes())
                        .setKeysOnly(true)
                        .setLimit(PAGE_KEYS);
        return pages(
                request,
                pair -> {
                    taker.accept(pair);
                    return true;
                });
    }

    @Override
    public void values(String prefix, String from, long revision, Predicate<Pair> taker) {
        KeyRange keys = KeyRange.prefix(prefix);
        pages(
                PolledMember.range(from.compareTo(keys.key()) > 0 ? from : keys.key(), revision)
                        .setRangeEnd(keys.endBytes())
                        .setLimit(PAGE_VALUES),
                taker);
    }

    private long pages(RangeRequest.Builder request, Predicate<Pair> taker) {
        while (true) {
            RangeResponse page = range(request);
            boolean wanted =
                    page.getKvsList().stream()
                            .allMatch(kv ->
                                    taker.test(PolledMember.pair(kv, !request.getKeysOnly())));
            if (request.getRevision() == 0) {
                request.setRevision(page.getHeader().getRevision());
            }
            if (!wanted || !page.getMore()) {
                return request.getRevision();
            }
            request.setKey(page.getKvsList().getLast().getKey().concat(Bytes.raw("\0")));
        }
    }

    @Override
    public Changes changes(long from) {
        PolledMember member = best().member();
        return new MemberChanges(member, from, () -> best().member().equals(member));
    }

    @Override
    public LeaseTime lease(long id) {
        Choice best = best();
        if (!best.answer().position().hasLeader()) {
            throw new ReadException("only a leader knows the time of a lease");
        }
        LeaseTimeToLiveResponse lease =
                best.member()
                        .call(
                                Methods.timeToLive(),
                                LeaseTimeToLiveRequest.newBuilder().setID(id).build(),
                                Load.stretch(FIRST_TRY));
        return new LeaseTime(lease.getTTL(), lease.getGrantedTTL());
    }

    @Override
    public void close() {
        members.forEach(PolledMember::close);
    }
}
