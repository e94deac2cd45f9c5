package io.jarnetes.etcd.access.reader;

import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.ClientLog;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Methods;
import io.jarnetes.etcd.access.reader.StoreReader.Position;
import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.proto.ErrorTexts;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.text.pem.TlsException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The connection to one member, with a thread that asks it every second how far it is. */
final class PolledMember implements AutoCloseable {
    static final String FIRST_KEY = "\0";

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final ClientConfig config;
    private final Thread poller;
    private volatile @Nullable Client client;
    private volatile @Nullable Answer answer;
    private volatile String problem = "no answer";

    /**
     * @param earlierRevision that of the answer before, which a healthy peer has reached by now
     */
    record Answer(Position position, long earlierRevision, long nanos) {}

    /**
     * @param onPolled runs after each answer and each failure
     */
    PolledMember(ClientConfig config, Runnable onPolled) {
        this.config = config;
        poller = Thread.ofVirtual().name("member-reader").unstarted(() -> poll(onPolled));
        poller.start();
    }

    private void poll(Runnable onPolled) {
        try {
            while (true) {
                ask();
                onPolled.run();
                Thread.sleep(POLL_INTERVAL);
            }
        } catch (InterruptedException e) {
            // The reader was closed.
        } finally {
            if (client != null) {
                client.close();
            }
        }
    }

    private void ask() {
        try {
            if (client == null) {
                client = connect(config);
            }
            Position position = position(client, config.dialTimeout());
            Answer earlier = answer;
            answer =
                    new Answer(
                            position,
                            earlier == null ? 0 : earlier.position().revision(),
                            System.nanoTime());
            problem = "no answer";
        } catch (ClientException | ReadException | TlsException e) {
            failed(e);
        }
    }

    /** A client that doesn't wait for a member that is gone, since the caller asks again. */
    static Client connect(ClientConfig member) {
        Client made = new Client(member, new ClientLog(OutputStream.nullOutputStream(), false, ""));
        made.failFast();
        return made;
    }

    /**
     * @throws ClientException if the member doesn't tell within the limit
     */
    static Position position(Client member, Duration limit) {
        RangeRequest request = range(FIRST_KEY, 0).setCountOnly(true).build();
        ResponseHeader header =
                member.call(Methods.range(), request, Deadline.forServer(limit)).getHeader();
        return new Position(
                header.getClusterId(), header.getRevision(), hasLeader(member, request, limit));
    }

    /** Asks by a read that requires a leader, because Status may need the role root. */
    private static boolean hasLeader(Client member, RangeRequest request, Duration limit) {
        Deadline deadline = Deadline.in(limit);
        try (BlockingCall call = member.stream("KV/Range", true, deadline, deadline)) {
            call.send(request.toByteArray(), true);
            call.receive();
            // The status follows the response.
            call.receive();
            return true;
        } catch (RpcException e) {
            if (e.description().equals(ErrorTexts.NO_LEADER)) {
                return false;
            }
            throw ClientException.of(e);
        }
    }

    /** Counts the member as gone until it answers again. */
    void failed(RuntimeException why) {
        problem =
                why instanceof ClientException failure
                        ? failure.explanation()
                        : String.valueOf(why.getMessage());
        answer = null;
    }

    @Nullable Answer answer() {
        return answer;
    }

    String endpoint() {
        return config.endpoints().getFirst();
    }

    String problem() {
        return endpoint() + ": " + problem;
    }

    <R> R call(Method<R> method, MessageLite request, Duration limit) {
        try {
            return Objects.requireNonNull(client).call(method, request, Deadline.in(limit));
        } catch (ClientException e) {
            throw new ReadException(e.text());
        }
    }

    BlockingCall stream(String name, boolean needsLeader, Deadline deadline) {
        try {
            return Objects.requireNonNull(client).stream(
                    name, needsLeader, Deadline.in(POLL_INTERVAL), deadline);
        } catch (ClientException e) {
            throw new ReadException(e.text());
        }
    }

    static RangeRequest.Builder range(String key, long revision) {
        return RangeRequest.newBuilder()
                .setKey(Bytes.raw(key))
                .setRevision(revision)
                .setSerializable(true);
    }

    static Pair pair(KeyValue kv, boolean withValue) {
        return new Pair(
                Bytes.of(kv.getKey()),
                withValue && kv.getVersion() > 0 ? kv.getValue().toByteArray() : null,
                kv.getCreateRevision(),
                kv.getModRevision(),
                kv.getVersion(),
                kv.getLease());
    }

    @Override
    public void close() {
        poller.interrupt();
    }
}
