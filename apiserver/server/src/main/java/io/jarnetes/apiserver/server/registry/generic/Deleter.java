package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.DeleteOptions.Propagation;
import io.jarnetes.apiserver.server.registry.Deletion;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Dependents;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.UpdateResult;
import io.jarnetes.apiserver.server.storage.UpdateStep;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Deletes objects: grace periods, finalizers, propagation policies, then removal (upstream's {@code
 * Store.Delete} and {@code rest.BeforeDelete}). A single conditional write does everything.
 */
final class Deleter {

    private static final String ORPHAN = "orphan";
    private static final String FOREGROUND = "foregroundDeletion";

    private final ResourceInfo info;
    private final Strategy strategy;
    private final Environment environment;
    private final ResourceStorage storage;

    Deleter(
            ResourceInfo info,
            Strategy strategy,
            Environment environment,
            ResourceStorage storage) {
        this.info = info;
        this.strategy = strategy;
        this.environment = environment;
        this.storage = storage;
    }

    /**
     * The state of a delete; {@code marked} says that the object itself is the response, whatever
     * the kind.
     */
    private static final class Progress {
        private boolean marked;
    }

    Deletion delete(
            RequestContext context,
            String key,
            String name,
            DeleteOptions options,
            AdmissionHook admission) {
        if (options.propagationPolicy() == null && options.orphanDependents() == null) {
            strategy.warningsOnDelete(options).forEach(context.warnings());
        }
        Progress progress = new Progress();
        UpdateResult result =
                storage.update(
                        key,
                        stored -> {
                            if (stored == null) {
                                throw ApiException.notFound(info.resource(), name);
                            }
                            progress.marked = false;
                            ObjectNode object = stored.tree();
                            Preconditions.checkDelete(
                                    info, object, options, strategy.deletesInTwoSteps());
                            admission.validate(null, object);
                            UpdateStep.Decision decision = decide(object, options, progress);
                            return context.dryRun() ? dry(decision) : decision;
                        });
        boolean gone = result.removed() || (context.dryRun() && !progress.marked);
        if (result.removed()) {
            strategy.released(result.object());
        }
        return new Deletion(response(context, result.object(), gone, progress), gone);
    }

    private static UpdateStep.Decision dry(UpdateStep.Decision decision) {
        return switch (decision) {
            case UpdateStep.Write write -> new UpdateStep.Keep(write.object());
            case UpdateStep.Remove remove -> new UpdateStep.Keep(remove.last());
            case UpdateStep.Keep keep -> keep;
        };
    }

    private UpdateStep.Decision decide(
            ObjectNode object, DeleteOptions options, Progress progress) {
        if (Meta.deleting(object) && Meta.deletionGracePeriod(object) != null) {
            UpdateStep.Decision pending = alreadyGraceful(object, options, progress);
            if (pending != null) {
                return pending;
            }
        } else if (!Meta.deleting(object)) {
            Long seconds = strategy.gracePeriodSeconds(object, options.gracePeriodSeconds());
            if (seconds != null) {
                return graceful(object, seconds, options, progress);
            }
        }
        List<String> finalizers = finalizers(object, options);
        boolean held = !finalizers.isEmpty() || strategy.hasOwnFinalizers(object);
        Meta.setFinalizers(object, finalizers);
        if (held || (strategy.deletesInTwoSteps() && !Meta.deleting(object))) {
            return mark(object, progress);
        }
        return new UpdateStep.Remove(object, false);
    }

    /**
     * Decides about an object that is already being deleted: another delete can only shorten its
     * grace period. Null if it has none.
     */
    private UpdateStep.@Nullable Decision alreadyGraceful(
            ObjectNode object, DeleteOptions options, Progress progress) {
        long pending = Meta.deletionGracePeriod(object) instanceof Long left ? left : 0;
        if (pending == 0 || strategy.gracePeriodSeconds(object, null) == null) {
            return null;
        }
        long asked = Objects.requireNonNullElse(options.gracePeriodSeconds(), pending);
        long wanted = asked < 0 ? 1 : asked;
        if (wanted >= pending) {
            progress.marked = true;
            return new UpdateStep.Keep(object);
        }
        Instant start = deletionStart(object, pending);
        Instant now = environment.clock().instant();
        if (start.plusNanos(nanos(wanted)).isBefore(now)) {
            // The time is over, but only a period of 0 may remove a pod without its kubelet.
            wanted = Math.min(wanted, 1);
            start = now.minusSeconds(wanted);
        }
        setDeletion(object, start, wanted);
        Meta.setFinalizers(object, finalizers(object, options));
        progress.marked = wanted > 0 || !Meta.finalizers(object).isEmpty();
        return progress.marked
                ? new UpdateStep.Write(object, 0)
                : new UpdateStep.Remove(object, false);
    }

