package io.jarnetes.kubemodel.syntax;

import java.math.BigInteger;

/**
 * A CIDR. Services never get its first address, nor for IPv4 its last.
 *
 * @param base the network's address as a number
 * @param bits 32 or 128
 * @param prefixLength such as 24
 */
public record AddressRange(BigInteger base, int bits, int prefixLength) {

    /**
     * @throws IllegalArgumentException if it isn't a CIDR
     */
    public static AddressRange parse(String cidr) {
        int slash = cidr.indexOf('/');
        byte[] address = slash < 0 ? null : IpAddress.bytes(cidr.substring(0, slash));
        String digits = cidr.substring(slash + 1);
        if (address == null
                || !digits.matches("0*\\d{1,3}")
                || Integer.parseInt(digits) > address.length * 8) {
            throw new IllegalArgumentException(
                    "an IP range must be a CIDR such as 10.0.0.0/24, not " + cidr);
        }
        int bits = address.length * 8;
        int length = Integer.parseInt(digits);
        BigInteger number = new BigInteger(1, address);
        BigInteger base = number.shiftRight(bits - length).shiftLeft(bits - length);
        return new AddressRange(base, bits, length);
    }

    /** {@code IPv4} or {@code IPv6}. */
    public String family() {
        return bits == 32 ? "IPv4" : "IPv6";
    }

    public boolean contains(byte[] address) {
        return address.length * 8 == bits
                && new BigInteger(1, address)
                        .shiftRight(bits - prefixLength)
                        .equals(base.shiftRight(bits - prefixLength));
    }

    /**
     * Whether an address can be allocated: it is in the range, and isn't the network's own or, for
     * IPv4, the last one.
     */
    public boolean gives(byte[] address) {
        if (!contains(address)) {
            return false;
        }
        BigInteger index = new BigInteger(1, address).subtract(base).subtract(BigInteger.ONE);
        return index.signum() >= 0 && index.compareTo(size()) < 0;
    }

    /** Whether the other range is a part of this one, and smaller. */
    public boolean strictlyContains(AddressRange other) {
        int shift = bits - prefixLength;
        return bits == other.bits
                && prefixLength < other.prefixLength
                && other.base.shiftRight(shift).equals(base.shiftRight(shift));
    }

    /** The number of the first address after the range. */
    public BigInteger end() {
        return base.add(BigInteger.ONE.shiftLeft(bits - prefixLength));
    }

    /** Whether both have an address in common. */
    public boolean overlaps(AddressRange other) {
        return equals(other) || strictlyContains(other) || other.strictlyContains(this);
    }

    /** The number of addresses that can be allocated. */
    public BigInteger size() {
        BigInteger all = BigInteger.ONE.shiftLeft(bits - prefixLength);
        return all.subtract(BigInteger.valueOf(bits == 32 ? 2 : 1)).max(BigInteger.ZERO);
    }

    /** The address at an index; 0 is the first one that can be allocated. */
    public String at(BigInteger index) {
        return IpAddress.text(IpAddress.bytes(base.add(BigInteger.ONE).add(index), bits));
    }

    /** The range in its canonical spelling. */
    @Override
    public String toString() {
        return IpAddress.text(IpAddress.bytes(base, bits)) + "/" + prefixLength;
    }
}
