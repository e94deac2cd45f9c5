package io.jarnetes.apiserver.cel.functions;

import static io.jarnetes.apiserver.cel.functions.Library.BOOL;
import static io.jarnetes.apiserver.cel.functions.Library.INT;
import static io.jarnetes.apiserver.cel.functions.Library.STRING;

import com.google.common.net.InetAddresses;
import com.google.common.primitives.Longs;
import dev.cel.common.types.CelType;
import io.jarnetes.apiserver.cel.values.EvaluationException;
import io.jarnetes.apiserver.cel.values.Opaque;
import io.jarnetes.text.GoIp;
import io.jarnetes.text.GoQuote;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.function.Predicate;

/** IP addresses and CIDR ranges. */
final class Addresses {

    private static final String IP_NAME = "net.IP";
    private static final String CIDR_NAME = "net.CIDR";
    private static final CelType IP = Library.opaque(IP_NAME);
    private static final CelType CIDR = Library.opaque(CIDR_NAME);
    private static final int V4_BYTES = 4;

    /** One address. */
    record Ip(InetAddress address) implements Opaque {

        @Override
        public String typeName() {
            return IP_NAME;
        }

        @Override
        public long size() {
            return address.getAddress().length;
        }

        @Override
        public String toString() {
            return InetAddresses.toAddrString(address);
        }
    }

    /** An address and the length of its network prefix. */
    record Cidr(Ip ip, int bits) implements Opaque {

        @Override
        public String typeName() {
            return CIDR_NAME;
        }

        @Override
        public long size() {
            return (bits + Byte.SIZE - 1) / Byte.SIZE;
        }

        @Override
        public String toString() {
            return ip + "/" + bits;
        }

        Cidr masked() {
            return new Cidr(new Ip(address(network(ip, bits))), bits);
        }

        boolean contains(Ip other) {
            return other.size() == ip.size()
                    && Arrays.equals(network(ip, bits), network(other, bits));
        }
    }

    private Addresses() {}

    static void addTo(Library library) {
        library.global("ip", "string_to_ip", IP, a -> ip((String) a[0]), STRING)
                .global("isIP", "is_ip", BOOL, a -> isValid(() -> ip((String) a[0])), STRING)
                .global(
                        "ip.isCanonical",
                        "ip_is_canonical",
                        BOOL,
                        a -> ip((String) a[0]).toString().equals(a[0]),
                        STRING)
                .global("string", "ip_to_string", STRING, a -> a[0].toString(), IP)
                .member("family", "ip_family", INT, a -> ((Ip) a[0]).size() == 4 ? 4L : 6L, IP);
        is(library, "isUnspecified", "ip_is_unspecified", InetAddress::isAnyLocalAddress);
        is(library, "isLoopback", "ip_is_loopback", InetAddress::isLoopbackAddress);
        is(
                library,
                "isLinkLocalMulticast",
                "ip_is_link_local_multicast",
                InetAddress::isMCLinkLocal);
        is(
                library,
                "isLinkLocalUnicast",
                "ip_is_link_local_unicast",
                InetAddress::isLinkLocalAddress);
        is(library, "isGlobalUnicast", "ip_is_global_unicast", Addresses::isGlobalUnicast);
        ranges(library);
    }

    private static void is(
            Library library, String name, String id, Predicate<InetAddress> predicate) {
        library.member(name, id, BOOL, a -> predicate.test(((Ip) a[0]).address()), IP);
    }

    private static boolean isGlobalUnicast(InetAddress address) {
        boolean broadcast =
                address.getAddress().length == V4_BYTES
                        && Arrays.equals(address.getAddress(), new byte[] {-1, -1, -1, -1});
        return !broadcast
                && !address.isAnyLocalAddress()
                && !address.isLoopbackAddress()
                && !address.isMulticastAddress()
                && !address.isLinkLocalAddress();
    }

