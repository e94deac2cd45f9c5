package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.network.Answer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds dead webhooks, and the rules that refuse the {@link Trials}. A rule is a finding if it
 * stops the components' own writes, and only a restriction if it refuses new workloads.
 */
final class AdmissionCheck {

    private static final String GROUP = "/apis/admissionregistration.k8s.io/v1/";
    private static final String MUTATING = GROUP + "mutatingwebhookconfigurations";
    private static final String MUTATING_BINDINGS = GROUP + "mutatingadmissionpolicybindings";
    private static final String VALIDATING = GROUP + "validatingwebhookconfigurations";

    static final List<String> PATHS =
            List.of(
                    MUTATING,
                    VALIDATING,
                    MUTATING_BINDINGS,
                    GROUP + "validatingadmissionpolicybindings");

    private final Evidence seen;
    private final Findings found;
    private final List<Webhook> webhooks = new ArrayList<>();
    private final Map<List<String>, Finding> blamed = new HashMap<>();
    private Map<String, String> podSelector = Map.of();

    AdmissionCheck(Evidence seen, Findings found) {
        this.seen = seen;
        this.found = found;
        for (String path : List.of(MUTATING, VALIDATING)) {
            for (ObjectNode configuration : seen.survey().get(path).items()) {
                String kind = path.substring(GROUP.length(), path.length() - 1);
                for (JsonNode webhook : Trees.items(configuration, "webhooks")) {
                    webhooks.add(new Webhook(kind, Trees.name(configuration), webhook));
                }
            }
        }
    }

    void tryWrites() {
        boolean hooks = false;
        for (String path : PATHS) {
            hooks |= !seen.survey().get(path).items().isEmpty();
        }
        Trials trials = new Trials(seen);
        List<Trials.Trial> creations = trials.creations(Trials.PLAIN, hooks);
        List<Trials.Trial> all = new ArrayList<>(hooks ? trials.others() : List.of());
        Answer denial = firstDenial(creations);
        if (denial != null) {
            found.addRestriction("a plain Deployment in default is refused: " + denial.text());
            // A Pod that satisfies the rule may reach a broken webhook behind it.
            creations = trials.creations(Trials.RESTRICTED, hooks);
        }
        creations.stream()
                .filter(trial -> trial.passed() || !trial.deniedByRule())
                .forEach(all::add);
        List<Trials.Trial> unexplained = new ArrayList<>();
        for (Trials.Trial trial : all) {
            if (!trial.passed() && !blame(trial)) {
                unexplained.add(trial);
            } else if (trial.effect().equals(Trials.POD)) {
                podSelector = Trees.map(trial.answer().join().json(), "spec", "nodeSelector");
            }
        }
        if (!unexplained.isEmpty()
                && found.isEmpty()
                && seen.table().healthy()
                && seen.wasReady()) {
            Trials.Trial first = unexplained.getFirst();
            // The API server creates missing system namespaces when it starts.
            String command =
                    first.lacksNamespace()
                            ? seen.cures().jarnetes("member", "restart", "kube-apiserver")
                            : seen.cures().logs("kube-apiserver");
            found.add(
                    new Finding(
                            "write-refused",
                            "the API server refuses a write: " + first.answer().join().text(),
                            List.of(first.effect()),
                            List.of(command)));
        }
    }

    private static @Nullable Answer firstDenial(List<Trials.Trial> trials) {
        for (Trials.Trial trial : trials) {
            if (!trial.passed() && trial.deniedByRule()) {
                return trial.answer().join();
            }
        }
        return null;
    }

    /** The node selector that admission gives a new Pod. */
    Map<String, String> podSelector() {
        return podSelector;
    }

    /** Reports the webhook, policy or quota that refused a write; false if the error names none. */
    private boolean blame(Trials.Trial trial) {
        String text = trial.answer().join().text();
        Matcher webhook =
                Pattern.compile("(failed calling|admission) webhook \"(.*?)\".*").matcher(text);
        if (webhook.find()) {
            // Names are unique only within a configuration.
            List<Webhook> named =
                    webhooks.stream().filter(each -> each.name().equals(webhook.group(2))).toList();
            List<Webhook> dead =
                    named.stream()
                            .filter(each -> each.whyUnreachable(seen.survey()).isPresent())
                            .toList();
            (dead.isEmpty() ? named : dead).forEach(each -> blame(each, webhook.group(), trial));
            return !named.isEmpty();
        }
        Matcher policy =
                Pattern.compile(
                                "(ValidatingAdmissionPolicy|policy) ['\"](.*?)['\"](?: with binding '(.*?)')? denied request.*")
                        .matcher(text);
        if (policy.find()) {
            String kind =
                    policy.group(1).equals("policy")
                            ? "mutatingadmissionpolicy"
                            : "validatingadmissionpolicy";
            String binding = policy.group(3);
            String command =
                    binding == null
                            ? seen.cures().kubectl("delete", kind, policy.group(2))
                            : seen.cures().kubectl("delete", kind + "binding", binding);
            add(
                    new Finding(
                            "admission-policy",
                            policy.group(),
                            List.of(trial.effect()),
                            List.of(command)),
                    trial.awaited());
            return true;
        }
        Matcher quota = Pattern.compile("(?:exceeded|failed) quota: ([^,:]+).*").matcher(text);
        if (quota.find()) {
            add(
                    new Finding(
                            "quota",
                            "a ResourceQuota of the namespace default refuses a component's write: "
                                    + quota.group(),
                            List.of(trial.effect()),
                            List.of(
                                    seen.cures()
                                            .kubectl(
                                                    "delete",
                                                    "resourcequota",
                                                    quota.group(1),
                                                    "-n",
                                                    "default"))),
                    trial.awaited());
            return true;
        }
        return false;
    }

    private void blame(Webhook webhook, String message, Trials.Trial trial) {
        // On real workers, the webhook's own Pods may be about to start.
        boolean mayHeal =
                seen.survey().options().workers().enabled() && !message.endsWith("not found");
        String why = webhook.whyUnreachable(seen.survey()).orElse("refuses requests: " + message);
        add(webhook.finding(why, trial.effect(), seen.cures()), trial.awaited() && !mayHeal);
    }

    /** Merges the findings about one rule, whose message may differ for each write. */
    private void add(Finding finding, boolean blocks) {
        Finding first = blamed.computeIfAbsent(finding.commands(), _ -> finding);
        found.add(first.withEffects(finding.effects()), blocks);
    }

    /** Reports the unreachable webhooks that none of the dry runs has called. */
    void deadWebhooks() {
        String effect = "the writes that it checks fail until its server runs, or it is deleted";
        for (Webhook webhook : webhooks) {
            webhook.whyUnreachable(seen.survey())
                    .map(why -> webhook.finding(why, effect, seen.cures()))
                    .filter(finding -> !blamed.containsKey(finding.commands()))
                    .ifPresent(finding -> add(finding, false));
        }
    }
}
