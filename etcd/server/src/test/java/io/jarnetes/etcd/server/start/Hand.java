package io.jarnetes.etcd.server.start;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.ClusterGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;

/** A client of one member, with all of etcd's services. */
public final class Hand implements AutoCloseable {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private static final int LARGEST_MESSAGE_BYTES = 64 << 20;
    private static final long CALL_SECONDS = 60;

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final String url;
    private final ManagedChannel channel;
    private volatile String token = "";

    Hand(int port) {
        url = "http://127.0.0.1:" + port;
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .maxInboundMessageSize(LARGEST_MESSAGE_BYTES)
                        .build();
    }

    private <S extends AbstractStub<S>> S with(S stub) {
        S bounded = stub.withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS);
        if (token.isEmpty()) {
            return bounded;
        }
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return bounded.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    public KVGrpc.KVBlockingStub kv() {
        return with(KVGrpc.newBlockingStub(channel));
    }

    public LeaseGrpc.LeaseBlockingStub lease() {
        return with(LeaseGrpc.newBlockingStub(channel));
    }

    public AuthGrpc.AuthBlockingStub auth() {
        return with(AuthGrpc.newBlockingStub(channel));
    }

    public ClusterGrpc.ClusterBlockingStub cluster() {
        return with(ClusterGrpc.newBlockingStub(channel));
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return with(MaintenanceGrpc.newBlockingStub(channel));
    }

    /**
     * Waits until another membership change would be accepted. Before 3.6, upstream answers a
     * change slightly before its Raft notes that it is applied, and silently drops another change
     * that is proposed in that moment. A read through Raft is answered only after that.
     */
    public void settled() {
        kv().range(RangeRequest.newBuilder().setKey(utf8("settled")).build());
    }

    /** Whether the cluster's version already matches that of its members. */
    public boolean clusterVersion(ServerProgram serverProgram) {
        String minor = serverProgram.version().substring(0, 3);
        return http(HttpRequest.newBuilder(URI.create(url + "/version")))
                .contains("\"etcdcluster\":\"" + minor + ".0\"");
    }

    /** Whether the member has already stored the version of its files. */
    public boolean storageVersion(ServerProgram serverProgram) {
        return http(HttpRequest.newBuilder(URI.create(url + "/v3/maintenance/status"))
                        .POST(HttpRequest.BodyPublishers.ofString("{}")))
                .contains("\"storageVersion\":\"" + serverProgram.version() + ".0\"");
    }

    /** Writes a key of the API v2. */
    public void putV2(String key, String value) {
        http(
                HttpRequest.newBuilder(URI.create(url + "/v2/keys/" + key + "?value=" + value))
                        .PUT(HttpRequest.BodyPublishers.noBody()));
    }

    /** The response of API v2 for a key. */
    public String getV2(String key) {
        return http(HttpRequest.newBuilder(URI.create(url + "/v2/keys/" + key)));
    }

    private static String http(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Makes all later calls as this user. */
    public void login(String user, String password) {
        logout();
        token =
                auth().authenticate(
                                AuthenticateRequest.newBuilder()
                                        .setName(user)
                                        .setPassword(password)
                                        .build())
                        .getToken();
    }

    public void logout() {
        token = "";
    }

    /** Puts; returns the revision. */
    public long put(String key, ByteString value, long lease) {
        return kv().put(
                        PutRequest.newBuilder()
                                .setKey(utf8(key))
                                .setValue(value)
                                .setLease(lease)
                                .build())
                .getHeader()
                .getRevision();
    }

    public static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        try {
            if (!channel.awaitTermination(CALL_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the channel does not close");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