    private static void ranges(Library library) {
        library.global("cidr", "string_to_cidr", CIDR, a -> cidr((String) a[0]), STRING)
                .global("isCIDR", "is_cidr", BOOL, a -> isValid(() -> cidr((String) a[0])), STRING)
                .global("string", "cidr_to_string", STRING, a -> a[0].toString(), CIDR)
                .member("ip", "cidr_ip", IP, a -> ((Cidr) a[0]).ip(), CIDR)
                .member(
                        "prefixLength",
                        "cidr_prefix_length",
                        INT,
                        a -> (long) ((Cidr) a[0]).bits(),
                        CIDR)
                .member("masked", "cidr_masked", CIDR, a -> ((Cidr) a[0]).masked(), CIDR)
                .member(
                        "containsIP",
                        "cidr_contains_ip_string",
                        BOOL,
                        a -> ((Cidr) a[0]).contains(operand((String) a[1])),
                        CIDR,
                        STRING)
                .member(
                        "containsIP",
                        "cidr_contains_ip_ip",
                        BOOL,
                        a -> ((Cidr) a[0]).contains((Ip) a[1]),
                        CIDR,
                        IP)
                .member(
                        "containsCIDR",
                        "cidr_contains_cidr_string",
                        BOOL,
                        a -> contains((Cidr) a[0], cidr((String) a[1])),
                        CIDR,
                        STRING)
                .member(
                        "containsCIDR",
                        "cidr_contains_cidr",
                        BOOL,
                        a -> contains((Cidr) a[0], (Cidr) a[1]),
                        CIDR,
                        CIDR);
    }

    private static boolean contains(Cidr range, Cidr other) {
        return range.bits() <= other.bits() && range.contains(other.ip());
    }

    /** A conversion that fails for a text that isn't an address. */
    private interface Attempt {
        Object run() throws EvaluationException;
    }

    private static boolean isValid(Attempt parse) {
        try {
            parse.run();
            return true;
        } catch (EvaluationException e) {
            return false;
        }
    }

    private static Ip ip(String text) throws EvaluationException {
        byte[] bytes;
        try {
            bytes = GoIp.parse(text);
        } catch (IllegalArgumentException e) {
            throw new EvaluationException(
                    "IP Address "
                            + GoQuote.of(text)
                            + " parse error during conversion from string: "
                            + e.getMessage());
        }
        if (text.contains("%")) {
            throw new EvaluationException(
                    "IP address " + GoQuote.of(text) + " with zone value is not allowed");
        }
        return notMapped(bytes, text, "");
    }

    /** In {@code containsIP}, upstream loses the reason why a text is invalid. */
    private static Ip operand(String text) throws EvaluationException {
        try {
            return ip(text);
        } catch (EvaluationException e) {
            throw EvaluationException.noSuchOverload();
        }
    }

    private static Ip notMapped(byte[] bytes, String text, String errorPrefix)
            throws EvaluationException {
        if (GoIp.unmapped(bytes).length != bytes.length) {
            throw new EvaluationException(
                    errorPrefix
                            + "IPv4-mapped IPv6 address "
                            + GoQuote.of(text)
                            + " is not allowed");
        }
        return new Ip(address(bytes));
    }

    private static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }

    private static Cidr cidr(String text) throws EvaluationException {
        String failed = "network address parse error during conversion from string: ";
        int slash = text.lastIndexOf('/');
        try {
            if (slash < 0) {
                throw new IllegalArgumentException("no '/'");
            }
            byte[] bytes = GoIp.parse(text.substring(0, slash));
            if (text.lastIndexOf('%', slash) >= 0) {
                throw new IllegalArgumentException("IPv6 zones cannot be present in a prefix");
            }
            int bits = prefixLength(text.substring(slash + 1), bytes.length * Byte.SIZE);
            return new Cidr(notMapped(bytes, text, failed), bits);
        } catch (IllegalArgumentException e) {
            throw new EvaluationException(
                    failed
                            + failed
                            + "netip.ParsePrefix("
                            + GoQuote.of(text)
                            + "): "
                            + e.getMessage());
        }
    }

    private static int prefixLength(String text, int max) {
        Long bits = text.matches("0|[1-9][0-9]*") ? Longs.tryParse(text) : null;
        if (bits == null) {
            throw new IllegalArgumentException("bad bits after slash: " + GoQuote.of(text));
        }
        if (bits > max) {
            throw new IllegalArgumentException("prefix length out of range");
        }
        return bits.intValue();
    }

    private static byte[] network(Ip ip, int bits) {
        byte[] bytes = ip.address().getAddress();
        for (int i = 0; i < bytes.length; i++) {
            int kept = Math.clamp(bits - (long) i * Byte.SIZE, 0, Byte.SIZE);
            bytes[i] &= (byte) (0xff00 >> kept);
        }
        return bytes;
    }
}
