package io.jarnetes.etcd.ctl.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.etcd.ctl.rpc.BlockingCall;
import io.jarnetes.etcd.ctl.rpc.BlockingConnection;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.ctl.rpc.RpcException;
import io.jarnetes.etcd.proto.ErrorTexts;
import io.jarnetes.etcd.proto.MetadataNames;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Calls a cluster. */
public final class Client implements AutoCloseable {

    private static final int MAX_ATTEMPTS = 100;
    private static final long BACKOFF_MILLIS = 25;

    private static final String USER_EMPTY = "etcdserver: user name is empty";
    private static final List<String> TOKEN_ERRORS =
            List.of("etcdserver: invalid auth token", "etcdserver: revision of auth store is old");

    private final ClientConfig config;
    private final Connections connections;
    private final ClientLog log;
    private final String target;
    private volatile @Nullable String token;

    /**
     * Logs in if a user is given. Otherwise it connects at the first request.
     *
     * @throws io.jarnetes.text.pem.TlsException if a file can't be used
     * @throws ClientException if the login fails
     */
    public Client(ClientConfig config, ClientLog log) {
        this.config = config;
        this.log = log;
        List<Endpoint> endpoints = config.endpoints().stream().map(Endpoint::parse).toList();

        connections = new Connections(endpoints, new Dialers(config, endpoints.getFirst()));
        target =
                "etcd-endpoints://0x%x/%s"
                        .formatted(System.identityHashCode(this), endpoints.getFirst().authority());
        if (config.login() != null) {
            login(Deadline.forServer(config.dialTimeout()));
        }
    }

    /** The TLS settings for all connections, which depend on the first endpoint. */
    static @Nullable SocketTls security(ClientConfig config, Endpoint first) {
        // Read the files even if TLS isn't used, so that errors in them are reported.
        SocketTls given = config.security() == null ? null : config.security().context();
        return switch (first.security()) {
            case REQUIRED -> given == null ? Security.DEFAULT.context() : given;
            case OPTIONAL -> given;
            case NONE -> null;
        };
    }

    private void login(Deadline deadline) {
        ClientConfig.Login login = config.login();
        if (login != null && !login.token().isEmpty()) {
            token = login.token();
            return;
        }
        if (login == null || login.user().isEmpty() || login.password().isEmpty()) {
            return;
        }
        token = null;
        try {
            token =
                    call(
                                    Method.write(
                                            "Auth/Authenticate", AuthenticateResponse.parser()),
                                    AuthenticateRequest.newBuilder()
                                            .setName(login.user())
                                            .setPassword(login.password())
                                            .build(),
                                    deadline)
                            .getToken();
        } catch (ClientException e) {
            if (!e.text().equals("etcdserver: authentication is not enabled")) {
                throw e;
            }
        }
    }

    /** Makes calls fail at once if no member can be reached, instead of waiting for one. */
    public void failFast() {
        connections.failFast();
    }

    /**
     * Makes a call and waits for the response. Retries where that can't do harm.
     *
     * @throws ClientException if the call fails
     */
    public <R> R call(Method<R> method, MessageLite request, Deadline deadline) {
        byte[] bytes = request.toByteArray();
        for (int attempt = 0; ; attempt++) {
            pause(attempt, deadline);
            BlockingConnection connection = null;
            try {
                connection = connections.next(deadline);
                checkSize(bytes.length);
                return attempt(connection, method, bytes, deadline);
            } catch (RpcException e) {
                if (!e.isUnseen()) {
                    log.failed(target, connection, method.path(), attempt, e);
                }
                if (attempt + 1 >= MAX_ATTEMPTS || !again(method, e, deadline)) {
                    throw ClientException.of(e);
                }
            }
        }
    }

    private <R> R attempt(
            BlockingConnection connection, Method<R> method, byte[] request, Deadline deadline) {
        try (BlockingCall call = connection.start(method.path(), metadata(false), deadline)) {
            call.send(request, true);
            byte[] answer = call.receive();
            if (answer == null) {
                throw new RpcException(
                        Code.INTERNAL, "the member answered OK, but without a message");
            }
            // The status follows the response.
            call.receive();
            int most = config.maxReceiveBytes();
            if (most > 0 && answer.length > most) {
                throw new RpcException(
                        Code.RESOURCE_EXHAUSTED, Framing.tooLarge(answer.length, most));
            }
            return method.parser().parseFrom(answer);
        } catch (InvalidProtocolBufferException e) {
            throw new RpcException(
                    Code.INTERNAL, "grpc: failed to unmarshal the received message: " + e);
        }
    }

    private void checkSize(int bytes) {
        int most = config.maxSendBytes() > 0 ? config.maxSendBytes() : Framing.GO_MAX_SEND_BYTES;
        if (bytes > most) {
            throw new RpcException(Code.RESOURCE_EXHAUSTED, Framing.tooLargeToSend(bytes, most));
        }
    }

    /**
     * Pauses before a retry, but only after a quorum of the members, which are called in turn, has
     * been tried.
     */
    private void pause(int attempt, Deadline deadline) {
        int quorum = config.endpoints().size() / 2 + 1;
        if (attempt == 0 || attempt % quorum != 0) {
            return;
        }
        long jitter = ThreadLocalRandom.current().nextLong(-BACKOFF_MILLIS / 10, 3);
        long nanos = TimeUnit.MILLISECONDS.toNanos(BACKOFF_MILLIS + jitter);
        if (deadline.leftNanos() < nanos) {
            throw ClientException.of(new RpcException(Timeouts.exceeded()));
        }
        try (var _ = deadline.waiting()) {
            LockSupport.parkNanos(nanos);
        }
    }

    private boolean again(Method<?> method, RpcException failure, Deadline deadline) {
        if (failure.code() == Code.DEADLINE_EXCEEDED || failure.code() == Code.CANCELED) {
            return false;
        }
        if (failure.description().equals(ErrorTexts.LEARNER) && config.endpoints().size() > 1) {
            return true;
        }
        boolean lostLogin = failure.description().equals(USER_EMPTY) && config.login() != null;
        if (!method.path().endsWith("/Authenticate")
                && (lostLogin || TOKEN_ERRORS.contains(failure.description()))) {
            login(deadline);
            return true;
        }
        return failure.code() == Code.UNAVAILABLE && (method.repeatable() || failure.isUnseen());
    }

    /**
     * Starts a stream of messages.
     *
     * @param needsLeader whether the member should end the stream when it loses its leader
     * @param connected the deadline for reaching a member
     * @param deadline the deadline for the whole stream
     * @throws ClientException if no member can be reached in time
     */
    public BlockingCall stream(
            String name, boolean needsLeader, Deadline connected, Deadline deadline) {
        try {
            return connections
                    .next(connected)
                    .start("/etcdserverpb." + name, metadata(needsLeader), deadline);
        } catch (RpcException e) {
            throw ClientException.of(e);
        }
    }

    private Map<String, String> metadata(boolean needsLeader) {
        Map<String, String> metadata = new HashMap<>();
        metadata.put(MetadataNames.CLIENT_API_VERSION, log.apiVersion());
        if (needsLeader) {
            metadata.put(MetadataNames.HAS_LEADER, "true");
        }
        String current = token;
        if (current != null) {
            metadata.put(MetadataNames.TOKEN, current);
        }
        return metadata;
    }

    @Override
    public void close() {
        connections.close();
    }
}
