package io.jarnetes.etcd.rpc.wire;

import java.net.HttpURLConnection;

/** The other side has sent something that ends its call with an error. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    private final Code code;
    private final int httpStatus;

    public Refusal(Code code, String why) {
        this(code, why, HttpURLConnection.HTTP_OK);
    }

    /** For a request that isn't gRPC, whose client looks only at the status of HTTP. */
    public Refusal(Code code, String why, int httpStatus) {
        super(why, null, false, false);
        this.code = code;
        this.httpStatus = httpStatus;
    }

    public Code code() {
        return code;
    }

    /** May be empty. */
    public String description() {
        return String.valueOf(getMessage());
    }

    public int httpStatus() {
        return httpStatus;
    }
}
