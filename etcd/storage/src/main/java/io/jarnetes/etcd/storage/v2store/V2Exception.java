package io.jarnetes.etcd.storage.v2store;

import io.jarnetes.text.JsonQuote;

/** A request of API version 2 that is refused. */
public final class V2Exception extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final V2Error error;
    private final String reason;
    private final long index;

    V2Exception(V2Error error, String reason, long index) {
        super(error.text() + " (" + reason + ")");
        this.error = error;
        this.reason = reason;
        this.index = index;
    }

    public V2Error error() {
        return error;
    }

    /** The store's index at that moment. */
    public long index() {
        return index;
    }

    /** A copy with {@code prefix} removed from the path in its cause. */
    public V2Exception without(String prefix) {
        return reason.startsWith(prefix)
                ? new V2Exception(error, reason.substring(prefix.length()), index)
                : this;
    }

    /** {@code {"errorCode":100,"message":"Key not found","cause":"/x","index":7}}. */
    public String json() {
        StringBuilder out = new StringBuilder("{\"errorCode\":").append(error.code());
        JsonQuote.append(out.append(",\"message\":"), error.text());
        if (!reason.isEmpty()) {
            JsonQuote.append(out.append(",\"cause\":"), reason);
        }
        return out.append(",\"index\":")
                .append(Long.toUnsignedString(index))
                .append('}')
                .toString();
    }

    /** No stack trace, because this is an ordinary answer. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
