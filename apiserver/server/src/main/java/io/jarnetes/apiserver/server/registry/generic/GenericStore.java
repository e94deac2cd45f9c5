package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.Deletion;
import io.jarnetes.apiserver.server.registry.Environment;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Reservation;
import io.jarnetes.apiserver.server.registry.SentMetadata;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.UpdateFunction;
import io.jarnetes.apiserver.server.registry.Updated;
import io.jarnetes.apiserver.server.storage.Lister;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.ResourceStorage;
import io.jarnetes.apiserver.server.storage.Selection;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubemodel.syntax.NameRules;
import io.jarnetes.text.GoQuote;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The store of a regular resource: it has every verb for every kind, with the kind's {@link
 * Strategy}.
 */
public final class GenericStore implements Store {

    private static final int MAX_GENERATED_NAMES = 8;

    private final ResourceInfo info;
    private final Strategy strategy;
    private final Environment environment;
    private final ResourceStorage storage;
    private final Preparation preparation;
    private final Updater updater;
    private final Deleter deleter;
    private final long ttlSeconds;

    /**
     * @param ttlSeconds the time after which objects expire; 0 for never
     */
    public GenericStore(
            ResourceInfo info,
            Strategy strategy,
            Environment environment,
            ResourceStorage storage,
            long ttlSeconds) {
        this.info = info;
        this.strategy = strategy;
        this.environment = environment;
        this.storage = storage;
        this.preparation = new Preparation(info, strategy, environment);
        this.updater = new Updater(info, strategy, environment, storage, preparation, ttlSeconds);
        this.deleter = new Deleter(info, strategy, environment, storage);
        this.ttlSeconds = ttlSeconds;
    }

    @Override
    public GroupResource resource() {
        return info.resource();
    }

    public ResourceInfo info() {
        return info;
    }

    public Strategy strategy() {
        return strategy;
    }

    Preparation preparation() {
        return preparation;
    }

    @Override
    public ObjectNode create(
            RequestContext context, String name, ObjectNode object, AdmissionHook admission) {
        environment.defaulting().apply(object);
        preparation.matchNamespace(context, object);
        preparation.checkOpen(object);
        SentMetadata.wipeSystemFields(object);
        preparation.noteWriter(context, object, null, "");
        admission.mutate(object, null);
        preparation.matchNamespace(context, object);
        preparation.systemFields(object);
        String base = Meta.text(object, "generateName");
        boolean generated = Meta.name(object).isEmpty() && !base.isEmpty();
        for (int i = 1; ; i++) {
            if (generated) {
                Meta.of(object).put("name", environment.names().generate(base));
            }
            try {
                // Copied, because another attempt with a new name needs the original.
                return tryCreate(context, generated ? object.deepCopy() : object, admission);
            } catch (ApiException e) {
                if (!generated || !e.is("AlreadyExists")) {
                    throw e;
                }
                if (i == MAX_GENERATED_NAMES) {
                    throw ApiException.generateNameConflict(info.resource(), Meta.name(object), 1);
                }
            }
        }
    }

    private ObjectNode tryCreate(
            RequestContext context, ObjectNode object, AdmissionHook admission) {
        Reservation reservation =
                guard(Meta.name(object), () -> strategy.reserve(context, object, null));
        boolean stored = false;
        try {
            preparation.beforeCreate(context, object);
            admission.validate(object, null);
            ObjectNode result = write(context, object, reservation);
            stored = !context.dryRun();
            return result;
        } finally {
            reservation.settle(stored);
        }
    }

    private ObjectNode write(RequestContext context, ObjectNode object, Reservation reservation) {
        String name = Meta.name(object);
        String key = storage.key(Meta.namespace(object), name);
        return guard(
                name,
                () -> {
                    if (context.dryRun()) {
                        StoredObject existing = storage.get(key);
                        if (existing != null) {
                            throw StorageErrors.exists(info.resource(), name, existing);
                        }
                        return updater.asRead(object);
                    }
                    Preconditions.checkCreate(object);
                    try {
                        return storage.create(key, object, ttlSeconds);
                    } catch (StorageException e) {
                        if (e.isOutcomeUnknown()) {
                            reservation.abandon();
                        }
                        if (e.kind() != StorageException.Kind.EXISTS) {
                            throw e;
                        }
                        throw StorageErrors.exists(info.resource(), name, storage.readable(key));
                    }
                });
    }

    @Override
    public StoredObject get(RequestContext context, String name, String resourceVersion) {
        String key = key(context, name);
        StoredObject found =
                guard(
                        name,
                        () ->
                                switch (resourceVersion) {
                                    case "" -> storage.get(key);
                                    case "0" -> storage.cached(key);
                                    default ->
                                            storage.notOlderThan(
                                                    key, ResourceVersions.parse(resourceVersion));
                                });
        if (found == null) {
            throw ApiException.notFound(info.resource(), name);
        }
        return found;
    }

    @Override
    public Listing list(RequestContext context, ListOptions options) {
        Selection selection = Selectors.selection(info, storage, scope(context), options);
        Lister.Query query = ResourceVersions.query(options);
        return guard("", () -> storage.list(selection, query));
    }

