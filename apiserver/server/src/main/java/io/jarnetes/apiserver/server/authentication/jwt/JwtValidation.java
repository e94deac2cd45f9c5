package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.server.registry.validation.DomainPaths;
import io.jarnetes.text.GoUrl;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Upstream's checks of a {@code JWTAuthenticator}, except those of expressions. */
final class JwtValidation {

    private static final String BOTH = "claim and expression can't both be set";

    private final String path;
    private final List<FieldError> errors = new ArrayList<>();

    private JwtValidation(String path) {
        this.path = path;
    }

    /**
     * @param path of the settings, such as {@code jwt[0]}
     * @param disallowed issuers that may not be listed
     */
    static List<FieldError> check(JwtSettings settings, String path, List<String> disallowed) {
        JwtValidation validation = new JwtValidation(path);
        validation.issuer(settings.issuer(), disallowed);
        validation.claimRules(settings.claimRules());
        validation.prefixed(settings.username(), "username", true);
        validation.prefixed(settings.groups(), "groups", false);
        if (!settings.uid().claim().isEmpty() && !settings.uid().expression().isEmpty()) {
            validation.invalid("claimMappings.uid", "", BOTH);
        }
        validation.extra(settings.extra());
        validation.userRules(settings.userRules());
        return validation.errors;
    }

    private void invalid(String field, Object value, String why) {
        errors.add(FieldError.invalid(path + "." + field, value, why));
    }

    private void required(String field, String why) {
        errors.add(FieldError.required(path + "." + field, why));
    }

    private void issuer(JwtSettings.Issuer issuer, List<String> disallowed) {
        String discovery = issuer.discoveryUrl();
        if (issuer.url().isEmpty()) {
            required("issuer.url", "");
        } else {
            url("issuer.url", issuer.url(), disallowed);
        }
        if (!discovery.isEmpty()) {
            if (bare(issuer.url()).equals(bare(discovery))) {
                invalid(
                        "issuer.discoveryURL",
                        discovery,
                        "discoveryURL must be different from URL");
            }
            url("issuer.discoveryURL", discovery, List.of());
        }
        audiences(issuer);
        if (!issuer.authorities().isEmpty()) {
            try {
                Pem.certificates(issuer.authorities(), "certificateAuthority");
            } catch (TlsException e) {
                invalid(
                        "issuer.certificateAuthority",
                        "<omitted>",
                        "data does not contain any valid RSA or ECDSA certificates");
            }
        }
        if (!issuer.egressSelector().isEmpty()) {
            invalid(
                    "issuer.egressSelectorType",
                    issuer.egressSelector(),
                    "egress selectors are not supported yet");
        }
    }

    private static String bare(String url) {
        return url.replaceFirst("(?<!/)/+$", "");
    }

    private void url(String field, String text, List<String> disallowed) {
        if (disallowed.contains(text)) {
            invalid(
                    field,
                    text,
                    "URL must not overlap with disallowed issuers: ["
                            + String.join(" ", disallowed.stream().sorted().toList())
                            + "]");
        }
        GoUrl url;
        try {
            url = GoUrl.parse(text);
        } catch (IllegalArgumentException e) {
            invalid(field, text, String.valueOf(e.getMessage()));
            return;
        }
        if (!url.scheme().equals("https")) {
            invalid(field, text, "URL scheme must be https");
        }
        if (url.user() != null) {
            invalid(field, text, "URL must not contain a username or password");
        }
        if (!url.rawQuery().isEmpty()) {
            invalid(field, text, "URL must not contain a query");
        }
        if (!url.fragment().isEmpty()) {
            invalid(field, text, "URL must not contain a fragment");
        }
    }

