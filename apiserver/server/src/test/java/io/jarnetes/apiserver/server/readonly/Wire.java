package io.jarnetes.apiserver.server.readonly;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;

/** Writes protobuf by field numbers, as the types of other Kubernetes versions have them. */
final class Wire {
    private Wire() {}

    /**
     * @param fields pairs of a number and a value: a String, an Integer or a message
     */
    static ByteString message(Object... fields) {
        UnknownFieldSet.Builder message = UnknownFieldSet.newBuilder();
        for (int i = 0; i < fields.length; i += 2) {
            UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
            switch (fields[i + 1]) {
                case Integer number -> field.addVarint(number);
                case ByteString inner -> field.addLengthDelimited(inner);
                default ->
                        field.addLengthDelimited(ByteString.copyFromUtf8((String) fields[i + 1]));
            }
            message.mergeField((Integer) fields[i], field.build());
        }
        return message.build().toByteString();
    }

    /** An object named "a" in the namespace "n", with the empty clusterName of old servers. */
    static byte[] stored(String apiVersion, String kind, Object... fields) {
        ByteString object = message(1, message(1, "a", 3, "n", 15, "")).concat(message(fields));
        return ByteString.copyFrom("k8s\0", UTF_8)
                .concat(message(1, message(1, apiVersion, 2, kind), 2, object))
                .toByteArray();
    }
}
