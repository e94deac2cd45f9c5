package io.jarnetes.etcd.access.reader;

import com.google.protobuf.MessageLite;
import io.jarnetes.base.Load;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.reader.PolledMember.Answer;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads from the member that knows most. A member that is cut off or paused keeps its connections
 * and reports no error, so all members are compared all the time.
 */
public final class ClusterReader extends RemoteReader {
    /** After this long, another member is preferred to a silent one. */
    private static final Duration PATIENCE = Duration.ofMillis(1500);

    /** Long enough for the next polls to prefer another member, if this one has stopped. */
    private static final Duration FIRST_TRY = Duration.ofSeconds(3);

    /** After this long, a silent member counts as gone. */
    private static final Duration SILENCE = Duration.ofSeconds(4);

    private final CountDownLatch firstPoll = new CountDownLatch(1);
    private final ClientConfig config;
    private volatile List<PolledMember> members = List.of();
    private final Duration timeout;

    private PolledMember chosen;

    private record Choice(PolledMember member, Answer answer) {}

    /** Connects in the background. The dial time-out is also the time-out for each response. */
    public ClusterReader(ClientConfig config) {
        timeout = config.dialTimeout();
        this.config = config;
        members = config.endpoints().stream().map(this::member).toList();
        chosen = members.getFirst();
    }

    private PolledMember member(String url) {
        return members.stream()
                .filter(known -> known.endpoint().equals(url))
                .findFirst()
                .orElseGet(() ->
                        new PolledMember(config.withEndpoints(List.of(url)), firstPoll::countDown));
    }

    /** Reads from these members of the same cluster from now on; there must be at least one. */
    public synchronized void useEndpoints(List<String> urls) {
        List<PolledMember> before = members;
        members = urls.stream().map(this::member).toList();
        before.stream().filter(member -> !members.contains(member)).forEach(PolledMember::close);
        if (!members.contains(chosen)) {
            chosen = members.getFirst();
        }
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

    @Override
    RangeResponse range(RangeRequest.Builder request) {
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
    <R> R call(Method<R> method, MessageLite request) {
        return best().member().call(method, request, Load.stretch(FIRST_TRY));
    }

    @Override
    public Changes changes(long from) {
        PolledMember member = best().member();
        return new MemberChanges(
                member.stream("Watch/Watch", false, Deadline.NEVER),
                from,
                () -> best().member().equals(member),
                member::failed);
    }

    @Override
    public LeaseTime lease(long id) {
        if (!best().answer().position().hasLeader()) {
            throw new ReadException("only a leader knows the time of a lease");
        }
        return super.lease(id);
    }

    @Override
    public void close() {
        members.forEach(PolledMember::close);
    }
}
