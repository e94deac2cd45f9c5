package io.jarnetes.apiserver.schema.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.jarnetes.apiserver.schema.FieldSchema;
import java.io.IOException;

/** Reads protobuf's wire format with Go's checks and messages. */
final class ProtoInput {
    private ProtoInput() {}

    /**
     * Nested messages share the bytes. A copy at each level could need hundreds of times as many.
     */
    static CodedInputStream of(ByteString bytes) {
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        return in;
    }

    static void checkWireType(FieldSchema field, int tag) throws DecodeException {
        int found = WireFormat.getTagWireType(tag);
        int own =
                switch (field.type()) {
                    case BOOLEAN, INT32, INT64 -> WireFormat.WIRETYPE_VARINT;
                    case DOUBLE -> WireFormat.WIRETYPE_FIXED64;
                    default -> WireFormat.WIRETYPE_LENGTH_DELIMITED;
                };
        boolean fits =
                switch (field.shape()) {
                    case SINGLE -> found == own;
                    case LIST -> found == own || found == WireFormat.WIRETYPE_LENGTH_DELIMITED;
                    case MAP, MAP_OF_LISTS -> found == WireFormat.WIRETYPE_LENGTH_DELIMITED;
                };
        if (!fits) {
            String name = field.name().equals("metadata") ? "objectMeta" : field.name();
            throw new DecodeException(
                    "proto: wrong wireType = "
                            + found
                            + " for field "
                            + Character.toUpperCase(name.charAt(0))
                            + name.substring(1));
        }
    }

    /** The library tells its errors apart only by messages, which name its classes. */
    static DecodeException malformed(IOException error) {
        return new DecodeException(
                switch (String.valueOf(error.getMessage())) {
                    case String text when text.contains("ended unexpectedly") -> "unexpected EOF";
                    case String text when text.contains("negative size") ->
                            "proto: negative length found during unmarshaling";
                    case String text when text.contains("varint") -> "proto: integer overflow";
                    case String text when text.contains("(zero)") -> "proto: illegal tag 0";
                    case String text when text.contains("wire type") -> "proto: illegal wireType";
                    default -> "proto: unexpected end of group";
                });
    }
}
