package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.certificates.PodCertificateRequests;
import io.jarnetes.apiserver.server.registry.certificates.SignerNames;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.NameRule;
import io.jarnetes.apiserver.server.registry.validation.PathRules;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Set;

/**
 * The projected sources {@code clusterTrustBundle} and {@code podCertificate}. Each adds its files
 * to the paths that are taken in the volume.
 */
final class CertificateSources {
    private static final List<String> KEY_TYPES =
            List.of("RSA3072", "RSA4096", "ECDSAP256", "ECDSAP384", "ECDSAP521", "ED25519");
    private static final List<String> FILES =
            List.of("credentialBundlePath", "keyPath", "certificateChainPath");
    private static final long MIN_SECONDS = 3600;
    private static final long MAX_SECONDS = 91 * 86_400;
    private static final long MAX_SECONDS_OF_KUBERNETES = 86_400;

    private CertificateSources() {}

    static void trustBundle(Field source, Set<String> paths, Field volume) {
        Field name = source.at("name");
        Field signer = source.at("signerName");
        Field selector = source.at("labelSelector");
        if (name.set() && signer.set()) {
            source.invalidAs(
                    "ClusterTrustBundleProjection", "only one of name and signerName may be used");
        } else if (name.set()) {
            bundleName(name);
            if (selector.set()) {
                SelectorRules.invalid(selector, "labelSelector must be unset if name is specified");
            }
        } else if (signer.set()) {
            if (signer.empty()) {
                signer.required("must be a valid signer name");
            }
            SignerNames.validate(signer);
            SelectorRules.validate(selector);
        } else {
            source.required("either name or signerName must be specified");
        }
        source.at("path").needed();
        file(source.at("path"), paths, volume);
    }

    /** The part before the last colon stands for the signer, and isn't checked. */
    private static void bundleName(Field name) {
        if (name.empty()) {
            name.required("must be a valid object name");
        }
        String text = name.text();
        int colon = text.lastIndexOf(':');
        Field bundle =
                name.holding(
                        Trees.object()
                                .set(
                                        "spec",
                                        Trees.object()
                                                .put(
                                                        "signerName",
                                                        text.substring(0, Math.max(colon, 0))
                                                                .replace(':', '/'))));
        for (String detail : NameRule.TRUST_BUNDLE.validate(bundle, text, false)) {
            name.invalid("not a valid clustertrustbundlename: " + detail);
        }
    }

    static void podCertificate(Field source, Set<String> paths, Field volume) {
        SignerNames.validate(source.at("signerName"));
        PodCertificateRequests.annotations(source.at("userAnnotations"));
        source.at("keyType").alwaysOneOf(KEY_TYPES);
        String domain = "." + source.at("signerName").text().split("/", 2)[0];
        long most = domain.endsWith(".kubernetes.io") ? MAX_SECONDS_OF_KUBERNETES : MAX_SECONDS;
        Field seconds = source.at("maxExpirationSeconds");
        if (seconds.set() && seconds.number() < MIN_SECONDS) {
            seconds.invalid("if provided, maxExpirationSeconds must be >= " + MIN_SECONDS);
        } else if (seconds.number() > most) {
            seconds.invalid("if provided, maxExpirationSeconds must be <= " + most);
        }
        List<Field> files = FILES.stream().map(source::at).filter(path -> !path.empty()).toList();
        files.forEach(path -> file(path, paths, volume));
        if (files.isEmpty()) {
            source.required(
                    "specify at least one of credentialBundlePath, keyPath, and certificateChainPath");
        }
    }

    private static void file(Field path, Set<String> paths, Field volume) {
        path.follows(PathRules::inVolume);
        if (!paths.add(path.text())) {
            volume.invalid(path.text(), "conflicting duplicate paths");
        }
    }
}
