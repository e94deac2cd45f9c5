package io.jarnetes.apiserver.server.authentication;

import io.jarnetes.base.tls.CertificateUser;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sender of a request: what upstream calls {@code user.Info}.
 *
 * @param name {@code system:serviceaccount:NS:NAME}, {@code system:node:NAME}, or another name that
 *     the authenticator gives
 * @param uid empty if the authenticator has none
 * @param groups in the authenticator's order
 * @param extra further facts by key
 */
public record UserInfo(
        String name, String uid, List<String> groups, Map<String, List<String>> extra) {

    /** The user of requests without credentials. */
    public static final String ANONYMOUS = "system:anonymous";

    /** The user of the apiserver's own requests to itself. */
    public static final String APISERVER = "system:apiserver";

    /** The key in {@code extra} that tells which certificate or token was used. */
    public static final String CREDENTIAL_ID = CertificateUser.CREDENTIAL_ID;

    public static final String GROUP_MASTERS = "system:masters";
    public static final String GROUP_AUTHENTICATED = "system:authenticated";
    public static final String GROUP_UNAUTHENTICATED = "system:unauthenticated";
    public static final String GROUP_NODES = "system:nodes";
    public static final String GROUP_SERVICE_ACCOUNTS = "system:serviceaccounts";

    private static final String NODE_PREFIX = "system:node:";
    private static final String SERVICE_ACCOUNT_PREFIX = "system:serviceaccount:";

    public UserInfo {
        groups = List.copyOf(groups);
        extra = Map.copyOf(extra);
    }

    public UserInfo(String name, List<String> groups) {
        this(name, "", groups, Map.of());
    }

    /** The apiserver itself, as its loopback client acts. */
    public static UserInfo loopback() {
        return new UserInfo(APISERVER, List.of(GROUP_AUTHENTICATED, GROUP_MASTERS));
    }

    public static UserInfo anonymous() {
        return new UserInfo(ANONYMOUS, List.of(GROUP_UNAUTHENTICATED));
    }

    public boolean inGroup(String group) {
        return groups.contains(group);
    }

    /** The node's name if this is a node's user in {@code system:nodes}, otherwise empty. */
    public String nodeName() {
        boolean node = name.startsWith(NODE_PREFIX) && inGroup(GROUP_NODES);
        return node ? name.substring(NODE_PREFIX.length()) : "";
    }

    /** The user name of a service account. */
    public static String serviceAccountName(String namespace, String name) {
        return SERVICE_ACCOUNT_PREFIX + namespace + ':' + name;
    }

    /** The same user in {@code system:authenticated}, unless it is marked as the opposite. */
    public UserInfo authenticated() {
        return name.equals(ANONYMOUS) || inGroup(GROUP_UNAUTHENTICATED)
                ? this
                : withGroup(GROUP_AUTHENTICATED);
    }

    /**
     * Reads a user from a review.
     *
     * @param nameField {@code username} or {@code user}
     */
    public static UserInfo of(JsonNode tree, String nameField) {
        Map<String, List<String>> extra = new HashMap<>();
        tree.path("extra").forEachEntry((key, values) -> extra.put(key, Trees.texts(values)));
        return new UserInfo(
                Trees.text(tree, nameField),
                Trees.text(tree, "uid"),
                Trees.texts(tree, "groups"),
                extra);
    }

    /** This user in the form of the API's {@code UserInfo}. */
    public ObjectNode toTree() {
        ObjectNode tree = Trees.object();
        Trees.putUnlessEmpty(tree, "username", name);
        Trees.putUnlessEmpty(tree, "uid", uid);
        if (!groups.isEmpty()) {
            groups.forEach(tree.putArray("groups")::add);
        }
        if (!extra.isEmpty()) {
            ObjectNode more = tree.putObject("extra");
            new TreeMap<>(extra).forEach((key, values) -> values.forEach(more.putArray(key)::add));
        }
        return tree;
    }

    /** The same user in one more group, unless it is in it already. */
    public UserInfo withGroup(String group) {
        if (inGroup(group)) {
            return this;
        }
        List<String> more = new ArrayList<>(groups);
        more.add(group);
        return new UserInfo(name, uid, more, extra);
    }
}
