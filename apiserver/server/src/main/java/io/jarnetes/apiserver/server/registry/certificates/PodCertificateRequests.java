package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.ConditionRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * PodCertificateRequests, in which a kubelet asks for a Pod's certificate. The spec never changes,
 * and the status changes once: to issued, denied or failed.
 */
public final class PodCertificateRequests implements Strategy {

    public static final Declaration KIND =
            Declaration.of("certificates.k8s.io", "podcertificaterequests")
                    .conditionalUpdate()
                    .selectors(FieldLabels.of("spec.signerName", "spec.podName", "spec.nodeName"))
                    .statusKeeps("metadata")
                    .strategy(with -> new PodCertificateRequests(with.environment()));

    private static final String STATUS = "certificates.v1beta1.PodCertificateRequestStatus";
    private static final List<String> OUTCOMES = List.of("Issued", "Denied", "Failed");
    private static final int MAX_UID_BYTES = 128;
    private static final int MIN_LIFETIME_SECONDS = 3600;
    private static final int MAX_LIFETIME_SECONDS = 91 * 24 * 3600;
    private static final int MAX_KUBERNETES_LIFETIME_SECONDS = 24 * 3600;

    private final Environment environment;

    private PodCertificateRequests(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void validate(Field request) {
        Field spec = request.at("spec");
        SignerNames.validate(spec.at("signerName"));
        annotations(spec.at("unverifiedUserAnnotations"));
        for (String owner : List.of("pod", "serviceAccount", "node")) {
            spec.at(owner + "Name").follows(NameRules::dns1123Subdomain);
            Field uid = spec.at(owner + "UID");
            if (uid.empty()) {
                uid.invalidText("must not be empty");
            }
            uid.maxBytes(MAX_UID_BYTES);
        }
        String domain = "." + spec.at("signerName").text().split("/", 2)[0];
        int max =
                domain.endsWith(".kubernetes.io")
                        ? MAX_KUBERNETES_LIFETIME_SECONDS
                        : MAX_LIFETIME_SECONDS;
        Field seconds = spec.at("maxExpirationSeconds");
        if (seconds.number() < MIN_LIFETIME_SECONDS || seconds.number() > max) {
            seconds.invalid("must be in the range [" + MIN_LIFETIME_SECONDS + ", " + max + "]");
        }
        RequestedKeys.validate(spec);
    }

    /** Checks the annotations that a Pod passes to its signer. */
    public static void annotations(Field annotations) {
        for (String given : annotations.entries().keySet()) {
            String key = given.toLowerCase(Locale.ROOT);
            List<String> errors = NameRules.qualifiedName(key);
            if (key.isEmpty()) {
                annotations.required("");
            } else if (errors.isEmpty() && !key.contains("/")) {
                annotations.invalid(key, "must be a domain-prefixed key (such as \"acme.io/foo\")");
            } else {
                annotations.invalid(key, errors);
            }
        }
        MetaValidation.annotationsSize(annotations);
    }

    @Override
    public void validateUpdate(Field request, ObjectNode old) {
        request.at("spec")
                .unchanged(storedSpec(old), "certificates.v1beta1.PodCertificateRequestSpec");
    }

    @Override
    public void validateStatusUpdate(Field request, ObjectNode old) {
        Field status = request.at("status");
        conditions(status.at("conditions"));
        if (!request.errors().isEmpty()
                || Semantic.equal(STATUS, status.value(), old.path("status"))) {
            return;
        }
        String outcome = outcome(request.value());
        if (!outcome(old).isEmpty()) {
            status.invalidWithoutValue(
                    "immutable after PodCertificateRequest is issued, denied, or failed");
        } else if (outcome.isEmpty()) {
            status.invalidWithoutValue(
                    "status is immutable unless transitioning to \"Issued\", \"Denied\", or \"Failed\"");
        } else if (outcome.equals("Issued")) {
            IssuedChain.validate(
                    request.at("spec").holding(storedSpec(old)),
                    status,
                    environment.clock().instant());
        } else if (Stream.of("certificateChain", "notBefore", "beginRefreshAt", "notAfter")
                .anyMatch(name -> !status.at(name).empty())) {
            status.invalidWithoutValue(
                    "non-condition status fields must be empty when denying or failing the PodCertificateRequest");
        }
    }

    /** With its default, which a request lacks if a server without validation has stored it. */
    private JsonNode storedSpec(ObjectNode old) {
        ObjectNode copy = old.deepCopy();
        environment.defaulting().apply(copy);
        return copy.path("spec");
    }

    private static void conditions(Field conditions) {
        int outcomes = 0;
        for (int i = 0; i < conditions.size(); i++) {
            // Upstream's path has a dot before the index here.
            Field condition = conditions.item(i).called(conditions.path() + ".[" + i + "]");
            Field type = condition.at("type");
            type.alwaysOneOf(OUTCOMES);
            if (OUTCOMES.contains(type.text())) {
                if (++outcomes > 1) {
                    type.invalid(
                            "There may be at most one condition with type \"Issued\", \"Denied\", or \"Failed\"");
                }
                condition.at("status").alwaysOneOf(List.of("True"));
            }
        }
        ConditionRules.validate(conditions);
    }

    /** Empty while the request is pending. */
    private static String outcome(JsonNode request) {
        return request.at("/status/conditions")
                .valueStream()
                .filter(each -> Trees.text(each, "status").equals("True"))
                .map(each -> Trees.text(each, "type"))
                .filter(OUTCOMES::contains)
                .findFirst()
                .orElse("");
    }
}
