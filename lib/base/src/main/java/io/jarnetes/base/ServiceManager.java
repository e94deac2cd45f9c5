package io.jarnetes.base;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;

/**
 * Tells the service manager that a program is ready, by systemd's protocol (sd_notify(3)): a
 * datagram to the unix socket that {@code NOTIFY_SOCKET} names. Units with {@code Type=notify} wait
 * for it.
 *
 * <p>Java has no datagram sockets in the unix domain, so this calls the C library. Where the
 * variable isn't set, none of that is loaded.
 */
public final class ServiceManager {

    /** Where systemd listens: a path, or a name in the abstract namespace that begins with @. */
    public static final String SOCKET_VARIABLE = "NOTIFY_SOCKET";

    private ServiceManager() {}

    /**
     * Sends {@code READY=1}.
     *
     * @param env the program's environment
     * @return whether a service manager wanted to be told
     * @throws IOException if the service manager can't be reached
     */
    public static boolean ready(Map<String, String> env) throws IOException {
        String socket = env.getOrDefault(SOCKET_VARIABLE, "");
        if (socket.isEmpty()) {
            return false;
        }
        UnixDatagram.send(socket, "READY=1\n".getBytes(StandardCharsets.UTF_8));
        return true;
    }

    /** The calls into the C library, which are linked when the first datagram is sent. */
    private static final class UnixDatagram {
        private static final short AF_UNIX = 1;
        private static final int SOCK_DGRAM_CLOEXEC = 2 | 0x80000;
        private static final int MSG_NOSIGNAL = 0x4000;
        private static final int PATH_OFFSET = 2;
        private static final int MAX_PATH_BYTES = 108;

        private static final Linker LINKER = Linker.nativeLinker();
        private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
        private static final MethodHandle SOCKET =
                handle("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
        private static final MethodHandle SEND_TO =
                handle(
                        "sendto",
                        FunctionDescriptor.of(
                                JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS,
                                JAVA_INT));
        private static final MethodHandle CLOSE =
                handle("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
        private static final MethodHandle STRERROR =
                LINKER.downcallHandle(
                        LINKER.defaultLookup().findOrThrow("strerror"),
                        FunctionDescriptor.of(
                                ADDRESS.withTargetLayout(
                                        MemoryLayout.sequenceLayout(Integer.MAX_VALUE, JAVA_BYTE)),
                                JAVA_INT));

        private static MethodHandle handle(String name, FunctionDescriptor types) {
            return LINKER.downcallHandle(LINKER.defaultLookup().findOrThrow(name), types, ERRNO);
        }

        static void send(String socket, byte[] message) throws IOException {
            byte[] name = socket.getBytes(StandardCharsets.UTF_8);
            if (name.length >= MAX_PATH_BYTES) {
                throw new IOException(
                        SOCKET_VARIABLE + "=" + socket + " is too long for a unix socket");
            }
            boolean inNamespace = name[0] == '@';
            if (inNamespace) {
                name[0] = 0;
            }
            try (Arena arena = Arena.ofConfined()) {
                MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
                MemorySegment address = arena.allocate(PATH_OFFSET + MAX_PATH_BYTES, 2);
                address.set(JAVA_SHORT, 0, AF_UNIX);
                MemorySegment.copy(name, 0, address, JAVA_BYTE, PATH_OFFSET, name.length);
                // A path includes its terminating zero; a name in the abstract namespace ends with
                // its length.
                int length = PATH_OFFSET + name.length + (inNamespace ? 0 : 1);
                int descriptor =
                        (int) SOCKET.invokeExact(state, (int) AF_UNIX, SOCK_DGRAM_CLOEXEC, 0);
                require(descriptor >= 0, socket, state);
                try {
                    long sent =
                            (long)
                                    SEND_TO.invokeExact(
                                            state,
                                            descriptor,
                                            arena.allocateFrom(JAVA_BYTE, message),
                                            (long) message.length,
                                            MSG_NOSIGNAL,
                                            address,
                                            length);
                    require(sent == message.length, socket, state);
                } finally {
                    int ignored = (int) CLOSE.invokeExact(state, descriptor);
                    assert ignored <= 0;
                }
            } catch (IOException | RuntimeException | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IOException("notify " + socket + ": " + e, e);
            }
        }

        private static void require(boolean done, String socket, MemorySegment state)
                throws Throwable {
            if (!done) {
                int errno = state.get(ValueLayout.JAVA_INT, 0);
                MemorySegment text = (MemorySegment) STRERROR.invokeExact(errno);
                // In the words that Go's programs log.
                throw new IOException(
                        "dial unixgram "
                                + socket
                                + ": connect: "
                                + text.getString(0).toLowerCase(Locale.ROOT));
            }
        }
    }
}
