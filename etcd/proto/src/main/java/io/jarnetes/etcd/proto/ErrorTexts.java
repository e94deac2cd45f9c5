package io.jarnetes.etcd.proto;

/**
 * Errors of members that clients recognise by their text, because the code depends on the version.
 */
public final class ErrorTexts {

    /** The request had no effect, so another member may get it even if it is a write. */
    public static final String LEARNER = "etcdserver: rpc not supported for learner";

    public static final String NO_LEADER = "etcdserver: no leader";
    public static final String INVALID_TOKEN = "etcdserver: invalid auth token";
    public static final String OLD_AUTH_REVISION = "etcdserver: revision of auth store is old";
    public static final String USER_EMPTY = "etcdserver: user name is empty";

    private ErrorTexts() {}
}
