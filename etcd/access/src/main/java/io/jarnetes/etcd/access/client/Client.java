package io.jarnetes.etcd.access.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.BlockingConnection;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.RpcException;
import io.jarnetes.etcd.proto.ErrorTexts;
import io.jarnetes.etcd.proto.MetadataNames;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.Retries;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Calls a cluster, and tries again as {@link Retries} allows. */
public final class Client implements AutoCloseable {

    private static final int MAX_ATTEMPTS = 100;
    private static final long BACKOFF_MILLIS = 25;

    private static final String LOGIN = "/etcdserverpb.Auth/Authenticate";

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
        connections = new Connections(endpoints, new Dialers(config, endpoints.getFirst()), log);
        target =
                "etcd-endpoints://0x%x/%s"
                        .formatted(System.identityHashCode(this), endpoints.getFirst().authority());
        ClientConfig.Login login = config.login();
        if (login != null && !login.token().isEmpty()) {
            token = login.token();
        } else if (login != null) {
            login(false, Deadline.forServer(config.dialTimeout()));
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

    /**
     * Gets a new token; returns false if the client has no password. Other threads use the old
     * token meanwhile, because without one they would act as nobody, or as the certificate's user.
     *
     * @param insists whether to try again if a member is unavailable
     * @throws ClientException if the login fails
     */
    boolean login(boolean insists, Deadline deadline) {
        ClientConfig.Login login = config.login();
        if (login == null || login.user().isEmpty() || login.password().isEmpty()) {
            return false;
        }
        AuthenticateRequest request =
                AuthenticateRequest.newBuilder()
                        .setName(login.user())
                        .setPassword(login.password())
                        .build();
        try {
            var method = new Method<>(LOGIN, AuthenticateResponse.parser(), insists);
            token = call(method, request, deadline).getToken();
        } catch (ClientException e) {
            if (!e.text().equals("etcdserver: authentication is not enabled")) {
                throw e;
            }
            token = null;
        }
        return true;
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
            BlockingConnection connection = null;
            try {
                connection = connections.nextForCall(deadline);
                checkSize(bytes.length);
                return attempt(connection, method, bytes, deadline);
            } catch (RpcException e) {
                if (!e.isUnseen()) {
                    log.failed(target, connection, method.path(), attempt, e);
                }
                if (!again(method.path(), method.repeatable(), attempt + 1, e, deadline)) {
                    throw ClientException.of(e);
                }
            }
        }
    }

    private <R> R attempt(
            BlockingConnection connection, Method<R> method, byte[] request, Deadline deadline) {
        String path = method.path();
        try (BlockingCall call = connection.start(path, metadata(path, false), deadline)) {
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
        if (attempt % quorum != 0) {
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

    /**
     * Decides whether to repeat a failed call. If so, it logs in and pauses as needed.
     *
     * @param attempts how many have failed
     */
    boolean again(
            String path, boolean repeatable, int attempts, RpcException failure, Deadline limit) {
        if (attempts >= MAX_ATTEMPTS) {
            return false;
        }
        String why = failure.description();
        boolean again;
        if (Retries.needsLogin(why) && !path.equals(LOGIN)) {
            // A certificate's user has no token, but can also meet a change of the permissions.
            again =
                    login(true, limit)
                            || (token == null && why.equals(ErrorTexts.OLD_AUTH_REVISION));
        } else {
            boolean harmless = repeatable || failure.isUnseen();
            again = Retries.mayRepeat(failure.code(), why, harmless, config.endpoints().size());
        }
        if (again) {
            pause(attempts, limit);
        }
        return again;
    }

    /** Whether a stream that has failed like this may be opened again, without a new login. */
    boolean mayReopen(RpcException failure) {
        int members = config.endpoints().size();
        return !Thread.currentThread().isInterrupted()
                && Retries.mayReopen(failure.code(), failure.description(), members);
    }

    /** Pauses before a stream is opened again. */
    static void rest(int earlierPauses, Deadline deadline) {
        try (var _ = deadline.waiting()) {
            LockSupport.parkNanos(
                    TimeUnit.MILLISECONDS.toNanos(Retries.pauseMillis(earlierPauses)));
        }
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
        String path = "/etcdserverpb." + name;
        for (int pauses = 0; ; pauses++) {
            try {
                return connections
                        .next(connected)
                        .start(path, metadata(path, needsLeader), deadline);
            } catch (RpcException e) {
                // The connection may have been lost just after it was chosen.
                if (!e.isUnseen() || connected.passed()) {
                    throw ClientException.of(e);
                }
                rest(pauses, connected);
            }
        }
    }

    private Map<String, String> metadata(String path, boolean needsLeader) {
        Map<String, String> metadata = new HashMap<>();
        metadata.put(MetadataNames.CLIENT_API_VERSION, log.apiVersion());
        if (needsLeader) {
            metadata.put(MetadataNames.HAS_LEADER, "true");
        }
        String current = token;
        if (current != null && !path.equals(LOGIN)) {
            metadata.put(MetadataNames.TOKEN, current);
        }
        return metadata;
    }

    @Override
    public void close() {
        connections.close();
    }
}
