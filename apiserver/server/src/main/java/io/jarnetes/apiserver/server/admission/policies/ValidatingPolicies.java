package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.admission.policies.Invocations.Invocation;
import io.jarnetes.apiserver.server.admission.policies.Validations.Complaint;
import io.jarnetes.apiserver.server.admission.policies.Validations.Outcome;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * ValidatingAdmissionPolicy: refuses requests that break a policy, warns of them or notes them for
 * the audit log.
 */
final class ValidatingPolicies implements AdmissionPlugin {

    private static final String FAILURE = "validation.policy.admission.k8s.io/validation_failure";
    private static final int MAX_ANNOTATION_LENGTH = 10 * 1024;
    private static final int MAX_AUDITED_FAILURES = 50;

    private final Catalog<Prepared<Validations>> policies;
    private final Catalog<Binding> bindings;
    private final RequestMatcher matcher;
    private final Invocations invocations;
    private final Authorizer authorizer;

    ValidatingPolicies(
            Catalog<Prepared<Validations>> policies,
            Catalog<Binding> bindings,
            RequestMatcher matcher,
            Invocations invocations,
            Authorizer authorizer) {
        this.policies = policies;
        this.bindings = bindings;
        this.matcher = matcher;
        this.invocations = invocations;
        this.authorizer = authorizer;
    }

    @Override
    public String name() {
        return "ValidatingAdmissionPolicy";
    }

    @Override
    public boolean handles(Operation operation) {
        return true;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        if (!Policies.applyTo(attributes, policies, bindings)) {
            return;
        }
        List<Denied> denied = new ArrayList<>();
        ArrayNode audited = Trees.array();
        for (Prepared<Validations> policy : policies.all()) {
            Round round = new Round(policy, attributes, denied, audited);
            invocations.find(
                    policy.policy(), Policies.of(policy.policy(), bindings), attributes, round);
            round.annotate();
        }
        if (!audited.isEmpty()) {
            attributes.annotations().accept(FAILURE, audited.toString());
        }
        if (!denied.isEmpty()) {
            throw denied.getFirst().refusal(attributes);
        }
    }

    /** One policy applied to one request. */
    private final class Round implements Invocations.Finder {

        private final Prepared<Validations> prepared;
        private final Policy policy;
        private final AdmissionAttributes attributes;
        private final List<Denied> denied;
        private final ArrayNode audited;
        private final Map<String, Set<String>> annotations = new LinkedHashMap<>();

        Round(
                Prepared<Validations> prepared,
                AdmissionAttributes attributes,
                List<Denied> denied,
                ArrayNode audited) {
            this.prepared = prepared;
            this.policy = prepared.policy();
            this.attributes = attributes;
            this.denied = denied;
            this.audited = audited;
        }

        void annotate() {
            annotations.forEach((key, values) ->
                    attributes
                            .annotations()
                            .accept(policy.name() + "/" + key, String.join(", ", values)));
        }

        @Override
        public void misconfigured(String binding, String why) {
            if (!policy.failsOpen()) {
                denied.add(new Denied(policy.name(), binding, why, ""));
            }
        }

        @Override
        public void found(Invocation invocation) {
            Binding binding = invocation.binding();
            VersionedRequest request;
            try {
                request = matcher.versioned(attributes, invocation.match());
            } catch (ApiException e) {
                misconfigured(
                        binding.name(),
                        "failed to configure binding: failed to convert object version: "
                                + e.getMessage());
                return;
            }
            Outcome outcome =
                    prepared.compiled()
                            .evaluate(
                                    new Evaluation(
                                            policy.language(),
                                            request,
                                            authorizer,
                                            Evaluation.namespace(matcher, attributes),
                                            invocation.params()));
            outcome.complaints().forEach(complaint -> act(binding, complaint));
            outcome.failures()
                    .forEach(why -> denied.add(new Denied(policy.name(), binding.name(), why, "")));
            outcome.annotations().forEach(this::annotate);
        }

        private void annotate(String key, String value) {
            annotations
                    .computeIfAbsent(key, same -> new LinkedHashSet<>())
                    .add(value.substring(0, Math.min(value.length(), MAX_ANNOTATION_LENGTH)));
        }

        private void act(Binding binding, Complaint complaint) {
            for (String action : binding.actions()) {
                switch (action) {
                    case "Deny" ->
                            denied.add(
                                    new Denied(
                                            policy.name(),
                                            binding.name(),
                                            complaint.message(),
                                            complaint.reason()));
                    case "Warn" ->
                            attributes
                                    .warnings()
                                    .accept(
                                            "Validation failed for ValidatingAdmissionPolicy '"
                                                    + policy.name()
                                                    + "' with binding '"
                                                    + binding.name()
                                                    + "': "
                                                    + complaint.message());
                    case "Audit" -> audit(binding, complaint);
                    default -> {}
                }
            }
        }

        private void audit(Binding binding, Complaint complaint) {
            if (audited.size() == MAX_AUDITED_FAILURES) {
                return;
            }
            ObjectNode note = audited.addObject();
            note.put("message", complaint.message());
            note.put("policy", policy.name());
            note.put("binding", binding.name());
            note.put("expressionIndex", complaint.index());
            binding.actions().forEach(note.putArray("validationActions")::add);
        }
    }
}
