package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.text.GoQuote;
import java.math.BigInteger;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Warnings about addresses and networks that are valid, but not in the usual form. */
public final class AddressWarnings {

    private AddressWarnings() {}

    /** Warns of an address that validation has accepted. */
    public static List<String> ip(String at, String value) {
        byte[] address = IpAddress.sloppy(value);
        if (address == null) {
            return List.of();
        }
        return spelled(
                at,
                "IP address",
                "address",
                value,
                IpAddress.text(address),
                isUnusual(value, address));
    }

    /** Adds the warnings for each address of a list. */
    public static void ips(JsonNode list, String at, List<String> warnings) {
        for (int i = 0; i < list.size(); i++) {
            warnings.addAll(ip(at + "[" + i + "]", list.path(i).asString("")));
        }
    }

    /** Adds the warnings for the address in one field of each object of a list. */
    public static void ips(JsonNode list, String field, String at, List<String> warnings) {
        for (int i = 0; i < list.size(); i++) {
            String address = list.path(i).path(field).asString("");
            warnings.addAll(ip(at + "[" + i + "]." + field, address));
        }
    }

    /** Warns of a network's spelling. Validation lets some texts pass that aren't networks. */
    public static List<String> cidr(String at, String value) {
        int slash = value.indexOf('/');
        byte[] address =
                AddressRules.isCidr(value) ? IpAddress.sloppy(value.substring(0, slash)) : null;
        if (address == null) {
            return List.of();
        }
        int length = Integer.parseInt(value.substring(slash + 1));
        int bits = address.length * 8;
        BigInteger number = new BigInteger(1, address);
        String text = IpAddress.text(address);
        if (number.signum() != 0 && number.getLowestSetBit() < bits - length) {
            BigInteger base = number.shiftRight(bits - length).shiftLeft(bits - length);
            return List.of(
                    at
                            + ": CIDR value "
                            + GoQuote.of(value)
                            + " is ambiguous in this context (should be "
                            + GoQuote.of(IpAddress.text(IpAddress.bytes(base, bits)) + "/" + length)
                            + " or "
                            + GoQuote.of(text + "/" + bits)
                            + "?)");
        }
        boolean unusual = isUnusual(value.substring(0, slash), address);
        return spelled(at, "CIDR value", "CIDR value", value, text + "/" + length, unusual);
    }

    /** Adds the warnings for each network of a list. */
    public static void cidrs(JsonNode list, String at, List<String> warnings) {
        for (int i = 0; i < list.size(); i++) {
            warnings.addAll(cidr(at + "[" + i + "]", list.path(i).asString("")));
        }
    }

    /**
     * @param what the name of such values in messages
     * @param inIpv6 their name after the word IPv6
     * @param usual the value in its usual form
     */
    private static List<String> spelled(
            String at, String what, String inIpv6, String value, String usual, boolean unusual) {
        if (unusual) {
            return List.of(
                    at
                            + ": non-standard "
                            + what
                            + " "
                            + GoQuote.of(value)
                            + " is invalid: use "
                            + GoQuote.of(usual));
        }
        return usual.equals(value)
                ? List.of()
                : List.of(
                        at
                                + ": IPv6 "
                                + inIpv6
                                + " "
                                + GoQuote.of(value)
                                + " should be in RFC 5952 canonical format ("
                                + GoQuote.of(usual)
                                + ")");
    }

    /** Whether an address has leading zeros, or is an IPv4 address in IPv6 form. */
    private static boolean isUnusual(String text, byte[] address) {
        return IpAddress.bytes(text) == null || (address.length == 4 && text.indexOf(':') >= 0);
    }
}
