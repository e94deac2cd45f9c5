package io.jarnetes.base.tls.context;

import io.netty.buffer.ByteBuf;
import io.netty.handler.ssl.SslContext;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * The context of a server that asks clients for certificates. By the time a client shows its
 * certificate it is too late to change the engine. So BoringSSL serves only clients that are known
 * to have a usual certificate: our own, which say so by offering {@link #GROUPS}. All others get
 * the JDK's engine.
 */
public final class ServerContext extends TwoEngines {

    /**
     * The key exchange groups that our clients offer when they use BoringSSL and have a usual
     * certificate. Every server supports them, and no other client is known to offer exactly these
     * in this order.
     */
    public static final String[] GROUPS = {"secp256r1", "x25519"};

    /** The extension supported_groups (RFC 8446, section 4.2.7) with {@link #GROUPS}. */
    private static final byte[] OFFER = {0, 4, 0, 0x17, 0, 0x1d};

    private static final int SUPPORTED_GROUPS = 10;
    private static final int VERSION_AND_RANDOM_BYTES = 34;

    public ServerContext(SslContext fast, Supplier<SslContext> maker) {
        super(fast, maker);
    }

    @Override
    public SslContext current() {
        return thorough();
    }

    /**
     * @param hello a whole ClientHello without the header of its message
     */
    SslContext contextFor(ByteBuf hello) {
        try {
            return isOurs(hello.duplicate()) ? fast() : thorough();
        } catch (IndexOutOfBoundsException e) {
            // The engine will report what is wrong with the message.
            return fast();
        }
    }

    private static boolean isOurs(ByteBuf hello) {
        hello.skipBytes(VERSION_AND_RANDOM_BYTES);
        hello.skipBytes(hello.readUnsignedByte());
        hello.skipBytes(hello.readUnsignedShort());
        hello.skipBytes(hello.readUnsignedByte());
        if (!hello.isReadable()) {
            return false;
        }
        ByteBuf extensions = hello.readSlice(hello.readUnsignedShort());
        while (extensions.isReadable()) {
            int type = extensions.readUnsignedShort();
            byte[] data = new byte[extensions.readUnsignedShort()];
            extensions.readBytes(data);
            if (type == SUPPORTED_GROUPS) {
                return Arrays.equals(data, OFFER);
            }
        }
        return false;
    }
}
