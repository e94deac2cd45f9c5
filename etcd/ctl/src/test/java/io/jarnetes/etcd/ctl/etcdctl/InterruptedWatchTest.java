package io.jarnetes.etcd.ctl.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.rpc.wire.Http2;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InterruptedWatchTest {
    private static final String EMPTY_SETTINGS = "000000040000000000";
    private static final int PATIENCE_MILLIS = 60_000;

    @Test
    void etcdctlClosesItsConnection() throws IOException {
        try (ServerSocket member = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            member.setSoTimeout(PATIENCE_MILLIS);
            List<String> args =
                    List.of(
                            "watch",
                            "k",
                            "--dial-timeout=1m",
                            "--endpoints=127.0.0.1:" + member.getLocalPort());
            Ctl.Running watch = new Ctl.Ours("3.6").start(args, Map.of(), "");
            try (Socket socket = member.accept()) {
                socket.setSoTimeout(PATIENCE_MILLIS);
                socket.getOutputStream().write(HexFormat.of().parseHex(EMPTY_SETTINGS));
                DataInputStream in = new DataInputStream(socket.getInputStream());
                awaitRequest(in);
                watch.interrupt();
                assertThat(watch.await()).isEqualTo(130);
                assertThatCode(in::readAllBytes)
                        .as("reading to the end")
                        .doesNotThrowAnyException();
            }
        }
    }

    private static void awaitRequest(DataInputStream in) throws IOException {
        in.skipNBytes(Http2.PREFACE.length());
        int lengthAndType;
        do {
            lengthAndType = in.readInt();
            in.skipNBytes(Byte.BYTES + Integer.BYTES + (lengthAndType >>> 8));
        } while ((byte) lengthAndType != Http2.DATA);
    }
}
