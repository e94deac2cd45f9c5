package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.text.GoQuote;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for IP addresses and networks. Spellings that programs read in different ways are
 * refused: leading zeros, and IPv4 addresses in the form of IPv6.
 */
public final class AddressRules {

    private static final List<String> NOT_CIDR =
            List.of("must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)");

    private AddressRules() {}

    public static List<String> ip(String value) {
        byte[] address = IpAddress.bytes(value);
        if (address == null) {
            return List.of(
                    IpAddress.sloppy(value) != null
                            ? "must not have leading 0s"
                            : "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
        }
        return address.length == 4 && isV6(value)
                ? List.of("must not be an IPv4-mapped IPv6 address")
                : List.of();
    }

    /** An address in the only spelling that new fields accept. */
    public static List<String> canonicalIp(String value) {
        return canonical(ip(value), value, "");
    }

    public static List<String> cidr(String value) {
        int slash = value.indexOf('/');
        String ip = value.substring(0, Math.max(slash, 0));
        String length = value.substring(slash + 1);
        byte[] address = IpAddress.sloppy(ip);
        int bits = isV6(ip) ? 128 : 32;
        if (address == null || !length.matches("[0-9]{1,9}") || Integer.parseInt(length) > bits) {
            return NOT_CIDR;
        }
        if (IpAddress.bytes(ip) == null || (length.length() > 1 && length.startsWith("0"))) {
            return List.of("must not have leading 0s in IP or prefix length");
        }
        if (address.length * 8 != bits) {
            return List.of("must not have an IPv4-mapped IPv6 address");
        }
        int lowest = new BigInteger(1, address).getLowestSetBit();
        return lowest < 0 || lowest >= bits - Integer.parseInt(length)
                ? List.of()
                : List.of("must not have bits set beyond the prefix length");
    }

    /** A network in the only spelling that new fields accept. */
    public static List<String> canonicalCidr(String value) {
        int slash = Math.max(value.indexOf('/'), 0);
        return canonical(cidr(value), value.substring(0, slash), value.substring(slash));
    }

    /** The address of a host with the length of its network's prefix. */
    public static List<String> interfaceAddress(String value) {
        if (!isCidr(value)) {
            return List.of(
                    "must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)");
        }
        int slash = value.indexOf('/');
        return canonical(List.of(), value.substring(0, slash), value.substring(slash));
    }

    private static List<String> canonical(List<String> complaints, String ip, String suffix) {
        byte[] address = IpAddress.sloppy(ip);
        if (!complaints.isEmpty() || address == null || IpAddress.text(address).equals(ip)) {
            return complaints;
        }
        return List.of(
                "must be in canonical form (" + GoQuote.of(IpAddress.text(address) + suffix) + ")");
    }

    /** Whether a text is a network in any spelling. */
    public static boolean isCidr(String value) {
        return !cidr(value).equals(NOT_CIDR);
    }

    /** Whether a valid address or network is of IPv6. */
    public static boolean isV6(String value) {
        return value.indexOf(':') >= 0;
    }

    /** Whether no two of these addresses or networks are of the same family. */
    public static boolean onePerFamily(List<String> values) {
        return values.size() < 2
                || (values.size() == 2 && isV6(values.getFirst()) != isV6(values.getLast()));
    }

    /** Refuses addresses that no endpoint can have. */
    public static void reachable(Field ip) {
        InetAddress address = parse(ip.text());
        if (address == null) {
            ip.invalid("must be a valid IP address");
            return;
        }
        if (address.isAnyLocalAddress()) {
            ip.invalid("may not be unspecified (" + ip.text() + ")");
        }
        if (address.isLoopbackAddress()) {
            ip.invalid("may not be in the loopback range (127.0.0.0/8, ::1/128)");
        }
        if (address.isLinkLocalAddress()) {
            ip.invalid("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
        }
        if (address.isMCLinkLocal()) {
            ip.invalid("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
        }
    }

    private static @Nullable InetAddress parse(String text) {
        byte[] bytes = IpAddress.sloppy(text);
        try {
            return bytes == null ? null : InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            return null;
        }
    }
}