    private UpdateStep.Decision graceful(
            ObjectNode object, long seconds, DeleteOptions options, Progress progress) {
        List<String> finalizers = finalizers(object, options);
        Meta.setFinalizers(object, finalizers);
        raiseGeneration(object);
        setDeletion(object, environment.clock().instant(), seconds);
        strategy.markDeleting(object);
        if (seconds > 0 || !finalizers.isEmpty()) {
            progress.marked = true;
            return new UpdateStep.Write(object, 0);
        }
        return new UpdateStep.Remove(object, false);
    }

    private UpdateStep.Decision mark(ObjectNode object, Progress progress) {
        progress.marked = true;
        if (!Meta.deleting(object)) {
            raiseGeneration(object);
            if (strategy.deletesInTwoSteps()) {
                Meta.of(object).put("deletionTimestamp", environment.now());
            } else {
                setDeletion(object, environment.clock().instant(), 0);
            }
        }
        strategy.markDeleting(object);
        return new UpdateStep.Write(object, 0);
    }

    private static void raiseGeneration(ObjectNode object) {
        if (Meta.generation(object) > 0) {
            Meta.of(object).put("generation", Meta.generation(object) + 1);
        }
    }

    private static Instant deletionStart(ObjectNode object, long pendingSeconds) {
        return Instant.parse(Meta.text(object, "deletionTimestamp"))
                .minusNanos(nanos(pendingSeconds));
    }

    /**
     * Overflows as Go's durations do, so that no grace period ends in a year that can't be read.
     */
    private static long nanos(long seconds) {
        return seconds * 1_000_000_000L;
    }

    private static void setDeletion(ObjectNode object, Instant start, long seconds) {
        ObjectNode metadata = Meta.of(object);
        metadata.put("deletionTimestamp", Environment.time(start.plusNanos(nanos(seconds))));
        metadata.put("deletionGracePeriodSeconds", seconds);
    }

    /**
     * The object's finalizers, with those that the propagation policy needs for the garbage
     * collector.
     */
    private List<String> finalizers(ObjectNode object, DeleteOptions options) {
        List<String> present = Meta.finalizers(object);
        boolean orphan = orphans(present, options);
        boolean foreground = !orphan && foreground(present, options);
        List<String> wanted = new ArrayList<>(present);
        wanted.removeIf(each -> each.equals(ORPHAN) || each.equals(FOREGROUND));
        if (orphan) {
            wanted.add(ORPHAN);
        }
        if (foreground) {
            wanted.add(FOREGROUND);
        }
        boolean same = wanted.size() == present.size() && wanted.containsAll(present);
        return same ? present : wanted;
    }

    private boolean orphans(List<String> present, DeleteOptions options) {
        if (info.traits().dependents() == Dependents.NONE) {
            return false;
        }
        if (options.orphanDependents() != null) {
            return options.orphanDependents();
        }
        if (options.propagationPolicy() != null) {
            return options.propagationPolicy() == Propagation.ORPHAN;
        }
        if (present.contains(ORPHAN)) {
            return true;
        }
        return !present.contains(FOREGROUND) && info.traits().dependents() == Dependents.ORPHANED;
    }

    private boolean foreground(List<String> present, DeleteOptions options) {
        if (info.traits().dependents() == Dependents.NONE || options.orphanDependents() != null) {
            return false;
        }
        return options.propagationPolicy() == null
                ? present.contains(FOREGROUND)
                : options.propagationPolicy() == Propagation.FOREGROUND;
    }

    private ObjectNode response(
            RequestContext context, ObjectNode object, boolean gone, Progress progress) {
        if (info.traits().returnsDeleted()
                || info.traits().lenientTo(context)
                || (!gone && progress.marked)) {
            return object;
        }
        return new ApiStatus(
                        0,
                        "",
                        "",
                        new StatusDetails(
                                Meta.name(object),
                                info.resource().group(),
                                info.resource().resource(),
                                Meta.uid(object),
                                List.of(),
                                0))
                .toTree();
    }
}
