package io.jarnetes.etcd.rpc.wire;

/**
 * An endpoint in one of the forms that etcd's Go client takes.
 *
 * @param address host and port, or the path of a Unix socket
 * @param unix whether {@code address} is a path
 */
public record Target(String address, boolean unix, Security security) {
    /** Whether TLS is used. */
    public enum Security {
        REQUIRED,
        /** TLS is used only if a flag about TLS was given. */
        OPTIONAL,
        NONE
    }

    public static Target parse(String text) {
        int colon = text.indexOf(':');
        String scheme = colon < 0 ? "" : text.substring(0, colon);
        if (scheme.equals("unix") || scheme.equals("unixs")) {
            String path = text.substring(colon + 1);
            return new Target(
                    path.startsWith("//") ? path.substring(2) : path,
                    true,
                    scheme.equals("unixs") ? Security.REQUIRED : Security.OPTIONAL);
        }
        if (scheme.equals("http") || scheme.equals("https")) {
            String rest = text.substring(colon + 1).replaceFirst("^//", "");
            int slash = rest.indexOf('/');
            return new Target(
                    slash < 0 ? rest : rest.substring(0, slash),
                    false,
                    scheme.equals("https") ? Security.REQUIRED : Security.NONE);
        }
        return new Target(text, false, Security.OPTIONAL);
    }

    /**
     * @param tlsGiven whether a flag about TLS was given
     */
    public boolean isSecure(boolean tlsGiven) {
        return security == Security.REQUIRED || (security == Security.OPTIONAL && tlsGiven);
    }
}
