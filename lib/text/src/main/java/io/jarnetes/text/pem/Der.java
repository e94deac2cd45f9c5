package io.jarnetes.text.pem;

import java.io.IOException;
import java.util.Arrays;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.ASN1Sequence;

/** Reads DER with Bouncy Castle, which alone would take the looser BER too. */
public final class Der {

    private Der() {}

    /**
     * One sequence with definite, shortest lengths, and nothing after it.
     *
     * @throws IllegalArgumentException for any other bytes
     */
    public static ASN1Sequence sequence(byte[] der) {
        try {
            if (ASN1Primitive.fromByteArray(der) instanceof ASN1Sequence sequence
                    && Arrays.equals(bytes(sequence), der)) {
                return sequence;
            }
            throw new IllegalArgumentException("it isn't a sequence in DER");
        } catch (IOException | IllegalStateException e) {
            throw new IllegalArgumentException("it isn't valid DER", e);
        }
    }

    /** The bytes from which a value was read. Sets stay in their order, so signatures still fit. */
    public static byte[] bytes(ASN1Encodable value) {
        try {
            return value.toASN1Primitive().getEncoded(ASN1Encoding.DL);
        } catch (IOException e) {
            throw new IllegalArgumentException("it can't be written as DER", e);
        }
    }
}
