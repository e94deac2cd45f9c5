package io.jarnetes.net.kubeconfig;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.UserHeaders;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The credentials of a user.
 *
 * @param basic the header for a name and password
 * @param plugin null if there is none, or if other credentials take precedence
 * @param impersonation the headers for {@code as} and its companions
 */
record UserEntry(
        Source certificate,
        Source key,
        Source token,
        Source basic,
        @Nullable ExecPlugin plugin,
        List<Map.Entry<String, String>> impersonation) {
    static final UserEntry ANONYMOUS = new UserEntry(Source.NONE, Source.NONE, Source.NONE);

    UserEntry(Source certificate, Source key, Source token) {
        this(certificate, key, token, Source.NONE, null, List.of());
    }

    static UserEntry read(Section user) throws IOException {
        user.refuseIf(
                user.tree().hasNonNull("auth-provider"),
                "auth provider not supported: use exec for %s");
        Source certificate = user.source("client-certificate");
        Source key = user.source("client-key");
        user.refuseIf(
                certificate.isSet() && !key.isSet(),
                "client-key-data or client-key must be specified for %s to use the clientCert authentication method.");
        Source token = new Source(user.text("token"), user.file("tokenFile"));
        Source basic = basic(user.text("username"), user.text("password"));
        user.refuseIf(
                token.isSet() && basic.isSet(),
                "more than one authentication method found for %s; found [token basicAuth], only one is allowed");
        ExecPlugin plugin =
                user.tree().hasNonNull("exec") ? ExecPlugin.read(user.child("exec")) : null;
        boolean given = certificate.isSet() || token.isSet() || basic.isSet();
        return new UserEntry(
                certificate, key, token, basic, given ? null : plugin, impersonation(user));
    }

    private static Source basic(String name, String password) {
        return (name + password).isEmpty()
                ? Source.NONE
                : Source.of(HeaderRules.basic(name, password));
    }

    private static List<Map.Entry<String, String>> impersonation(Section user) throws IOException {
        String uid = user.text("as-uid");
        List<String> groups = user.texts("as-groups");
        Map<String, List<String>> extra = new TreeMap<>();
        Section given = user.child("as-user-extra");
        given.tree().propertyNames().forEach(key -> extra.put(key, given.texts(key)));
        if (!user.text("as").isEmpty()) {
            return UserHeaders.of("Impersonate-", user.text("as"), uid, groups, extra);
        }
        user.refuseIf(
                !uid.isEmpty() || !groups.isEmpty() || !extra.isEmpty(),
                "requesting uid, groups or user-extra for %s without impersonating a user");
        return List.of();
    }

    UserEntry withoutSecrets() {
        return new UserEntry(
                Source.NONE, Source.NONE, Source.NONE, Source.NONE, null, impersonation);
    }

    Optional<Tls.Identity> identity() {
        return certificate.isSet()
                ? Optional.of(
                        Tls.Identity.parse(
                                certificate.text(),
                                "the client certificate",
                                key.text(),
                                "the client key"))
                : Optional.empty();
    }
}