    @Override
    public ObjectWatch watch(RequestContext context, ListOptions options) {
        Selection selection = Selectors.selection(info, storage, scope(context), options);
        long revision = ResourceVersions.watchRevision(options);
        // A client takes the initial events for the whole state, and would act as if an undecodable
        // object were deleted. The server's own informers do without it, so that it stays usable.
        Boolean initial = options.sendInitialEvents();
        boolean complete =
                (initial == null ? revision < 0 : initial)
                        && !context.user().equals(UserInfo.loopback());
        return guard(
                "",
                () -> {
                    if (complete) {
                        storage.lister().checkDecodable(selection);
                    }
                    return storage.watch(
                            selection, revision, options.allowWatchBookmarks(), initial);
                });
    }

    @Override
    public Updated update(
            RequestContext context,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission) {
        return updateWith(
                context, name, change, mayCreate, admission, preparation::beforeUpdate, "");
    }

    Updated updateWith(
            RequestContext context,
            String name,
            UpdateFunction change,
            boolean mayCreate,
            AdmissionHook admission,
            Updater.BeforeUpdate before,
            String subresource) {
        String key = key(context, name);
        return guard(
                name,
                () ->
                        updater.update(
                                context,
                                key,
                                name,
                                change,
                                mayCreate,
                                admission,
                                before,
                                subresource));
    }

    /**
     * An update without admission and strategies, for subresources that skip them upstream, too.
     */
    public ObjectNode rawUpdate(
            RequestContext context, String name, UnaryOperator<ObjectNode> change) {
        String key = key(context, name);
        return guard(name, () -> updater.rawUpdate(context, key, name, change));
    }

    /** Refuses a request that names another UID or resourceVersion than the stored object has. */
    public void checkPreconditions(ObjectNode request, ObjectNode stored) {
        String name = Meta.name(stored);
        String key = storage.key(Meta.namespace(stored), name);
        Preconditions.checkStored(info, name, key, "UID", Meta.uid(request), Meta.uid(stored));
        Preconditions.checkStored(
                info,
                name,
                key,
                "ResourceVersion",
                Meta.resourceVersion(request),
                Meta.resourceVersion(stored));
    }

    /** The current time in the form that objects have. */
    public String now() {
        return environment.now();
    }

    @Override
    public Deletion delete(
            RequestContext context, String name, DeleteOptions options, AdmissionHook admission) {
        String refusal = strategy.deleteRefusal(name);
        if (refusal != null) {
            throw ApiException.forbidden(info.resource(), name, refusal);
        }
        return remove(context, name, options, admission);
    }

    private Deletion remove(
            RequestContext context, String name, DeleteOptions options, AdmissionHook admission) {
        String key = key(context, name);
        return guard(name, () -> deleter.delete(context, key, name, options, admission));
    }

    @Override
    public void deleteUnreadable(RequestContext context, String name) {
        String key = key(context, name);
        if (!guard(name, () -> storage.deleteUnreadable(key, context.dryRun()))) {
            throw Preconditions.invalidObject(
                    info,
                    name,
                    key,
                    "unsafe deletion is not allowed because the object is decodable from storage");
        }
    }

    @Override
    public Listing deleteCollection(
            RequestContext context,
            DeleteOptions options,
            ListOptions which,
            AdmissionHook admission) {
        Listing found = list(context, which);
        return guard(
                "",
                () -> {
                    found.items().forEach(each -> removeListed(context, each, options, admission));
                    // The deletions have succeeded, so a compaction must not break the answer.
                    return found.withoutExpiredItems();
                });
    }

    private void removeListed(
            RequestContext context,
            StoredObject listed,
            DeleteOptions options,
            AdmissionHook admission) {
        ObjectNode metadata = listed.metadata();
        try {
            remove(
                    context.inNamespace(metadata.path("namespace").asString("")),
                    metadata.path("name").asString(""),
                    options,
                    admission);
        } catch (ApiException e) {
            if (!e.is("NotFound")) {
                throw e;
            }
        }
    }

    /** Names also come from the bodies of requests, and one with a slash would be another's key. */
    private String key(RequestContext context, String name) {
        if (info.namespaced() && context.namespace().isEmpty()) {
            throw ApiException.badRequest("Namespace parameter required.");
        }
        if (name.isEmpty()) {
            throw ApiException.badRequest("Name parameter required.");
        }
        List<String> complaints = NameRules.pathSegment(name, false);
        if (!complaints.isEmpty()) {
            throw ApiException.badRequest(
                    "Name parameter invalid: "
                            + GoQuote.of(name)
                            + ": "
                            + String.join(";", complaints));
        }
        return storage.key(scope(context), name);
    }

    private String scope(RequestContext context) {
        return info.namespaced() ? context.namespace() : "";
    }

    private <T extends @Nullable Object> T guard(String name, Supplier<T> call) {
        try {
            return call.get();
        } catch (StorageException e) {
            throw StorageErrors.translate(e, info.resource(), name);
        }
    }
}
