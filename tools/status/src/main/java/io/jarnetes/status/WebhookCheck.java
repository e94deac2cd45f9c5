package io.jarnetes.status;

import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.cluster.observe.UpstreamTexts.Refuser;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports the admission webhooks that can't answer, or that refuse the components' writes. */
final class WebhookCheck {
    private final Evidence seen;
    private final Findings found;
    private final Servers servers;
    private final Map<Webhook, List<Trial>> refused = new HashMap<>();
    private final Set<Webhook> stopping = new HashSet<>();
    private final Set<Webhook> uncertain = new HashSet<>();
    private final Set<Webhook> reported = new HashSet<>();

    WebhookCheck(Evidence seen, Findings found, Servers servers) {
        this.seen = seen;
        this.found = found;
        this.servers = servers;
    }

    /**
     * Notes which webhook has refused a write; false if none has the name in the error.
     *
     * @param stops whether a component needs this write for its own work
     */
    boolean blame(Trial trial, boolean stops) {
        // Names are unique only within a configuration.
        List<Webhook> named =
                seen.api().webhooks().stream()
                        .filter(each -> each.name().equals(trial.refusal().name()))
                        .toList();
        List<Webhook> dead = named.stream().filter(Webhook::isDead).toList();
        if (dead.isEmpty() && named.size() > 1) {
            uncertain.addAll(named);
        }
        for (Webhook each : dead.isEmpty() ? named : dead) {
            refused.computeIfAbsent(each, _ -> new ArrayList<>()).add(trial);
            if (stops) {
                stopping.add(each);
            }
        }
        return !named.isEmpty();
    }

    /** Reports those that stop the components or are left over; they may refuse other repairs. */
    void reportUrgent() {
        reportAll(
                seen.api().webhooks().stream()
                        .filter(each -> stopping.contains(each) || isLeftOver(each))
                        .toList());
    }

    /** Reports the others, whose Pods can start only once the components work. */
    void reportRest() {
        reportAll(seen.api().webhooks().stream().filter(this::fails).toList());
    }

    private boolean fails(Webhook webhook) {
        return webhook.isDead() || refused.containsKey(webhook);
    }

    private boolean canStart(Webhook webhook) {
        return servers.canStart(webhook.target(), webhook.obstacle())
                && !(stopping.contains(webhook) && componentsNeedRepair());
    }

    /** Their repairs come after the urgent ones, so a wait for Pods would be in vain. */
    private boolean componentsNeedRepair() {
        ApiFacts api = seen.api();
        return !api.damagedRoles().isEmpty()
                || LeaderLease.COMPONENTS.stream()
                        .filter(name -> !seen.healthy(name) && api.needsLease(name))
                        .anyMatch(name ->
                                api.otherHolder(name).isPresent()
                                        || api.rejection(name).isPresent());
    }

    /** Servers are started last, because the other webhooks may refuse their Pods. */
    private void reportAll(List<Webhook> webhooks) {
        for (Webhook each :
                webhooks.stream().sorted(Comparator.comparing(this::canStart)).toList()) {
            if (!reported.contains(each)) {
                report(each);
            }
        }
    }

    private List<Webhook> siblings(Webhook webhook) {
        return seen.api().webhooks().stream()
                .filter(each -> each.configuration().equals(webhook.configuration()))
                .toList();
    }

    /**
     * One finding covers the failing webhooks that have the same configuration and server, or the
     * same simulated server.
     */
    private void report(Webhook webhook) {
        boolean simulated = webhook.isDead() && seen.api().isSimulated(webhook.target());
        List<Webhook> alike =
                (simulated ? seen.api().webhooks() : siblings(webhook))
                        .stream()
                                .filter(each ->
                                        fails(each) && each.target().equals(webhook.target()))
                                .toList();
        reported.addAll(alike);
        List<Trial> trials =
                alike.stream()
                        .flatMap(each -> refused.getOrDefault(each, List.of()).stream())
                        .toList();
        String why =
                webhook.isDead()
                        ? "can't answer: " + servers.why(webhook.target(), webhook.obstacle())
                        : "refuses requests: " + trials.getFirst().refusal().text();
        String cause =
                "the webhook %s of %s %s".formatted(webhook.name(), webhook.configuration(), why);
        String until = simulated ? "it is skipped" : "its server runs";
        List<String> effects =
                trials.isEmpty()
                        ? List.of("the writes that it checks fail until " + until)
                        : trials.stream().map(Trial::effect).toList();
        Remedy remedy = simulated ? skip(webhook, alike) : remedy(webhook, alike, trials);
        Finding finding = remedy.finding(seen, Kind.WEBHOOK, cause, effects);
        found.add(finding, trials.stream().anyMatch(this::blocksStart));
        if (webhook.obstacle() == Webhook.Obstacle.NO_ENDPOINTS) {
            servers.explain(webhook.target(), finding);
        }
    }

