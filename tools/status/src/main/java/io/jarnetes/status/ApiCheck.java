package io.jarnetes.status;

import io.jarnetes.apiserver.server.capacity.Shortage;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.status.ApiFacts.DamagedRole;
import io.jarnetes.status.Webhook.Obstacle;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Finds objects that break the API: reduced roles, and dead APIServices and conversion webhooks.
 */
record ApiCheck(Evidence seen, Findings found, Servers servers) {
    private static final String AUTOUPDATE =
            "metadata: {annotations: {rbac.authorization.kubernetes.io/autoupdate: %s}}";

    /** A controller that works usually removes its finalizer well within this time. */
    private static final int USUAL_DELETION_SECONDS = 15;

    /** These are only notes, because the components work. */
    void notes() {
        for (String role : seen.api().missingRoles()) {
            found.addRestriction(
                    "the default %s is missing, so its bindings grant nothing; `%s` restores it"
                            .formatted(role, seen.prompt().line(Cures.restartApiServer())));
        }
        for (ApiFacts.HeldNamespace held : seen.api().heldNamespaces()) {
            if (held.seconds() >= USUAL_DELETION_SECONDS) {
                found.addRestriction(
                        "the namespace %s is still Terminating: %s"
                                .formatted(held.name(), held.reason()));
            }
        }
    }

    void rbac() {
        List<DamagedRole> damaged = seen.api().damagedRoles();
        if (damaged.isEmpty()) {
            return;
        }
        Remedy remedy = Remedy.NONE;
        for (DamagedRole role : damaged) {
            if (role.frozen()) {
                ObjectName object =
                        new ObjectName(role.kind().toLowerCase(Locale.ROOT), "", role.name());
                remedy =
                        remedy.and(
                                Remedy.patch(
                                        seen,
                                        object,
                                        AUTOUPDATE.formatted("null"),
                                        AUTOUPDATE.formatted("'false'")));
            }
        }
        DamagedRole first = damaged.getFirst();
        String fault = first.missing() ? "is missing" : "lacks some of its default permissions";
        String more =
                damaged.size() > 1 ? ", and %d more are damaged".formatted(damaged.size() - 1) : "";
        String cause = "the %s %s %s%s".formatted(first.kind(), first.name(), fault, more);
        String effect =
                "RBAC forbids that component's requests, until a start of the API server restores the defaults";
        found.add(
                remedy.and(Remedy.of(Cures.restartApiServer()))
                        .finding(seen, Kind.RBAC, cause, List.of(effect)));
    }

    void apiServices() {
        String effect = "discovery fails and deleted namespaces stay Terminating";
        for (ApiFacts.DeadApi api : seen.api().deadApis()) {
            String start = "the APIService " + api.name() + " isn't available: ";
            // Our own add-on starts after the cluster is ready.
            if (seen.cluster().setup().addons().stream()
                    .anyMatch(name -> api.service().endsWith("/" + name))) {
                seen.table().remark(start + api.message());
                continue;
            }
            String why =
                    api.obstacle() == Obstacle.NONE
                            ? api.message()
                            : servers.why(api.service(), api.obstacle());
            add(
                    api.service(),
                    api.obstacle(),
                    () -> asEffects(api, start + effect),
                    () -> remedy(api).finding(seen, Kind.APISERVICE, start + why, List.of(effect)));
        }
    }

    /** A server without endpoints is one cause, and all that needs it later becomes an effect. */
    private void add(
            String target,
            Obstacle obstacle,
            Supplier<List<String>> asEffects,
            Supplier<Finding> own) {
        if (obstacle != Obstacle.NO_ENDPOINTS) {
            found.add(own.get());
            return;
        }
        Finding finding =
                servers.explanation(target)
                        .map(earlier -> earlier.withEffects(asEffects.get()))
                        .orElseGet(own);
        servers.explain(target, finding);
        found.add(finding);
    }

    /** If nothing starts its server, removing the APIService is the only known way out. */
    private List<String> asEffects(ApiFacts.DeadApi api, String effect) {
        List<String> effects = new ArrayList<>(List.of(effect));
        if (!servers.canStart(api.service(), api.obstacle())) {
            ObjectName object = new ObjectName("apiservice", "", api.name());
            effects.addAll(Remedy.offerRemoval(seen, object).sentences());
        }
        return effects;
    }

    private Remedy remedy(ApiFacts.DeadApi api) {
        if (servers.canStart(api.service(), api.obstacle())) {
            return servers.start(api.service());
        }
        ObjectName object = new ObjectName("apiservice", "", api.name());
        return api.obstacle() == Obstacle.NO_SERVICE
                ? Remedy.remove(seen, object)
                : servers.inspect(api.service()).and(Remedy.offerRemoval(seen, object));
    }

    void conversionWebhooks() {
        Map<String, List<Webhook>> byServer = new LinkedHashMap<>();
        for (Webhook each : seen.api().conversionWebhooks()) {
            if (each.isDead()) {
                byServer.computeIfAbsent(each.target(), _ -> new ArrayList<>()).add(each);
            }
        }
        byServer.values().forEach(this::reportConversions);
    }

    private void reportConversions(List<Webhook> alike) {
        Webhook first = alike.getFirst();
        String crds = NodeCheck.firstFew(", ", alike.stream().map(Webhook::owner).toList());
        String start =
                "the conversion webhook of the %s %s can't answer: "
                        .formatted(alike.size() > 1 ? "CRDs" : "CRD", crds);
        String cause = start + servers.why(first.target(), first.obstacle());
        String effect =
                "its objects can be used only in their stored version, and deleted namespaces that have one may stay Terminating";
        add(
                first.target(),
                first.obstacle(),
                () -> List.of(start + effect),
                () -> remedy(alike).finding(seen, Kind.CONVERSION_WEBHOOK, cause, List.of(effect)));
    }

    /**
     * Deleting a CRD deletes its objects, and without conversion a write may prune their fields.
     */
    private Remedy remedy(List<Webhook> alike) {
        Webhook webhook = alike.getFirst();
        if (servers.canStart(webhook.target(), webhook.obstacle())) {
            return servers.start(webhook.target());
        }
        if (webhook.obstacle() == Obstacle.NO_ENDPOINTS) {
            return servers.inspect(webhook.target());
        }
        return alike.stream().map(this::offerNoConversion).reduce(Remedy.NONE, Remedy::and);
    }

    private Remedy offerNoConversion(Webhook webhook) {
        Command off =
                Remedy.saveAndPatch(
                        seen,
                        webhook.configuration(),
                        "spec: {conversion: {strategy: None, webhook: null}}");
        return Remedy.mention(
                seen,
                "bring its server back. If you can't, {} switches conversion off, but a write then loses the fields that differ between the versions",
                off);
    }

    /**
     * There are no commands: only the user knows which objects can go, or how much memory is free.
     */
    void memory() {
        seen.api().memoryShortage().map(ApiCheck::fullMemory).ifPresent(found::add);
    }

    private static Finding fullMemory(Shortage shortage) {
        return Kind.MEMORY_FULL.of(
                shortage.cause() + ": " + shortage.content(),
                List.of(
                        "new objects are refused; reading, deleting and scaling down still work",
                        "to go on, " + shortage.cure()),
                List.of());
    }
}
