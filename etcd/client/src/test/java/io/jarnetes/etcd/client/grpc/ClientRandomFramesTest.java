package io.jarnetes.etcd.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.RandomFrames;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The client with a member that sends {@link RandomFrames}. */
class ClientRandomFramesTest {
    private static final DialOptions OPTIONS = DialOptions.of(null, Duration.ZERO);
    private static final Address MEMBER = new Address(false, "localhost", 1, "localhost:1");

    @Test
    void everyCallEndsOnceAndNotByACrash() {
        Set<String> seen = new HashSet<>();
        for (int seed = 0; seed < RandomFrames.SEEDS; seed++) {
            EmbeddedChannel channel = new EmbeddedChannel();
            MemberConnection connection =
                    new MemberConnection(
                            channel, MEMBER, OPTIONS, channel.eventLoop().newPromise(), () -> {});
            channel.pipeline().addLast(connection).fireChannelActive();
            Endpoints endpoints = new Endpoints(List.of(), OPTIONS, channel.eventLoop());
            List<Events> calls =
                    RandomFrames.STREAMS.stream().map(_ -> new Events(new ArrayList<>())).toList();
            for (Events events : calls) {
                connection.start(
                        new MemberCall<>(
                                endpoints,
                                WatchGrpc.getWatchMethod(),
                                WatchRequest.getDefaultInstance(),
                                MemberCall.Options.DEFAULT,
                                Integer.MAX_VALUE,
                                events),
                        System.nanoTime());
            }
            for (byte[] piece : RandomFrames.ofServer(seed)) {
                if (channel.isOpen()) {
                    channel.writeInbound(Unpooled.wrappedBuffer(piece));
                }
            }
            channel.finishAndReleaseAll();
            for (Events events : calls) {
                assertThat(String.join(" ", events.all()))
                        .as("seed %d", seed)
                        .matches("(message )*[A-Z_]+");
                seen.addAll(events.all());
            }
        }
        assertThat(seen).contains("message", "OK", "INTERNAL", "UNAVAILABLE");
    }

    private record Events(List<String> all) implements MemberCall.Listener<WatchResponse> {
        @Override
        public void onMessage(WatchResponse response) {
            all.add("message");
        }

        @Override
        public void onClose(Status status, boolean sent) {
            boolean crash =
                    status.getCause() != null && !(status.getCause() instanceof IOException);
            all.add(crash ? status.toString() : status.getCode().name());
        }
    }
}
