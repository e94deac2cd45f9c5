package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/** The ways to act as another user, in the order in which they are tried (KEP-5284). */
public enum ImpersonationMode {
    /** A Pod acts as the node on which it runs. */
    ASSOCIATED_NODE("associated-node"),
    ARBITRARY_NODE("arbitrary-node"),
    SERVICE_ACCOUNT("serviceaccount"),
    USER_INFO("user-info"),
    /** The verb {@code impersonate}, which doesn't limit what is done as the other user. */
    LEGACY("");

    private static final String NODE_PREFIX = "system:node:";
    private static final String NODE_OF_POD = "authentication.kubernetes.io/node-name";

    private final String suffix;

    ImpersonationMode(String word) {
        this.suffix = word.isEmpty() ? "" : ":" + word;
    }

    /** The verb for the other user's name, groups and so on. */
    public String verb() {
        return "impersonate" + suffix;
    }

    /** The verb for what is done as the other user. */
    String verbOn(String action) {
        return "impersonate-on" + suffix + ":" + action;
    }

    /** The modes for nodes and service accounts take only names. */
    public boolean fits(UserInfo wanted, UserInfo requestor) {
        boolean bare =
                wanted.groups().isEmpty() && wanted.uid().isEmpty() && wanted.extra().isEmpty();
        return switch (this) {
            case ASSOCIATED_NODE ->
                    ARBITRARY_NODE.fits(wanted, requestor)
                            && !account(requestor).isEmpty()
                            && List.of(node(wanted)).equals(requestor.extra().get(NODE_OF_POD));
            case ARBITRARY_NODE -> bare && !node(wanted).isEmpty();
            case SERVICE_ACCOUNT -> bare && !account(wanted).isEmpty();
            case USER_INFO -> node(wanted).isEmpty() && account(wanted).isEmpty();
            case LEGACY -> true;
        };
    }

    /** The valid name of a node in the user's name; otherwise empty. */
    static String node(UserInfo user) {
        String node =
                user.name().startsWith(NODE_PREFIX)
                        ? user.name().substring(NODE_PREFIX.length())
                        : "";
        return NameRules.dns1123Subdomain(node).isEmpty() ? node : "";
    }

    /** The valid namespace and name of a service account in the user's name; otherwise empty. */
    static List<String> account(UserInfo user) {
        String[] parts = user.name().split(":", 4);
        boolean valid =
                parts.length == 4
                        && user.name().equals(UserInfo.serviceAccountName(parts[2], parts[3]))
                        && NameRules.dns1123Label(parts[2]).isEmpty()
                        && NameRules.dns1123Subdomain(parts[3]).isEmpty();
        return valid ? List.of(parts[2], parts[3]) : List.of();
    }
}
