package io.jarnetes.apiserver.server.authentication.tokens;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.BootstrapToken;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tokens by which new nodes join ({@code --enable-bootstrap-token-auth}): {@code id.secret}, kept
 * in Secret {@code kube-system/bootstrap-token-ID}.
 */
public final class BootstrapTokens implements TokenAuthenticator {

    private static final Pattern TOKEN = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
    private static final Pattern EXTRA_GROUP =
            Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");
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
        String name = BootstrapToken.NAME_PREFIX + parts.group(1);
        return listers.get("", "secrets", BootstrapToken.NAMESPACE, name)
                .filter(secret -> Trees.text(secret, "metadata", "deletionTimestamp").isEmpty())
                .flatMap(BootstrapToken::of)
                .filter(stored -> isValid(stored, parts.group(2)))
                .map(stored -> new Authentication(user(stored)));
    }

    private boolean isValid(BootstrapToken stored, String word) {
        boolean same =
                MessageDigest.isEqual(
                        stored.secret().getBytes(StandardCharsets.UTF_8),
                        word.getBytes(StandardCharsets.UTF_8));
        return same
                && stored.allows("authentication", clock.instant())
                && stored.extraGroups().stream().allMatch(EXTRA_GROUP.asMatchPredicate());
    }

    private static UserInfo user(BootstrapToken stored) {
        Set<String> groups = new TreeSet<>(stored.extraGroups());
        groups.add(GROUP);
        return new UserInfo("system:bootstrap:" + stored.id(), List.copyOf(groups));
    }
}
