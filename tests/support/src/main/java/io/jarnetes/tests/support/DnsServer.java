package io.jarnetes.tests.support;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** A small DNS server on loopback, which has SRV records for the names of one service. */
public final class DnsServer implements AutoCloseable {
    private static final int NAME_ERROR = 3;

    private final DatagramSocket socket;
    private final String service;
    private final List<Target> targets;

    /** Where a record points. */
    public record Target(String host, int port) {}

    /**
     * @param service the beginning of the names that have records
     */
    public DnsServer(String service, List<Target> targets) throws IOException {
        this.service = service;
        this.targets = targets;
        socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        while (true) {
                            answer(new DatagramPacket(new byte[512], 512));
                        }
                    } catch (IOException e) {
                        // The socket was closed.
                    }
                });
    }

    /** The URL by which JNDI finds this server. */
    public String provider() {
        return "dns://127.0.0.1:" + socket.getLocalPort();
    }

    private void answer(DatagramPacket packet) throws IOException {
        socket.receive(packet);
        byte[] query = Arrays.copyOf(packet.getData(), packet.getLength());
        String name = new String(query, 13, query.length - 13, StandardCharsets.ISO_8859_1);
        boolean known = name.startsWith(service);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.write(query, 0, 2);
        out.writeShort(0x8180 | (known ? 0 : NAME_ERROR));
        out.writeShort(1);
        out.writeShort(known ? targets.size() : 0);
        out.writeInt(0);
        out.write(query, 12, query.length - 12);
        if (known) {
            for (Target target : targets) {
                record(out, target);
            }
        }
        byte[] reply = bytes.toByteArray();
        socket.send(new DatagramPacket(reply, reply.length, packet.getSocketAddress()));
    }

    /** Writes an SRV record for the name that was asked for. */
    private static void record(DataOutputStream out, Target target) throws IOException {
        ByteArrayOutputStream name = new ByteArrayOutputStream();
        for (String label : target.host().split("\\.")) {
            name.write(label.length());
            name.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
        }
        name.write(0);
        out.writeShort(0xc00c);
        out.writeShort(33);
        out.writeShort(1);
        out.writeInt(60);
        out.writeShort(6 + name.size());
        out.writeShort(10);
        out.writeShort(20);
        out.writeShort(target.port());
        out.write(name.toByteArray());
    }

    @Override
    public void close() {
        socket.close();
    }
}
