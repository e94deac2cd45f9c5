package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.pki.SigningRequests;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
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
    public void prepareForStatusUpdate(RequestContext context, ObjectNode request, ObjectNode old) {
        CertificateConditions.restrictStatus(request, old, now.get());
    }

    @Override
    public void validate(Field request) {
        Field spec = request.at("spec");
        try {
            SigningRequests.read(spec.at("request").text());
        } catch (IOException e) {
            spec.at("request").invalid(String.valueOf(e.getMessage()));
        }
        Field usages = spec.at("usages");
        usages.needed();
        usages.items().forEach(usage -> usage.alwaysOneOf(USAGES));
        Set<String> seen = new HashSet<>();
        usages.items().forEach(usage -> usage.unique(seen));
        Field signer = spec.at("signerName");
        if (signer.text().equals("kubernetes.io/legacy-unknown")) {
            signer.invalid("the legacy signerName is not allowed via this API version");
        } else {
            SignerNames.validate(signer);
        }
        Field seconds = spec.at("expirationSeconds");
        if (seconds.set() && seconds.number() < 600) {
            seconds.invalid("may not specify a duration less than 600 seconds (10 minutes)");
        }
    }

    /** An update changes only the metadata. */
    @Override
    public void validateUpdate(Field request, ObjectNode old) {}
}
