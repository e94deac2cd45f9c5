package io.jarnetes.cluster.text;

/** Keeps the secrets in flags out of messages. */
public final class SecretFlags {

    private SecretFlags() {}

    /** Without a secret value, because the output of {@code up} may be a log. */
    public static String masked(String flag) {
        return flag.replaceFirst("((password|token|secret)\\+?=).+", "$1...");
    }
}
