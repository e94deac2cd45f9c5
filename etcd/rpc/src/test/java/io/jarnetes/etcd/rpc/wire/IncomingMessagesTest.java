package io.jarnetes.etcd.rpc.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class IncomingMessagesTest {
    @Test
    void messagesAreTheSameWhereverTheFramesAreCut() throws Refusal {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<byte[]> messages = new ArrayList<>();
            ByteBuf wire = Unpooled.buffer();
            for (int i = 0; i < 10; i++) {
                byte[] message = new byte[random.nextInt(1 << random.nextInt(10))];
                random.nextBytes(message);
                messages.add(message);
                wire.writeByte(0).writeInt(message.length).writeBytes(message);
            }
            IncomingMessages incoming = new IncomingMessages(1000, false);
            while (wire.isReadable()) {
                int length = random.nextInt(1 << random.nextInt(9));
                incoming.add(wire.readSlice(Math.min(length, wire.readableBytes())).nioBuffer());
            }
            incoming.end();
            for (byte[] message : messages) {
                assertThat(incoming.take()).as("seed %d", seed).isEqualTo(message);
            }
            assertThat(incoming.isEmpty()).isTrue();
        }
    }

    @Test
    void aBadPrefixIsRefusedBeforeItsMessageArrives() {
        assertThatThrownBy(() -> add("00ffffffff"))
                .hasMessageEndingWith("max (4294967295 vs. 1000)");
        assertThatThrownBy(() -> add("0100000001")).hasMessageContaining("compressed flag set");
        assertThatThrownBy(() -> add("ff00000001")).hasMessageEndingWith("payload format 255");
    }

    private static void add(String hex) throws Refusal {
        new IncomingMessages(1000, false).add(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));
    }
}
