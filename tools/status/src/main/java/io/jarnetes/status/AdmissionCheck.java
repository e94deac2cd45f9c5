package io.jarnetes.status;

import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.observe.UpstreamTexts.Refusal;
import io.jarnetes.cluster.observe.UpstreamTexts.Refuser;
import io.jarnetes.cluster.text.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds dead webhooks, and the rules that refuse dry runs. A rule is a finding if it stops the
 * components' own writes, and only a restriction if it refuses new workloads.
 */
final class AdmissionCheck {

    private final Evidence seen;
    private final Findings found;
    private final Map<List<Command>, Finding> blamed = new HashMap<>();
    private Map<String, String> podSelector = Map.of();

    AdmissionCheck(Evidence seen, Findings found) {
        this.seen = seen;
        this.found = found;
    }

    void tryWrites() {
        ApiFacts.DryRuns runs = seen.api().dryRuns(false);
        List<Trial> all = new ArrayList<>(runs.updates());
        Optional<Trial> denial = runs.creations().stream().filter(Trial::deniedByRule).findFirst();
        if (denial.isPresent()) {
            found.addRestriction(
                    "a plain Deployment in default is refused: " + denial.get().text());
            // A Pod that satisfies the rule may reach a broken webhook behind it.
            runs = seen.api().dryRuns(true);
        }
        podSelector = runs.podSelector();
        all.addAll(runs.creations().stream().filter(trial -> !trial.deniedByRule()).toList());
        List<Trial> unexplained = new ArrayList<>();
        for (Trial trial : all) {
            if (!trial.passed() && !blame(trial)) {
                unexplained.add(trial);
            }
        }
        if (!unexplained.isEmpty()
                && found.isEmpty()
                && seen.table().healthy()
                && seen.cluster().wasReady()) {
            Trial first = unexplained.getFirst();
            // The API server creates missing system namespaces when it starts.
            Command command =
                    first.refusal().by() == Refuser.MISSING_NAMESPACE
                            ? Cures.restartApiServer()
                            : Cures.logs("kube-apiserver");
            found.add(
                    Kind.WRITE_REFUSED.of(
                            "the API server refuses a write: " + first.text(),
                            List.of(first.effect()),
                            List.of(command)));
        }
    }

    /** The node selector that admission gives a new Pod. */
    Map<String, String> podSelector() {
        return podSelector;
    }

    /** Reports the webhook, policy or quota that refused a write; false if the error names none. */
    private boolean blame(Trial trial) {
        Refusal refusal = trial.refusal();
        switch (refusal.by()) {
            case WEBHOOK, BROKEN_WEBHOOK, ODD_WEBHOOK -> {
                return blameWebhooks(refusal, trial);
            }
            case VALIDATING_POLICY -> blamePolicy("validatingadmissionpolicy", refusal, trial);
            case MUTATING_POLICY -> blamePolicy("mutatingadmissionpolicy", refusal, trial);
            case QUOTA -> blameQuota(refusal, trial);
            case AUTHORIZATION, MISSING_ACCOUNT, MISSING_NAMESPACE, OTHER -> {
                return false;
            }
        }
        return true;
    }

    private boolean blameWebhooks(Refusal refusal, Trial trial) {
        // Names are unique only within a configuration.
        List<Webhook> named =
                seen.api().webhooks().stream()
                        .filter(each -> each.name().equals(refusal.name()))
                        .toList();
        List<Webhook> dead = named.stream().filter(Webhook::isDead).toList();
        // On real workers, the webhook's own Pods may be about to start.
        boolean mayHeal = seen.cluster().setup().workers() && !refusal.lacksService();
        for (Webhook each : dead.isEmpty() ? named : dead) {
            add(each.finding(refusal.text(), trial.effect(), seen), trial.awaited() && !mayHeal);
        }
        return !named.isEmpty();
    }

    private void blamePolicy(String kind, Refusal refusal, Trial trial) {
        String binding = refusal.binding();
        Command delete =
                binding == null
                        ? seen.kubectl("delete", kind, refusal.name())
                        : seen.kubectl("delete", kind + "binding", binding);
        List<String> effects = List.of(trial.effect());
        add(Kind.ADMISSION_POLICY.of(refusal.text(), effects, List.of(delete)), trial.awaited());
    }

    private void blameQuota(Refusal refusal, Trial trial) {
        String cause =
                "a ResourceQuota of the namespace default refuses a component's write: "
                        + refusal.text();
        Command delete = seen.kubectl("delete", "resourcequota", refusal.name(), "-n", "default");
        add(Kind.QUOTA.of(cause, List.of(trial.effect()), List.of(delete)), trial.awaited());
    }

    /** Merges the findings about one rule, whose message may differ for each write. */
    private void add(Finding finding, boolean blocks) {
        Finding first = blamed.computeIfAbsent(finding.commands(), _ -> finding);
        found.add(first.withEffects(finding.effects()), blocks);
    }

    /** Reports the unreachable webhooks that none of the dry runs has called. */
    void deadWebhooks() {
        String effect = "the writes that it checks fail until its server runs, or it is deleted";
        for (Webhook webhook : seen.api().webhooks()) {
            Finding finding = webhook.finding("", effect, seen);
            if (webhook.isDead() && !blamed.containsKey(finding.commands())) {
                add(finding, false);
            }
        }
    }
}
