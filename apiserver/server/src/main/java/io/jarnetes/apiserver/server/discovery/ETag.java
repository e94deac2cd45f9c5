package io.jarnetes.apiserver.server.discovery;

import io.jarnetes.text.Digests;
import java.util.HexFormat;

/** The hash of a document, as discovery and OpenAPI use it to avoid sending it twice. */
public final class ETag {
    private ETag() {}

    /** 128 upper-case hexadecimal digits: SHA-512; without the quotes of the header. */
    public static String of(byte[] document) {
        byte[] digest = Digests.of("SHA-512").digest(document);
        return HexFormat.of().withUpperCase().formatHex(digest);
    }
}
