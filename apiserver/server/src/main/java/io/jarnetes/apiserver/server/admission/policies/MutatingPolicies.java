package io.jarnetes.apiserver.server.admission.policies;

import io.jarnetes.apiserver.cel.Budget;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusCause;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Catalog;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.admission.Reinvocation;
import io.jarnetes.apiserver.server.admission.Reinvoked;
import io.jarnetes.apiserver.server.admission.matching.MatchConditions;
import io.jarnetes.apiserver.server.admission.matching.RequestMatcher;
import io.jarnetes.apiserver.server.admission.matching.VersionedRequest;
import io.jarnetes.apiserver.server.admission.plugins.Refusals;
import io.jarnetes.apiserver.server.admission.policies.Invocations.Invocation;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** MutatingAdmissionPolicy: changes objects as policies say. */
final class MutatingPolicies implements AdmissionPlugin {

    private static final int FORBIDDEN = 403;

    private final Catalog<Prepared<Mutations>> policies;
    private final Catalog<Binding> bindings;
    private final RequestMatcher matcher;
    private final Invocations invocations;
    private final Authorizer authorizer;
    private final Patches patches;

    MutatingPolicies(
            Catalog<Prepared<Mutations>> policies,
            Catalog<Binding> bindings,
            RequestMatcher matcher,
            Invocations invocations,
            Authorizer authorizer,
            Patches patches) {
        this.policies = policies;
        this.bindings = bindings;
        this.matcher = matcher;
        this.invocations = invocations;
        this.authorizer = authorizer;
        this.patches = patches;
    }

    @Override
    public String name() {
        return "MutatingAdmissionPolicy";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation != Operation.DELETE;
    }

    /**
     * Why a policy couldn't change the object.
     *
     * @param reason for the client; empty for Forbidden
     */
    private record Failure(String text, String reason) {}

    private record Task(Prepared<Mutations> policy, Invocation invocation) {
        String id() {
            ObjectNode params = invocation.params();
            return policy.policy().name()
                    + " "
                    + invocation.binding().name()
                    + (params == null
                            ? ""
                            : " " + Meta.namespace(params) + "/" + Meta.name(params));
        }
    }

    @Override
    public void mutate(AdmissionAttributes attributes, Reinvocation rounds) {
        if (!Policies.applyTo(attributes, policies, bindings)) {
            return;
        }
        List<Task> tasks = new ArrayList<>();
        List<Failure> failures = new ArrayList<>();
        for (Prepared<Mutations> prepared : policies.all()) {
            Policy policy = prepared.policy();
            invocations.find(
                    policy,
                    Policies.of(policy, bindings),
                    attributes,
                    new Invocations.Finder() {
                        @Override
                        public void misconfigured(String binding, String why) {
                            fail(policy, binding, why, "", failures);
                        }

                        @Override
                        public void found(Invocation invocation) {
                            tasks.add(new Task(prepared, invocation));
                        }
                    });
        }
        if (!tasks.isEmpty()) {
            run(tasks, attributes, rounds, failures);
        }
        if (!failures.isEmpty()) {
            throw refusal(attributes, failures);
        }
    }

    private static void fail(
            Policy policy, String binding, String why, String reason, List<Failure> failures) {
        if (!policy.failsOpen()) {
            String who =
                    binding.isEmpty()
                            ? "policy " + GoQuote.of(policy.name())
                            : "policy '" + policy.name() + "' with binding '" + binding + "'";
            failures.add(new Failure(who + " denied request: " + why, reason));
        }
    }

    private void run(
            List<Task> tasks,
            AdmissionAttributes attributes,
            Reinvocation rounds,
            List<Failure> failures) {
        Reinvoked notes = rounds.notes(this, Reinvoked.class, Reinvoked::new);
        notes.begin(rounds, attributes.object());
        ObjectNode namespace = Evaluation.namespace(matcher, attributes);
        for (Task task : tasks) {
            Policy policy = task.policy.policy();
            try {
                if (!applies(task, attributes, namespace)
                        || rounds.again() && !notes.isDue(task.id())) {
                    continue;
                }
            } catch (PolicyException e) {
                fail(policy, task, e, failures);
                continue;
            }
            if (change(task, attributes, namespace, failures)) {
                notes.changed();
                rounds.want();
            }
            if (Trees.text(policy.spec(), "reinvocationPolicy").equals("IfNeeded")) {
                notes.add(task.id());
            }
        }
        notes.end(attributes.object());
    }

    private static void fail(Policy policy, Task task, PolicyException e, List<Failure> failures) {
        String why = String.valueOf(e.getMessage());
        fail(policy, task.invocation.binding().name(), why, "Invalid", failures);
    }

    private Evaluation evaluation(
            Task task, AdmissionAttributes attributes, @Nullable ObjectNode namespace) {
        VersionedRequest request = matcher.versioned(attributes, task.invocation.match());
        return new Evaluation(
                task.policy.policy().language(),
                request,
                authorizer,
                namespace,
                task.invocation.params());
    }

    private boolean applies(
            Task task, AdmissionAttributes attributes, @Nullable ObjectNode namespace)
            throws PolicyException {
        MatchConditions conditions = task.policy.policy().conditions();
        if (conditions.isEmpty()) {
            return true;
        }
        Budget budget = new Budget(Budget.MATCH_CONDITIONS);
        MatchConditions.Outcome match =
                conditions.evaluate(
                        evaluation(task, attributes, namespace).variables(budget), budget);
        if (match.error() != null) {
            throw new PolicyException(match.error());
        }
        return match.matches();
    }

    /** Whether the object has changed. */
    private boolean change(
            Task task,
            AdmissionAttributes attributes,
            @Nullable ObjectNode namespace,
            List<Failure> failures) {
        boolean changed = false;
        for (Mutations.Mutation mutation : task.policy.compiled().all()) {
            Evaluation evaluation = evaluation(task, attributes, namespace);
            ObjectNode object = evaluation.request().object();
            if (object == null) {
                return false;
            }
            try {
                ObjectNode result = mutation.apply(object, evaluation, patches);
                changed |= !Semantic.equal(object, result);
                matcher.replace(attributes, result);
            } catch (PolicyException e) {
                fail(task.policy.policy(), task, e, failures);
            }
        }
        return changed;
    }

    private static ApiException refusal(AdmissionAttributes attributes, List<Failure> failures) {
        Failure first = failures.getFirst();
        return new ApiException(
                new ApiStatus(
                        FORBIDDEN,
                        first.reason().isEmpty() ? "Forbidden" : first.reason(),
                        first.text(),
                        new StatusDetails(
                                Refusals.name(attributes),
                                attributes.group(),
                                attributes.resource(),
                                "",
                                failures.stream()
                                        .map(each -> new StatusCause("", each.text(), ""))
                                        .toList(),
                                0)));
    }
}
