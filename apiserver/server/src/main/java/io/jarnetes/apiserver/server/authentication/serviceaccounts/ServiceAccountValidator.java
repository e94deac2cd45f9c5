package io.jarnetes.apiserver.server.authentication.serviceaccounts;

import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks whether the objects that a token's claims name still exist, by upstream's rules and in its
 * words.
 */
public final class ServiceAccountValidator {

    private static final Duration LEEWAY = Duration.ofMinutes(1);
    private static final String INVALIDATED = "service account token has been invalidated";
    private static final String LEGACY = "kubernetes.io/serviceaccount/";
    private static final String INVALID_SINCE = "kubernetes.io/legacy-token-invalid-since";
    private static final String EXTRA = "authentication.kubernetes.io/";

    private final Listers listers;
    private final boolean lookup;
    private final Clock clock;

    /**
     * @param lookup {@code --service-account-lookup}: whether the Secret of an old token must exist
     */
    public ServiceAccountValidator(Listers listers, boolean lookup, Clock clock) {
        this.listers = listers;
        this.lookup = lookup;
        this.clock = clock;
    }

    /** The account of a token that TokenRequest made. */
    UserInfo bound(JsonNode claims) throws AuthenticationException {
        checkTimes(claims);
        JsonNode kubernetes = claims.path("kubernetes.io");
        String namespace = Trees.text(kubernetes, "namespace");
        JsonNode account = kubernetes.path("serviceaccount");
        String name = Trees.text(account, "name");
        checkAccount(namespace, name, Trees.text(account, "uid"), clock.instant().minus(LEEWAY));
        JsonNode secret = Trees.find(kubernetes, "secret");
        if (secret != null) {
            checkBound("secrets", namespace, secret, "secret");
        }
        Map<String, List<String>> extra = new TreeMap<>();
        String id = Trees.text(claims, "jti");
        if (!id.isEmpty()) {
            extra.put(UserInfo.CREDENTIAL_ID, List.of("JTI=" + id));
        }
        JsonNode pod = Trees.find(kubernetes, "pod");
        if (pod != null) {
            checkBound("pods", namespace, pod, "pod");
            put(extra, "pod", pod);
        }
        JsonNode node = Trees.find(kubernetes, "node");
        if (node != null) {
            if (pod == null) {
                checkBound("nodes", "", node, "node");
            }
            put(extra, "node", node);
        }
        return user(namespace, name, Trees.text(account, "uid"), extra);
    }

    /** The account of a token that is kept in a Secret. */
    UserInfo legacy(JsonNode claims, String token) throws AuthenticationException {
        String subject = required(claims, "sub", "sub");
        String namespace = required(claims, LEGACY + "namespace", "namespace");
        String secret = required(claims, LEGACY + "secret.name", "secretName");
        String name = required(claims, LEGACY + "service-account.name", "serviceAccountName");
        String uid = required(claims, LEGACY + "service-account.uid", "serviceAccountUID");
        if (!subject.equals(UserInfo.serviceAccountName(namespace, name))) {
            throw new AuthenticationException("sub claim is invalid");
        }
        if (lookup) {
            ObjectNode stored = find("secrets", namespace, secret, "");
            if (stored == null || deletedBefore(stored, Instant.MAX)) {
                throw new AuthenticationException("Token has been invalidated");
            }
            byte[] copy = Base64.getDecoder().decode(Trees.text(stored, "data", "token"));
            if (!MessageDigest.isEqual(copy, token.getBytes(StandardCharsets.UTF_8))) {
                throw new AuthenticationException("Token does not match server's copy");
            }
            checkAccount(namespace, name, uid, Instant.MAX);
            checkNotRetired(stored, name);
        }
        return user(namespace, name, uid, Map.of());
    }

    private static String required(JsonNode claims, String claim, String word)
            throws AuthenticationException {
        if (Trees.text(claims, claim).isEmpty()) {
            throw new AuthenticationException(word + " claim is missing");
        }
        return Trees.text(claims, claim);
    }

