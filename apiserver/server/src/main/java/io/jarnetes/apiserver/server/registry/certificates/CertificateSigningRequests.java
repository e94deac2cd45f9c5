package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.pki.SigningRequests;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * CertificateSigningRequests: the requestor is the authenticated user, and can't be changed later.
 */
public final class CertificateSigningRequests implements Strategy {

    public static final Declaration KIND =
            Declaration.of("certificates.k8s.io", "certificatesigningrequests")
                    .names(NameRule.PATH_SEGMENT)
                    .selectors(FieldLabels.of("spec.signerName"))
                    .notOwned("", "spec", "status")
                    .notOwned("status", "spec", "status.conditions")
                    .notOwned("approval", "spec", "status.certificate")
                    .subresource(
                            "approval",
                            (store, with) ->
                                    new StatusStore(
                                            store,
                                            "approval",
                                            CertificateConditions.approval(
                                                    with.environment()::now)))
                    .strategy(with -> new CertificateSigningRequests(with.environment()::now));

    private static final int MAX_DOMAIN_BYTES = 253;
    private static final int MAX_SIGNER_BYTES = 571;
    private static final List<String> USAGES =
            List.of(
                    "any",
                    "cert sign",
                    "client auth",
                    "code signing",
                    "content commitment",
                    "crl sign",
                    "data encipherment",
                    "decipher only",
                    "digital signature",
                    "email protection",
                    "encipher only",
                    "ipsec end system",
                    "ipsec tunnel",
                    "ipsec user",
                    "key agreement",
                    "key encipherment",
                    "microsoft sgc",
                    "netscape sgc",
                    "ocsp signing",
                    "s/mime",
                    "server auth",
                    "signing",
                    "timestamping");

    private final Supplier<String> now;

    private CertificateSigningRequests(Supplier<String> now) {
        this.now = now;
    }

    @Override
    public void prepareForStatusUpdate(RequestContext context, ObjectNode request, ObjectNode old) {
        CertificateConditions.restrictStatus(request, old, now.get());
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode request) {
        ObjectNode spec = Trees.child(request, "spec");
        spec.remove(List.of("username", "uid", "groups", "extra"));
        spec.setAll(context.user().toTree());
    }

    @Override
    public void prepareForUpdate(RequestContext context, ObjectNode request, ObjectNode old) {
        Meta.copyField(old, request, "spec");
    }

    @Override
    public void validate(Field whole) {
        ObjectNode request = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        JsonNode spec = request.path("spec");
        try {
            SigningRequests.read(spec.path("request").asString(""));
        } catch (IOException e) {
            errors.invalid(
                    "spec.request",
                    spec.hasNonNull("request") ? spec.path("request") : null,
                    String.valueOf(e.getMessage()));
        }
        usages(spec.path("usages"), errors);
        String signer = spec.path("signerName").asString("");
        if (signer.isEmpty()) {
            errors.required("spec.signerName", "");
        } else if (signer.equals("kubernetes.io/legacy-unknown")) {
            errors.invalid(
                    "spec.signerName",
                    signer,
                    "the legacy signerName is not allowed via this API version");
        } else {
            signer(Field.of(request, errors).at("spec").at("signerName"));
        }
        JsonNode seconds = spec.path("expirationSeconds");
        if (seconds.isNumber() && seconds.asLong() < 600) {
            errors.invalid(
                    "spec.expirationSeconds",
                    seconds,
                    "may not specify a duration less than 600 seconds (10 minutes)");
        }
    }

    private static void usages(JsonNode usages, FieldErrors errors) {
        if (usages.isEmpty()) {
            errors.required("spec.usages", "");
        }
        for (int i = 0; i < usages.size(); i++) {
            String usage = usages.path(i).asString("");
            if (!USAGES.contains(usage)) {
                errors.notSupported("spec.usages[" + i + "]", usage, USAGES);
            }
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < usages.size(); i++) {
            if (!seen.add(usages.path(i).asString(""))) {
                errors.duplicate("spec.usages[" + i + "]", usages.path(i));
            }
        }
    }

    /** Rights to approve and sign are given by these names, or by their domain and a star. */
    private static void signer(Field name) {
        String[] parts = name.text().split("/", -1);
        if (parts.length != 2) {
            name.invalid(
                    "must be a fully qualified domain and path of the form 'example.com/signer-name'");
            return;
        }
        if (parts[0].length() > MAX_DOMAIN_BYTES) {
            name.maxBytes(MAX_DOMAIN_BYTES);
        }
        name.errors()
                .invalid(name.path(), parts[0], firstBadLabel(parts[0], NameRules::dns1123Label));
        if (!parts[0].contains(".")) {
            name.errors()
                    .invalid(
                            name.path(),
                            parts[0],
                            "should be a domain with at least two segments separated by dots");
        }
        name.errors()
                .invalid(
                        name.path(),
                        parts[1],
                        firstBadLabel(parts[1], NameRules::dns1123Subdomain));
        name.maxBytes(MAX_SIGNER_BYTES);
    }

    private static List<String> firstBadLabel(String text, Function<String, List<String>> rule) {
        for (String label : text.split("\\.", -1)) {
            List<String> complaints = rule.apply(label);
            if (!complaints.isEmpty()) {
                return complaints.stream()
                        .map(each -> "validating label " + GoQuote.of(label) + ": " + each)
                        .toList();
            }
        }
        return List.of();
    }

    /** An update changes only the metadata. */
    @Override
    public void validateUpdate(Field request, ObjectNode old) {}
}
