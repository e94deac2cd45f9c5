package io.jarnetes.etcd.proto;

/**
 * Errors of members that clients recognise by their text, because the code depends on the version.
 */
public final class ErrorTexts {

    /** The request had no effect, so another member may get it even if it is a write. */
    public static final String LEARNER = "etcdserver: rpc not supported for learner";

    private ErrorTexts() {}
}
