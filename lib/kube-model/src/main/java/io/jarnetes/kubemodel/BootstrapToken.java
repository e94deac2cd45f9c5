package io.jarnetes.kubemodel;

import io.jarnetes.text.GoTimestamp;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A Secret that holds a token by which new nodes join, written as {@code id.secret}. */
public final class BootstrapToken {

    public static final String NAMESPACE = "kube-system";
    public static final String NAME_PREFIX = "bootstrap-token-";
    public static final String TYPE = "bootstrap.kubernetes.io/token";

    private static final Pattern ID = Pattern.compile("[a-z0-9]{6}");

    private final JsonNode tree;

    private BootstrapToken(JsonNode tree) {
        this.tree = tree;
    }

    /** Empty for a Secret of another type. Only Secrets in {@link #NAMESPACE} may be passed. */
    public static Optional<BootstrapToken> of(JsonNode secret) {
        return Trees.text(secret, "type").equals(TYPE)
                ? Optional.of(new BootstrapToken(secret))
                : Optional.empty();
    }

    public String id() {
        return data("token-id");
    }

    public String secret() {
        return data("token-secret");
    }

    public List<String> extraGroups() {
        String groups = data("auth-extra-groups");
        return groups.isEmpty() ? List.of() : List.of(groups.split(",", -1));
    }

    /** Empty if it never expires. As upstream, a time that can't be read counts as past. */
    public Optional<Instant> expiration() {
        String time = data("expiration");
        try {
            return time.isEmpty()
                    ? Optional.empty()
                    : Optional.of(GoTimestamp.parse(time, GoTimestamp.Layout.RFC3339).instant());
        } catch (IllegalArgumentException e) {
            return Optional.of(Instant.EPOCH);
        }
    }

    public boolean expired(Instant now) {
        return expiration().filter(time -> !time.isAfter(now)).isPresent();
    }

    /**
     * Whether the token is complete, hasn't expired, and is meant for this use.
     *
     * @param usage {@code authentication} or {@code signing}
     */
    public boolean allows(String usage, Instant now) {
        return ID.matcher(id()).matches()
                && Trees.name(tree).equals(NAME_PREFIX + id())
                && !secret().isEmpty()
                && data("usage-bootstrap-" + usage).equals("true")
                && !expired(now);
    }

    private String data(String key) {
        byte[] value = Base64.getDecoder().decode(Trees.text(tree, "data", key));
        return new String(value, StandardCharsets.UTF_8);
    }
}
