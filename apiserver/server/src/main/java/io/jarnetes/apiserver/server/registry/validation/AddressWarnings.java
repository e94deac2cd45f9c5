package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.text.GoQuote;
import java.math.BigInteger;

/** Warnings about addresses and networks that are valid, but not in the usual form. */
public final class AddressWarnings {

    private AddressWarnings() {}

    /** Warns of an address that validation has accepted. */
    public static void ip(Field ip) {
        byte[] address = IpAddress.sloppy(ip.text());
        if (address != null) {
            boolean unusual = isUnusual(ip.text(), address);
            spelled(ip, "IP address", "address", IpAddress.text(address), unusual);
        }
    }

    /** Warns of a network's spelling. Validation lets some texts pass that aren't networks. */
    public static void cidr(Field cidr) {
        String value = cidr.text();
        int slash = value.indexOf('/');
        byte[] address =
                AddressRules.isCidr(value) ? IpAddress.sloppy(value.substring(0, slash)) : null;
        if (address == null) {
            return;
        }
        int length = Integer.parseInt(value.substring(slash + 1));
        int bits = address.length * 8;
        BigInteger number = new BigInteger(1, address);
        String text = IpAddress.text(address);
        if (number.signum() != 0 && number.getLowestSetBit() < bits - length) {
            BigInteger base = number.shiftRight(bits - length).shiftLeft(bits - length);
            String network = IpAddress.text(IpAddress.bytes(base, bits)) + "/" + length;
            String host = text + "/" + bits;
            cidr.warn(
                    "CIDR value %s is ambiguous in this context (should be %s or %s?)"
                            .formatted(GoQuote.of(value), GoQuote.of(network), GoQuote.of(host)));
        } else {
            boolean unusual = isUnusual(value.substring(0, slash), address);
            spelled(cidr, "CIDR value", "CIDR value", text + "/" + length, unusual);
        }
    }

    /**
     * @param what the name of such values in messages
     * @param inIpv6 their name after the word IPv6
     * @param usual the value in its usual form
     */
    private static void spelled(
            Field field, String what, String inIpv6, String usual, boolean unusual) {
        if (unusual) {
            field.warn(
                    "non-standard %s %s is invalid: use %s"
                            .formatted(what, GoQuote.of(field.text()), GoQuote.of(usual)));
        } else if (!usual.equals(field.text())) {
            field.warn(
                    "IPv6 %s %s should be in RFC 5952 canonical format (%s)"
                            .formatted(inIpv6, GoQuote.of(field.text()), GoQuote.of(usual)));
        }
    }

    /** Whether an address has leading zeros, or is an IPv4 address in IPv6 form. */
    private static boolean isUnusual(String text, byte[] address) {
        return IpAddress.bytes(text) == null || (address.length == 4 && text.indexOf(':') >= 0);
    }
}
