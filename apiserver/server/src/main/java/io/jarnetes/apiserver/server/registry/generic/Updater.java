package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.ManagedTimes;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Reservation;
import io.jarnetes.apiserver.server.registry.SentMetadata;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.UpdateFunction;
import io.jarnetes.apiserver.server.registry.Updated;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.UpdateResult;
import io.jarnetes.apiserver.server.storage.UpdateStep;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/**
 * Updates objects, or creates them where an update may (upstream's {@code Store.Update}). If
 * somebody else was faster, everything is decided anew for the object that is stored now.
 */
final class Updater {

    private final ResourceInfo info;
    private final Strategy strategy;
    private final Environment environment;
    private final ResourceStorage storage;
    private final Preparation preparation;
    private final long ttlSeconds;

    Updater(
            ResourceInfo info,
            Strategy strategy,
            Environment environment,
            ResourceStorage storage,
            Preparation preparation,
            long ttlSeconds) {
        this.info = info;
        this.strategy = strategy;
        this.environment = environment;
        this.storage = storage;
        this.preparation = preparation;
        this.ttlSeconds = ttlSeconds;
    }

    /**
     * Limits an update to the fields of its subresource, as upstream's strategies for subresources
     * do.
     */
    @FunctionalInterface
    interface BeforeUpdate {
        void apply(RequestContext context, ObjectNode object, ObjectNode old);
    }

    Updated update(
            RequestContext context,
            String key,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission,
            BeforeUpdate before,
            String subresource) {
        List<Reservation> reservations = new ArrayList<>();
        boolean stored = false;
        try {
            UpdateResult result =
                    storage.update(
                            key,
                            current -> {
                                reservations.forEach(Reservation::rollBack);
                                reservations.clear();
                                return current == null
                                        ? createInstead(
                                                context,
                                                key,
                                                name,
                                                change,
                                                mayCreate,
                                                admission,
                                                reservations)
                                        : change(
                                                context,
                                                name,
                                                current.tree(),
                                                change,
                                                admission,
                                                before,
                                                subresource,
                                                reservations);
                            });
            stored = !context.dryRun();
            if (result.removed()) {
                strategy.released(result.object());
            }
            return new Updated(result.object(), result.created());
        } catch (StorageException e) {
            if (e.isOutcomeUnknown()) {
                reservations.forEach(Reservation::abandon);
            }
            throw e;
        } finally {
            boolean committed = stored;
            reservations.forEach(each -> each.settle(committed));
        }
    }

    /** An update without admission and strategies. */
    ObjectNode rawUpdate(
            RequestContext context, String key, String name, UnaryOperator<ObjectNode> change) {
        return storage.update(
                        key,
                        current -> {
                            if (current == null) {
                                throw ApiException.notFound(info.resource(), name);
                            }
                            ObjectNode changed = change.apply(current.tree());
                            return context.dryRun()
                                    ? new UpdateStep.Keep(changed)
                                    : new UpdateStep.Write(changed, ttlSeconds);
                        })
                .object();
    }

    private UpdateStep.Decision createInstead(
            RequestContext context,
            String key,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission,
            List<Reservation> reservations) {
        if (!mayCreate && !info.traits().createOnUpdate()) {
            throw ApiException.notFound(info.resource(), name);
        }
        ObjectNode object = change.apply(null);
        environment.defaulting().apply(object);
        preparation.matchNamespace(context, object);
        Preconditions.checkUid(info, name, object, null, key);
        // There is no object to conflict with, so the resourceVersion only has to be well-formed.
        Preconditions.checkReadable(Meta.resourceVersion(object));
        Meta.of(object).remove("resourceVersion");
        preparation.checkOpen(object);
        SentMetadata.wipeSystemFields(object);
        preparation.noteWriter(context, object, null, "");
        admission.mutate(object, null);
        preparation.matchNamespace(context, object);
        preparation.systemFields(object);
        reservations.add(strategy.reserve(context, object, null));
        preparation.beforeCreate(context, object);
        admission.validate(object, null);
        return context.dryRun()
                ? new UpdateStep.Keep(asRead(object))
                : new UpdateStep.Write(object, ttlSeconds);
    }

    private UpdateStep.Decision change(
            RequestContext context,
            String name,
            ObjectNode old,
            UpdateFunction change,
            AdmissionHook admission,
            BeforeUpdate before,
            String subresource,
            List<Reservation> reservations) {
        ObjectNode object = change.apply(old.deepCopy());
        environment.defaulting().apply(object);
        preparation.matchNamespace(context, object);
        if (change.replaces()) {
            String key = storage.key(Meta.namespace(old), Meta.name(old));
            Preconditions.checkUid(info, name, object, old, key);
        }
        Preconditions.checkUpdate(info, context, object, old);
        preparation.noteWriter(context, object, old, subresource);
        admission.mutate(object, old);
        ManagedTimes.keepIfUnchanged(object, old);
        preparation.matchNamespace(context, object);
        if (subresource.isEmpty()) {
            reservations.add(strategy.reserve(context, object, old));
        }
        before.apply(context, object, old);
        admission.validate(object, old);
        if (context.dryRun()) {
            return new UpdateStep.Keep(asRead(object));
        }
        // A selfLink isn't stored, so only the answer to a dry run shows it.
        Meta.of(object).remove("selfLink");
        return finished(object, old)
                ? new UpdateStep.Remove(object, true)
                : new UpdateStep.Write(object, ttlSeconds);
    }

    /** The answer to a dry run: the object as it would be read back, with derived fields. */
    ObjectNode asRead(ObjectNode object) {
        environment.defaulting().apply(object);
        return storage.asRead(object);
    }

    /**
     * Whether the object is gone after this update, because it is marked for deletion and the last
     * finalizer is removed.
     */
    private boolean finished(ObjectNode object, ObjectNode old) {
        Long grace = Meta.deletionGracePeriod(old);
        return Meta.deleting(old)
                && Meta.finalizers(object).isEmpty()
                && !strategy.hasOwnFinalizers(object)
                && (grace == null || grace == 0);
    }
}