    /** Upstream's controller manager labels the tokens that have long been unused. */
    private static void checkNotRetired(ObjectNode secret, String account)
            throws AuthenticationException {
        if (!Trees.text(secret, "metadata", "labels", INVALID_SINCE).isEmpty()) {
            String namespace = Trees.namespace(secret);
            String message =
                    "the token in secret %s/%s for service account %s/%s has been marked invalid. Use tokens from the TokenRequest API or manually created secret-based tokens, or remove the '%s' label from the secret to temporarily allow use of this token";
            throw new AuthenticationException(
                    message.formatted(
                            namespace, Trees.name(secret), namespace, account, INVALID_SINCE));
        }
    }

    public static UserInfo user(
            String namespace, String name, String uid, Map<String, List<String>> extra) {
        return new UserInfo(
                UserInfo.serviceAccountName(namespace, name),
                uid,
                List.of(
                        UserInfo.GROUP_SERVICE_ACCOUNTS,
                        UserInfo.GROUP_SERVICE_ACCOUNTS + ":" + namespace),
                extra);
    }

    private static void put(Map<String, List<String>> extra, String kind, JsonNode reference) {
        extra.put(EXTRA + kind + "-name", List.of(Trees.text(reference, "name")));
        String uid = Trees.text(reference, "uid");
        if (!uid.isEmpty()) {
            extra.put(EXTRA + kind + "-uid", List.of(uid));
        }
    }

    private void checkTimes(JsonNode claims) throws AuthenticationException {
        long now = clock.instant().getEpochSecond();
        long leeway = LEEWAY.toSeconds();
        if (now - leeway > seconds(claims, "exp")) {
            throw new AuthenticationException("service account token has expired");
        }
        if (now + leeway < seconds(claims, "nbf")) {
            throw new AuthenticationException("service account token is not valid yet");
        }
        if (now + leeway < seconds(claims, "iat")) {
            throw new AuthenticationException("service account token is issued in the future");
        }
    }

    private static double seconds(JsonNode claims, String name) throws AuthenticationException {
        if (!claims.hasNonNull(name)) {
            return 0;
        }
        if (!claims.path(name).isNumber()) {
            throw new AuthenticationException(
                    "go-jose/go-jose/jwt: expected number value to unmarshal NumericDate");
        }
        return claims.path(name).numberValue().doubleValue();
    }

    /**
     * @param cutoff an account whose deletion began before this counts as gone
     */
    private void checkAccount(String namespace, String name, String uid, Instant cutoff)
            throws AuthenticationException {
        ObjectNode account = find("serviceaccounts", namespace, name, uid);
        if (account == null) {
            throw new AuthenticationException("serviceaccounts \"" + name + "\" not found");
        }
        if (!Trees.uid(account).equals(uid)) {
            throw new AuthenticationException(
                    "service account UID ("
                            + Trees.uid(account)
                            + ") does not match claim ("
                            + uid
                            + ")");
        }
        if (deletedBefore(account, cutoff)) {
            throw new AuthenticationException(
                    "service account " + namespace + "/" + name + " has been deleted");
        }
    }

    private void checkBound(String resource, String namespace, JsonNode reference, String word)
            throws AuthenticationException {
        String uid = Trees.text(reference, "uid");
        ObjectNode object = find(resource, namespace, Trees.text(reference, "name"), uid);
        if (object == null || deletedBefore(object, clock.instant().minus(LEEWAY))) {
            throw new AuthenticationException(INVALIDATED);
        }
        if (!Trees.uid(object).equals(uid)) {
            throw new AuthenticationException(
                    word
                            + " UID ("
                            + Trees.uid(object)
                            + ") does not match service account "
                            + word
                            + " ref claim ("
                            + uid
                            + ")");
        }
    }

    /** The object from the cache if it has this very {@code uid}, otherwise as etcd has it. */
    private @Nullable ObjectNode find(String resource, String namespace, String name, String uid) {
        ObjectNode cached = listers.get("", resource, namespace, name).orElse(null);
        if (cached != null && (uid.isEmpty() || Trees.uid(cached).equals(uid))) {
            return cached;
        }
        return listers.live("", resource, namespace, name).orElse(null);
    }

    private static boolean deletedBefore(ObjectNode object, Instant time) {
        String deleted = Trees.text(object, "metadata", "deletionTimestamp");
        return !deleted.isEmpty() && Instant.parse(deleted).isBefore(time);
    }
}
