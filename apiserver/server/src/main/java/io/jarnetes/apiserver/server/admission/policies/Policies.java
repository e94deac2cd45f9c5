package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.apiserver.server.lookup.Listers;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;

/** The two plugins that enforce policies, and the objects that they follow. */
@Singleton
public final class Policies {

    private final Catalog<Prepared<Validations>> validating =
            new Catalog<>(policy -> List.of(new Prepared<>(policy, Validations::new)));
    private final Catalog<Binding> validatingBindings =
            new Catalog<>(binding -> List.of(Binding.read(binding)));
    private final Catalog<Prepared<Mutations>> mutating =
            new Catalog<>(policy -> List.of(new Prepared<>(policy, Mutations::new)));
    private final Catalog<Binding> mutatingBindings =
            new Catalog<>(binding -> List.of(Binding.read(binding)));
    private final RequestMatcher matcher;
    private final Invocations invocations;
    private final Authorizer authorizer;

    /**
     * @param listers find parameters
     * @param authorizer for expressions that ask for permissions
     */
    @Inject
    public Policies(RequestMatcher matcher, Listers listers, Authorizer authorizer) {
        this.matcher = matcher;
        this.invocations = new Invocations(matcher, new Parameters(listers, matcher));
        this.authorizer = authorizer;
    }

    /** Takes all ValidatingAdmissionPolicies. */
    public Informer.Sink validatingPolicies() {
        return validating;
    }

    /** Takes all ValidatingAdmissionPolicyBindings. */
    public Informer.Sink validatingBindings() {
        return validatingBindings;
    }

    /** ValidatingAdmissionPolicy. */
    public AdmissionPlugin validating() {
        return new ValidatingPolicies(
                validating, validatingBindings, matcher, invocations, authorizer);
    }

    /** Takes all MutatingAdmissionPolicies. */
    public Informer.Sink mutatingPolicies() {
        return mutating;
    }

    /** Takes all MutatingAdmissionPolicyBindings. */
    public Informer.Sink mutatingBindings() {
        return mutatingBindings;
    }

    /** MutatingAdmissionPolicy. */
    public AdmissionPlugin mutating(Patches patches) {
        return new MutatingPolicies(
                mutating, mutatingBindings, matcher, invocations, authorizer, patches);
    }

    /** Whether any policy is in force that could apply to a request. */
    static boolean applyTo(
            AdmissionAttributes request, Catalog<?> policies, Catalog<Binding> bindings) {
        if (RequestMatcher.isExempt(request)) {
            return false;
        }
        if (!policies.awaitKnown() || !bindings.awaitKnown()) {
            throw Refusals.forbidden(request, "not yet ready to handle request");
        }
        return !policies.all().isEmpty() && !bindings.all().isEmpty();
    }

    static List<Binding> of(Policy policy, Catalog<Binding> bindings) {
        return bindings.all().stream()
                .filter(binding -> binding.policy().equals(policy.name()))
                .toList();
    }
}
