package io.jarnetes.etcd.server.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkTest {
    private final Link link = new Link();
    private final EmbeddedChannel channel = new EmbeddedChannel();

    @BeforeEach
    void connect() {
        channel.freezeTime();
        link.add(channel);
    }

    private void set(Link.Mode mode, long delayMillis) {
        link.set(mode, Duration.ofMillis(delayMillis));
        channel.runPendingTasks();
    }

    private void pass(long millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();
    }

    @Test
    void heldBytesArriveInOrderAfterTheFault() {
        assertThat(channel.pipeline().get(Gate.class)).isNull();
        set(Link.Mode.HELD, 0);
        assertThat(channel.writeInbound("a", "b")).isFalse();
        ChannelFuture written = channel.writeAndFlush("c");
        pass(60_000);
        assertThat(written.isSuccess()).isTrue();
        assertThat(channel.outboundMessages()).isEmpty();
        set(Link.Mode.OPEN, 0);
        assertThat(channel.inboundMessages()).containsExactly("a", "b");
        assertThat(channel.outboundMessages()).containsExactly("c");
    }

    @Test
    void delaysDoNotAddUp() {
        set(Link.Mode.OPEN, 200);
        channel.writeInbound("a");
        pass(50);
        channel.writeInbound("b");
        pass(149);
        assertThat(channel.inboundMessages()).isEmpty();
        pass(1);
        assertThat(channel.inboundMessages()).containsExactly("a");
        pass(50);
        assertThat(channel.inboundMessages()).containsExactly("a", "b");
    }

    @Test
    void aSlowLinkCarriesMoreThanItCanHold() {
        set(Link.Mode.OPEN, 200);
        ByteBuf large = Unpooled.buffer((int) Link.MAX_HELD_BYTES);
        channel.writeInbound("a", large);
        assertThat(channel.inboundMessages()).containsExactly("a", large);
        assertThat(channel.isOpen()).isTrue();
    }

    @Test
    void tooManyHeldBytesCloseTheConnectionAndAreFreed() {
        set(Link.Mode.OPEN, 200);
        ChannelFuture written = channel.writeAndFlush("lost");
        set(Link.Mode.HELD, 0);
        ByteBuf large = Unpooled.buffer((int) Link.MAX_HELD_BYTES);
        channel.writeInbound(large);
        assertThat(channel.isOpen()).isFalse();
        assertThat(written.cause()).isNotNull();
        assertThat(large.refCnt()).isZero();
        assertThat(link.hold(Link.MAX_HELD_BYTES)).isTrue();
    }
}
