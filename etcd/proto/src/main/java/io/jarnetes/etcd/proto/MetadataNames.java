package io.jarnetes.etcd.proto;

/** The names of the gRPC metadata that etcd's clients send with a call. */
public final class MetadataNames {
    /** The token from Auth.Authenticate. */
    public static final String TOKEN = "token";

    /** The same token, as the JSON gateway passes it on. */
    public static final String AUTHORIZATION = "authorization";

    /** If it is "true", a member without a leader refuses the call, or ends its stream. */
    public static final String HAS_LEADER = "hasleader";

    /** The client's major and minor version, by which a member counts requests. */
    public static final String CLIENT_API_VERSION = "client-api-version";

    /** Set by a JSON gateway, whose certificate must not lend its name to its clients. */
    public static final String GATEWAY = "grpcgateway-accept";

    private MetadataNames() {}
}