    /** The annotations come first, because the webhooks may refuse the start of their own Pods. */
    private Remedy skip(Webhook webhook, List<Webhook> alike) {
        servers.markDisabled(alike);
        Remedy remedy =
                Remedy.say(
                        "simulated Pods can never answer, so the commands let writes pass this server's webhooks unchecked");
        for (ObjectName each : alike.stream().map(Webhook::configuration).distinct().toList()) {
            List<String> words = WebhookSkip.kubectl(each.kind(), each.name());
            remedy = remedy.and(Remedy.of(seen.kubectl(words.toArray(String[]::new))));
        }
        if (canStart(webhook)) {
            remedy = remedy.and(servers.start(webhook.target()));
        }
        Command restart = Command.jarnetes("member", "restart", Servers.CONTROLLERS);
        String wait =
                "a controller that was refused waits up to 17 minutes before it tries again; {} ends that wait";
        return seen.cluster().components().contains(Servers.CONTROLLERS)
                        && !remedy.commands().contains(restart)
                ? remedy.and(Remedy.mention(seen, wait, restart))
                : remedy;
    }

    /** On real workers, the webhook's own Pods may be about to start. */
    private boolean blocksStart(Trial trial) {
        return trial.awaited()
                && (!seen.cluster().setup().workers() || trial.refusal().lacksService());
    }

    private Remedy remedy(Webhook webhook, List<Webhook> alike, List<Trial> trials) {
        boolean answers =
                trials.stream().anyMatch(each -> each.refusal().by() != Refuser.BROKEN_WEBHOOK);
        // failurePolicy doesn't apply to a webhook's own answer.
        if (answers && !webhook.isDead()) {
            return stopping.contains(webhook)
                    ? remove(webhook)
                    : inspect(webhook).and(Remedy.offerRemoval(seen, webhook.configuration()));
        }
        if (canStart(webhook)) {
            return servers.start(webhook.target());
        }
        if (isLeftOver(webhook)) {
            // A sibling with the same Service is as useless, even if its failures are ignored.
            boolean whole =
                    siblings(webhook).stream()
                            .allMatch(each ->
                                    isLeftOver(each) || each.target().equals(webhook.target()));
            return whole && !seen.api().ownsObjects(webhook.configuration())
                    ? remove(webhook)
                    : ignore(alike);
        }
        Remedy meanwhile =
                stopping.contains(webhook)
                        ? ignore(alike)
                        : Remedy.mention(
                                seen,
                                "to let writes pass unchecked instead, run {}",
                                Webhook.setFailurePolicy(seen, alike, "Ignore").getFirst());
        // A server that hangs delays each write even if its failure is ignored.
        boolean mayHang = stopping.contains(webhook) && !webhook.isDead();
        return inspect(webhook)
                .and(meanwhile)
                .and(mayHang ? Remedy.offerRemoval(seen, webhook.configuration()) : Remedy.NONE);
    }

    private Remedy inspect(Webhook webhook) {
        return webhook.hasUrl()
                ? Remedy.say("start or repair its server at " + webhook.target())
                : servers.inspect(webhook.target());
    }

    private static boolean isLeftOver(Webhook webhook) {
        return webhook.obstacle() == Webhook.Obstacle.NO_SERVICE;
    }

    private Remedy remove(Webhook webhook) {
        if (uncertain.contains(webhook)) {
            return Remedy.say("several webhooks have this name, so this one may be sound")
                    .and(Remedy.offerRemoval(seen, webhook.configuration()));
        }
        Remedy removal = Remedy.remove(seen, webhook.configuration());
        if (removal.acts()) {
            reported.addAll(siblings(webhook));
            servers.markDisabled(siblings(webhook));
        }
        return removal;
    }

    private Remedy ignore(List<Webhook> alike) {
        servers.markDisabled(alike);
        return new Remedy(List.of(), Webhook.setFailurePolicy(seen, alike, "Ignore"))
                .and(
                        Remedy.mention(
                                seen,
                                "the commands let writes pass unchecked while it fails; {} enforces it again",
                                Webhook.setFailurePolicy(seen, alike, "Fail").getFirst()));
    }
}
