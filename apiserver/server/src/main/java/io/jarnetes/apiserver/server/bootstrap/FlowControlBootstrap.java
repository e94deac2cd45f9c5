package io.jarnetes.apiserver.server.bootstrap;

import io.jarnetes.apiserver.schema.codec.GoTime;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.flowcontrol.FlowDefaults;
import io.jarnetes.apiserver.server.registry.managedfields.ServerSideApply;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Priority levels and flow schemas of API priority and fairness ({@link FlowDefaults}). */
final class FlowControlBootstrap {

    static final String GROUP = "flowcontrol.apiserver.k8s.io";
    private static final String LEVELS = "prioritylevelconfigurations";
    private static final String SCHEMAS = "flowschemas";
    private static final String AUTOUPDATE = "apf.kubernetes.io/autoupdate-spec";

    private static final String MANAGER = "api-priority-and-fairness-config-consumer-v1";

    private final Seeder seeder;
    private final ServerSideApply applier;
    private final Clock clock;

    FlowControlBootstrap(Seeder seeder, ServerSideApply applier, Clock clock) {
        this.applier = applier;
        this.seeder = seeder;
        this.clock = clock;
    }

    void run() {
        JsonNode specs = FlowDefaults.specs();
        seeder.all(
                List.of(
                        () ->
                                seeder.createMissing(
                                        GROUP,
                                        LEVELS,
                                        objects(specs, LEVELS, "PriorityLevelConfiguration")),
                        () ->
                                seeder.createMissing(
                                        GROUP, SCHEMAS, objects(specs, SCHEMAS, "FlowSchema"))));
    }

    /** Sets the status of each schema, which says whether its priority level exists. */
    void statuses() {
        Map<String, ObjectNode> levels = seeder.existing(GROUP, LEVELS);
        List<Runnable> writes = new ArrayList<>();
        seeder.existing(GROUP, SCHEMAS)
                .forEach((name, schema) -> {
                    String level = Trees.text(schema, "spec", "priorityLevelConfiguration", "name");
                    ObjectNode status =
                            SystemObjects.flowSchemaStatus(
                                    clock.instant(), level, levels.containsKey(level));
                    if (!message(status).equals(message(schema.path("status")))) {
                        writes.add(() -> apply(name, status));
                    }
                });
        seeder.all(writes);
    }

    /** An apply keeps the conditions of other managers. */
    private void apply(String name, ObjectNode status) {
        ObjectNode config = SystemObjects.object(GROUP + "/v1", "FlowSchema", "", name);
        ObjectNode blank = config.deepCopy();
        config.set("status", status);
        String now = GoTime.seconds(clock.instant());
        seeder.updateStatus(
                RequestContext.internal("").managedBy(""),
                GROUP,
                SCHEMAS,
                name,
                live ->
                        applier.apply(
                                Objects.requireNonNull(live),
                                blank,
                                config,
                                MANAGER,
                                "status",
                                true,
                                now));
    }

    private static String message(JsonNode status) {
        return Trees.items(status, "conditions").stream()
                .filter(each -> Trees.text(each, "type").equals("Dangling"))
                .map(each -> Trees.text(each, "message"))
                .findFirst()
                .orElse("");
    }

    /**
     * Restores objects that are gone, and specs that aren't for users to change: those of the
     * mandatory objects, and of all others that no user has taken over.
     */
    void keep() {
        run();
        JsonNode specs = FlowDefaults.specs();
        keep(LEVELS, objects(specs, LEVELS, "PriorityLevelConfiguration"));
        keep(SCHEMAS, objects(specs, SCHEMAS, "FlowSchema"));
    }

    private void keep(String resource, List<ObjectNode> wanted) {
        Map<String, ObjectNode> found = seeder.existing(GROUP, resource);
        for (ObjectNode each : wanted) {
            String name = Trees.name(each);
            ObjectNode there = found.get(name);
            JsonNode spec = each.path("spec");
            boolean adjustable = resource.equals(LEVELS) && name.equals("exempt");
            if (there != null
                    && !adjustable
                    && !Trees.same(there.path("spec"), spec)
                    && (FlowDefaults.MANDATORY.contains(name) || isAutoUpdated(there))) {
                seeder.update(
                        GROUP,
                        resource,
                        "",
                        name,
                        current -> {
                            ObjectNode next = current == null ? each : current;
                            next.set("spec", spec.deepCopy());
                            return next;
                        });
            }
        }
    }

    /** Whether the server keeps the object up to date, because no user has taken it over. */
    private static boolean isAutoUpdated(ObjectNode object) {
        String mark = Trees.text(object, "metadata", "annotations", AUTOUPDATE);
        return mark.equals("true")
                || (!mark.equals("false")
                        && Trees.number(object, 0, "metadata", "generation") == 1);
    }

    private static List<ObjectNode> objects(JsonNode specs, String resource, String kind) {
        List<ObjectNode> objects = new ArrayList<>();
        specs.path(resource)
                .properties()
                .forEach(entry -> {
                    ObjectNode object =
                            SystemObjects.object(GROUP + "/v1", kind, "", entry.getKey());
                    Trees.child(object, "metadata")
                            .putObject("annotations")
                            .put(AUTOUPDATE, "true");
                    object.set("spec", entry.getValue());
                    objects.add(object);
                });
        return objects;
    }
}
