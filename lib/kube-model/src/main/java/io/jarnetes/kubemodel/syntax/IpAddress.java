package io.jarnetes.kubemodel.syntax;

import io.jarnetes.text.GoIp;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Parses and prints IP addresses. */
public final class IpAddress {

    private IpAddress() {}

    /** The bytes of an address whose numbers may have leading zeros, as old fields accept it. */
    public static byte @Nullable [] sloppy(String text) {
        return unmapped(GoIp.sloppy(text));
    }

    /**
     * The bytes of an address that is given as a number.
     *
     * @param bits 32 or 128
     */
    public static byte[] bytes(BigInteger number, int bits) {
        byte[] all = number.toByteArray();
        byte[] address = new byte[bits / 8];
        int from = Math.max(0, all.length - address.length);
        byte[] tail = Arrays.copyOfRange(all, from, all.length);
        System.arraycopy(tail, 0, address, address.length - tail.length, tail.length);
        return address;
    }

    /** RFC 5952 for IPv6, dotted for IPv4. */
    public static String text(byte[] address) {
        if (address.length == 4) {
            StringBuilder text = new StringBuilder();
            for (byte b : address) {
                text.append(text.isEmpty() ? "" : ".").append(b & 0xff);
            }
            return text.toString();
        }
        return compress(address);
    }

    private static String compress(byte[] address) {
        int[] words = new int[8];
        for (int i = 0; i < 8; i++) {
            words[i] = (address[2 * i] & 0xff) << 8 | address[2 * i + 1] & 0xff;
        }
        // The longest run of at least two zeros becomes "::", the first one if several are equally
        // long (RFC 5952, section 4.2).
        int bestStart = -1;
        int bestLength = 1;
        for (int i = 0; i < 8; i++) {
            int end = i;
            while (end < 8 && words[end] == 0) {
                end++;
            }
            if (end - i > bestLength) {
                bestStart = i;
                bestLength = end - i;
            }
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            if (i == bestStart) {
                text.append("::");
                i += bestLength - 1;
            } else {
                boolean separate = !text.isEmpty() && text.charAt(text.length() - 1) != ':';
                text.append(separate ? ":" : "").append(Integer.toHexString(words[i]));
            }
        }
        return text.toString();
    }

    /** The bytes of an address in text; null if it isn't one. Never asks a name server. */
    public static byte @Nullable [] bytes(String text) {
        return unmapped(GoIp.orNull(text));
    }

    private static byte @Nullable [] unmapped(byte @Nullable [] address) {
        return address == null ? null : GoIp.unmapped(address);
    }
}
