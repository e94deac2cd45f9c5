package io.jarnetes.apiserver.server.registry.certificates;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.generic.StatusStore;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.pem.Pem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What {@code approval} and {@code status} of a CertificateSigningRequest may say: an approver
 * can't issue, a signer can't approve, and nobody can take a decision back.
 */
final class CertificateConditions {

    private static final List<String> DECISIONS = List.of("Approved", "Denied");
    private static final List<String> FINAL = List.of("Approved", "Denied", "Failed");
    private static final List<String> STATUSES = List.of("False", "True", "Unknown");

    private CertificateConditions() {}

    static StatusStore.Restriction approval(Supplier<String> now) {
        return (context, request, old) -> {
            stamp(request, old, now.get());
            JsonNode conditions = request.path("status").path("conditions");
            Meta.copyField(old, request, "spec");
            Meta.copyField(old, request, "status");
            ObjectNode status = Trees.child(request, "status");
            status.remove("conditions");
            if (!conditions.isEmpty()) {
                status.set("conditions", conditions);
            }
            check(request, old, true);
        };
    }

    static void restrictStatus(ObjectNode request, ObjectNode old, String now) {
        DECISIONS.forEach(type -> keep(request, old, type));
        stamp(request, old, now);
        check(request, old, false);
    }

    private static List<JsonNode> of(ObjectNode request, String type) {
        List<JsonNode> found = new ArrayList<>();
        for (JsonNode each : request.path("status").path("conditions")) {
            if (type(each).equals(type)) {
                found.add(each);
            }
        }
        return found;
    }

    private static String type(JsonNode condition) {
        return condition.path("type").asString("");
    }

    /** Restores the conditions of a decision, unless some were added or removed. */
    private static void keep(ObjectNode request, ObjectNode old, String type) {
        List<JsonNode> before = of(old, type);
        if (before.size() != of(request, type).size()
                || !(request.path("status").path("conditions") instanceof ArrayNode conditions)) {
            return;
        }
        int next = 0;
        for (int i = 0; i < conditions.size(); i++) {
            if (type(conditions.get(i)).equals(type)) {
                conditions.set(i, before.get(next++).deepCopy());
            }
        }
    }

    private static void stamp(ObjectNode request, ObjectNode old, String now) {
        for (JsonNode each : request.path("status").path("conditions")) {
            ObjectNode condition = (ObjectNode) each;
            if (!condition.hasNonNull("lastUpdateTime")) {
                condition.put("lastUpdateTime", now);
            }
            if (!condition.hasNonNull("lastTransitionTime")) {
                String since = now;
                for (JsonNode before : of(old, type(each))) {
                    if (before.path("status").equals(each.path("status"))) {
                        since = before.path("lastTransitionTime").asString(now);
                        break;
                    }
                }
                condition.put("lastTransitionTime", since);
            }
        }
    }

    private static void check(ObjectNode request, ObjectNode old, boolean approves) {
        FieldErrors errors = new FieldErrors();
        Field conditions = Field.of(request, errors).at("status").at("conditions");
        conditions(conditions);
        Field certificate = Field.of(request, errors).at("status").at("certificate");
        String before = old.path("status").path("certificate").asString("");
        if (!certificate.text().equals(before)) {
            certificate(certificate);
        }
        for (String type : FINAL) {
            if (of(request, type).size() < of(old, type).size()) {
                conditions.forbidden("updates may not remove a condition of type \"" + type + "\"");
            }
        }
        for (String type : DECISIONS) {
            if (!approves && of(request, type).size() > of(old, type).size()) {
                conditions.forbidden("updates may not add a condition of type \"" + type + "\"");
            }
        }
        if (!certificate.text().equals(before) && !before.isEmpty()) {
            certificate.forbidden("updates may not modify existing certificate content");
        }
        if (!errors.isEmpty()) {
            throw ApiException.invalid(
                    "certificates.k8s.io",
                    "CertificateSigningRequest",
                    Meta.name(request),
                    errors.all());
        }
    }

    private static void conditions(Field conditions) {
        Set<String> seen = new HashSet<>();
        for (Field condition : conditions.items()) {
            String type = condition.at("type").text();
            condition.at("type").needed();
            condition.at("status").nonEmptyOneOf(FINAL.contains(type) ? List.of("True") : STATUSES);
            boolean decided =
                    DECISIONS.stream().anyMatch(each -> !each.equals(type) && seen.contains(each));
            if (DECISIONS.contains(type) && decided) {
                conditions.invalid(type, "Approved and Denied conditions are mutually exclusive");
            }
            condition.at("type").unique(seen);
        }
    }

    private static void certificate(Field base64) {
        String pem = new String(Base64.getDecoder().decode(base64.text()), StandardCharsets.UTF_8);
        String complaint = complaint(Pem.blocks(pem));
        if (!pem.isEmpty() && !complaint.isEmpty()) {
            base64.invalid("<certificate data>", complaint);
        }
    }

    private static String complaint(List<Pem.Block> blocks) {
        for (Pem.Block block : blocks) {
            if (!block.isCertificate()) {
                return "only CERTIFICATE PEM blocks are allowed, found "
                        + GoQuote.of(block.label());
            }
            if (!block.headers().isEmpty()) {
                return "no PEM block headers are permitted";
            }
            if (block.der().length == 0) {
                return "found CERTIFICATE PEM block containing 0 certificates";
            }
            if (block.certificate().isEmpty()) {
                return "x509: malformed certificate";
            }
        }
        return blocks.isEmpty() ? "must contain at least one CERTIFICATE PEM block" : "";
    }
}
