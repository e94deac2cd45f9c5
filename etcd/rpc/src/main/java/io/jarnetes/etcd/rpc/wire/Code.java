package io.jarnetes.etcd.rpc.wire;

import java.util.Locale;

/** gRPC's status codes, by number. */
public enum Code {
    OK,
    CANCELED,
    UNKNOWN,
    INVALID_ARGUMENT,
    DEADLINE_EXCEEDED,
    NOT_FOUND,
    ALREADY_EXISTS,
    PERMISSION_DENIED,
    RESOURCE_EXHAUSTED,
    FAILED_PRECONDITION,
    ABORTED,
    OUT_OF_RANGE,
    UNIMPLEMENTED,
    INTERNAL,
    UNAVAILABLE,
    DATA_LOSS,
    UNAUTHENTICATED;

    public static Code of(int number) {
        return number >= 0 && number < values().length ? values()[number] : UNKNOWN;
    }

    @SuppressWarnings("EnumOrdinal") // The order is that of gRPC's numbers.
    public int number() {
        return ordinal();
    }

    /** Go's name: {@code DeadlineExceeded}. */
    public String text() {
        if (this == OK) {
            return name();
        }
        StringBuilder text = new StringBuilder();
        for (String word : name().split("_", -1)) {
            text.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return text.toString();
    }
}
