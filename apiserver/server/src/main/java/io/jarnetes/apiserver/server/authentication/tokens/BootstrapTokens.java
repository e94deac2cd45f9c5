package io.jarnetes.apiserver.server.authentication.tokens;

import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.GoTime;
import io.jarnetes.apiserver.server.admission.Listers;
import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tokens by which new nodes join ({@code --enable-bootstrap-token-auth}): {@code id.secret}, kept
 * in Secret {@code kube-system/bootstrap-token-ID}.
 */
public final class BootstrapTokens implements TokenAuthenticator {

    private static final Pattern TOKEN = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
    private static final Pattern EXTRA_GROUP =
            Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");
    private static final String TYPE = "bootstrap.kubernetes.io/token";
    private static final String GROUP = "system:bootstrappers";

    private final Listers listers;
    private final Clock clock;

    public BootstrapTokens(Listers listers, Clock clock) {
        this.listers = listers;
        this.clock = clock;
    }

    @Override
    public Optional<Authentication> authenticate(String token, List<String> audiences) {
        Matcher parts = TOKEN.matcher(token);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String id = parts.group(1);
        return listers.get("", "secrets", "kube-system", "bootstrap-token-" + id)
                .filter(secret -> isValid(secret, id, parts.group(2)))
                .map(secret -> new Authentication(user(secret, id)));
    }

    private boolean isValid(ObjectNode secret, String id, String word) {
        boolean same =
                MessageDigest.isEqual(
                        data(secret, "token-secret").getBytes(StandardCharsets.UTF_8),
                        word.getBytes(StandardCharsets.UTF_8));
        return same
                && Trees.text(secret, "type").equals(TYPE)
                && Trees.text(secret, "metadata", "deletionTimestamp").isEmpty()
                && data(secret, "token-id").equals(id)
                && data(secret, "usage-bootstrap-authentication").equals("true")
                && extraGroups(secret).stream().allMatch(EXTRA_GROUP.asMatchPredicate())
                && !expired(data(secret, "expiration"));
    }

    private boolean expired(String time) {
        try {
            return !time.isEmpty() && GoTime.parse(time).isBefore(clock.instant());
        } catch (DecodeException e) {
            // A token whose expiry can't be read counts as expired, as upstream has it.
            return true;
        }
    }

    private static UserInfo user(ObjectNode secret, String id) {
        Set<String> groups = new TreeSet<>(extraGroups(secret));
        groups.add(GROUP);
        return new UserInfo("system:bootstrap:" + id, List.copyOf(groups));
    }

    private static List<String> extraGroups(ObjectNode secret) {
        String groups = data(secret, "auth-extra-groups");
        return groups.isEmpty() ? List.of() : List.of(groups.split(",", -1));
    }

    private static String data(ObjectNode secret, String key) {
        byte[] value = Base64.getDecoder().decode(Trees.text(secret, "data", key));
        return new String(value, StandardCharsets.UTF_8);
    }
}