    private void audiences(JwtSettings.Issuer issuer) {
        List<String> audiences = issuer.audiences();
        String field = "issuer.audiences";
        if (audiences.isEmpty()) {
            required(field, "at least one " + path + "." + field + " is required");
            return;
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < audiences.size(); i++) {
            String at = field + "[" + i + "]";
            if (audiences.get(i).isEmpty()) {
                required(at, "");
            }
            duplicate(seen, at, audiences.get(i));
        }
        String policy = issuer.matchPolicy();
        if (policy.equals("MatchAny") || (audiences.size() == 1 && policy.isEmpty())) {
            return;
        }
        invalid(
                "issuer.audienceMatchPolicy",
                policy,
                audiences.size() == 1
                        ? "audienceMatchPolicy must be empty or MatchAny for single audience"
                        : "audienceMatchPolicy must be MatchAny for multiple audiences");
    }

    private void duplicate(Set<String> seen, String field, String value) {
        if (!seen.add(value)) {
            errors.add(FieldError.duplicate(path + "." + field, value));
        }
    }

    private void claimRules(List<JwtSettings.ClaimRule> rules) {
        Set<String> claims = new HashSet<>();
        Set<String> expressions = new HashSet<>();
        for (int i = 0; i < rules.size(); i++) {
            String at = "claimValidationRules[" + i + "]";
            JwtSettings.ClaimRule rule = rules.get(i);
            boolean claim = !rule.claim().isEmpty();
            boolean expression = !rule.expression().isEmpty();
            if (claim && expression) {
                invalid(at, rule.claim(), BOTH);
            } else if (claim) {
                if (!rule.message().isEmpty()) {
                    invalid(
                            at + ".message",
                            rule.message(),
                            "may not be specified when claim is set");
                }
                duplicate(claims, at + ".claim", rule.claim());
            } else if (expression) {
                if (!rule.requiredValue().isEmpty()) {
                    invalid(
                            at + ".requiredValue",
                            rule.requiredValue(),
                            "may not be specified when expression is set");
                }
                duplicate(expressions, at + ".expression", rule.expression());
            } else {
                required(at, "claim or expression is required");
            }
        }
    }

    private void prefixed(JwtSettings.Mapping mapping, String name, boolean needed) {
        String at = "claimMappings." + name;
        boolean claim = !mapping.claim().isEmpty();
        boolean expression = !mapping.expression().isEmpty();
        if (claim && expression) {
            invalid(at, "", BOTH);
        } else if (expression) {
            String prefix = mapping.prefix();
            if (prefix != null) {
                invalid(at + ".prefix", prefix, "may not be specified when expression is set");
            }
        } else if (claim && mapping.prefix() == null) {
            required(
                    at + ".prefix",
                    "prefix is required when claim is set. It can be set to an empty string to"
                            + " disable prefixing");
        } else if (!claim && needed) {
            required(at, "claim or expression is required");
        }
    }

    private void extra(List<JwtSettings.Extra> extra) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < extra.size(); i++) {
            String at = "claimMappings.extra[" + i + "]";
            String key = extra.get(i).key();
            int slash = key.indexOf('/');
            String domain = slash < 0 ? "" : key.substring(0, slash);
            errors.addAll(DomainPaths.check(path + "." + at + ".key", key));
            if (!key.equals(key.toLowerCase(Locale.ROOT))) {
                invalid(at + ".key", key, "must be lowercase");
            }
            if (("." + domain).endsWith(".k8s.io") || ("." + domain).endsWith(".kubernetes.io")) {
                invalid(
                        at + ".key",
                        key,
                        "k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes"
                                + " use");
            }
            duplicate(seen, at + ".key", key);
            if (extra.get(i).expression().isEmpty()) {
                required(at + ".valueExpression", "");
            }
        }
    }

    private void userRules(List<JwtSettings.UserRule> rules) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < rules.size(); i++) {
            String at = "userValidationRules[" + i + "].expression";
            if (rules.get(i).expression().isEmpty()) {
                required(at, "");
            } else {
                duplicate(seen, at, rules.get(i).expression());
            }
        }
    }
}
