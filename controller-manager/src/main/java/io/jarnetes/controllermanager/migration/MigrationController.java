package io.jarnetes.controllermanager.migration;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.LastWrite;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Discovery;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Trees;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the migrations of each resource one after the other, the oldest first. A key is a resource's
 * name. Each reconcile takes one step, so a deleted migration stops after its current page.
 */
public final class MigrationController {

    static final String ACCOUNT = "storage-version-migrator-controller";

    private static final Resource MIGRATIONS = Resource.STORAGE_VERSION_MIGRATIONS;
    private static final String RUNNING = "The migration is running";
    private static final String COMPLETED = "Migration completed";
    private static final int MAX_MESSAGE_CHARS = 8_000;

    /** The pause after a page, for each write: upstream's limit is 400 writes a second. */
    private static final Duration WRITE_PAUSE = Duration.ofSeconds(1).dividedBy(400);

    /** A CRD that was created together with its migration takes a moment to be served. */
    private static final Duration DISCOVERY_PATIENCE = Duration.ofMinutes(1);

    private static final Duration DISCOVERY_PAUSE = Duration.ofSeconds(2);

    private final ApiClient client;
    private final Clock clock;
    private final CrdStatus crds;
    private final Informer migrations;
    private final LastWrite writes;
    private final Keyed keyed;

    /** By the migration's UID. There is only one worker. */
    private final Map<String, Rewrite> rewrites = new HashMap<>();

    private MigrationController(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.clock = context.clock();
        this.crds = new CrdStatus(client, clock);
        this.migrations = context.informer(MIGRATIONS);
        this.writes = new LastWrite(migrations);
        this.keyed =
                new Keyed(context, ACCOUNT, 1, this::reconcile)
                        .watch(migrations, one -> List.of(new Migration(one).groupResource()));
    }

    public static Controller start(ControllerContext context) {
        return new MigrationController(context).keyed.start();
    }

    private void reconcile(String key) {
        if (!writes.seen(key)) {
            return;
        }
        writes.forget(key);
        List<Migration> open =
                migrations.list().stream()
                        .map(Migration::new)
                        .filter(one -> one.running() || !one.ended())
                        .toList();
        rewrites.keySet().retainAll(open.stream().map(Migration::uid).toList());
        open.stream()
                .filter(one -> one.groupResource().equals(key))
                .min(
                        Comparator.comparing((Migration one) -> !one.running())
                                .thenComparing(Migration::creationTimestamp)
                                .thenComparing(Migration::name))
                .ifPresent(this::step);
    }

    private void step(Migration migration) {
        ObjectNode status = migration.copyOfStatus();
        if (migration.ended()) {
            crds.end(migration);
            var _ =
                    Conditions.set(
                            status,
                            "Running",
                            "False",
                            "MigrationCompleted",
                            COMPLETED,
                            clock.instant());
        } else if (!migration.running()) {
            crds.begin(migration);
            running(status, "");
        } else {
            try {
                migrate(migration, status);
            } catch (ApiException e) {
                failed(migration, status, e);
            }
        }
        write(migration, status);
    }

    private void migrate(Migration migration, ObjectNode status) {
        Rewrite rewrite = rewrites.get(migration.uid());
        if (rewrite == null) {
            prepare(migration, status);
            return;
        }
        int written = rewrite.done() ? 0 : rewrite.nextPage();
        if (rewrite.done()) {
            running(status, rewrite.progress());
            end(status, "Succeeded", COMPLETED);
        } else {
            // Removes the message of an error that has passed.
            running(status, "");
            keyed.addAfter(migration.groupResource(), WRITE_PAUSE.multipliedBy(written));
        }
    }

    /** Finds the resource, and notes its version, or else begins the pass over its objects. */
    private void prepare(Migration migration, ObjectNode status) {
        String key = migration.groupResource();
        Discovery.Served served =
                new Discovery(client)
                        .all().preferred().stream()
                                .filter(one -> one.resource().groupResource().equals(key))
                                .findFirst()
                                .orElse(null);
        if (served == null) {
            if (clock.instant().isBefore(migration.creationTimestamp().plus(DISCOVERY_PATIENCE))) {
                keyed.addAfter(key, DISCOVERY_PAUSE);
            } else {
                end(status, "Failed", "resource does not exist in discovery");
            }
            return;
        }
        Resource resource = served.resource();
        if (!served.can("update", "patch", "list")) {
            end(
                    status,
                    "Failed",
                    "resource \"%s/%s, Resource=%s\" does not support discovery operations: [update patch list]"
                            .formatted(resource.group(), resource.version(), resource.plural()));
        } else if (migration.startVersion().isEmpty()) {
            ObjectNode list = client.get(resource.path() + "?limit=1", ApiClient.METADATA_LIST);
            String version = Trees.text(list, "metadata", "resourceVersion");
            if (version.matches("[1-9][0-9]*")) {
                status.put("resourceVersion", version);
            } else {
                end(
                        status,
                        "Failed",
                        "latest resourceVersion for " + key + " is not valid: " + version);
            }
        } else {
            rewrites.put(migration.uid(), new Rewrite(client, resource, migration.startVersion()));
            keyed.add(key);
        }
    }

    /** Ends the migration, or throws the error again if another attempt may succeed. */
    private void failed(Migration migration, ObjectNode status, ApiException error) {
        Rewrite rewrite = rewrites.get(migration.uid());
        String progress = rewrite == null ? "" : rewrite.progress();
        int code = error.code();
        if (code == 0
                || code == 401
                || code >= 500
                || error.gone()
                || error.tooManyRequests()
                || error.forbiddenForNow()) {
            // Our own write causes the next attempt at once, so it must not follow every error.
            if (!migration.condition("Running").message().startsWith(RUNNING + progress + ";")) {
                running(status, progress + "; transient error: " + error.getMessage());
                write(migration, status);
            }
            throw error;
        }
        running(status, progress);
        end(
                status,
                "Failed",
                (rewrite == null ? "" : rewrite.left() + " not yet migrated. ")
                        + "migration encountered unhandled error: "
                        + error.getMessage());
    }

    private void running(ObjectNode status, String detail) {
        var _ =
                Conditions.set(
                        status,
                        "Running",
                        "True",
                        "MigrationRunning",
                        shortened(RUNNING + detail),
                        clock.instant());
    }

    private void end(ObjectNode status, String type, String message) {
        var _ =
                Conditions.set(
                        status,
                        type,
                        "True",
                        "StorageVersionMigration" + type,
                        shortened(message),
                        clock.instant());
    }

    /** An error may quote a whole object, and the API server refuses a message that long. */
    private static String shortened(String message) {
        return message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS));
    }

    private void write(Migration migration, ObjectNode status) {
        if (!Trees.same(status, migration.status())) {
            ObjectNode tree = migration.copy();
            tree.set("status", status);
            writes.wrote(migration.groupResource(), client.update(MIGRATIONS, tree, "status"));
        }
    }
}
