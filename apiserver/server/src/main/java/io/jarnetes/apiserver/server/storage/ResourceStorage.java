package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.storage.codec.StorageCodec;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.storage.encryption.Transformer;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.EventLeases;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of one resource in etcd, and in its cache if it has one.
 *
 * <p>Writes compare the key's revision; {@link #update} starts from the cached object, which saves
 * a round trip, and reads it again if the cached one turns out to be old.
 */
public final class ResourceStorage {

    private static final int MAX_TRIES = 1_000;

    private final EtcdKv kv;
    private final String prefix;
    private final StorageCodec codec;
    private final Transformer transformer;
    private final EventLeases leases;
    private final ListForms conversions;
    private final @Nullable Cacher cacher;
    private final Lister lister;
    private final AtomicReference<@Nullable Runnable> firstUse;
    private final @Nullable VersionView view;

    ResourceStorage(
            EtcdKv kv,
            String prefix,
            StorageCodec codec,
            Transformer transformer,
            EventLeases leases,
            ListForms conversions,
            Function<ObjectDecoder, Lister> listers) {
        this.kv = kv;
        this.prefix = prefix;
        this.codec = codec;
        this.transformer = transformer;
        this.leases = leases;
        this.conversions = conversions;
        this.lister = listers.apply(this::decode);
        this.cacher = lister instanceof CachedLister cached ? cached.cacher() : null;
        this.firstUse = new AtomicReference<>();
        this.view = null;
    }

    private ResourceStorage(ResourceStorage other, VersionView view) {
        this.kv = other.kv;
        this.prefix = other.prefix;
        this.codec = other.codec;
        this.transformer = other.transformer;
        this.leases = other.leases;
        this.conversions = other.conversions;
        this.cacher = other.cacher;
        this.lister = other.lister;
        this.firstUse = other.firstUse;
        this.view = view;
    }

    /**
     * The same objects in one of the versions of their kind.
     *
     * @param shown the version that callers read and write
     * @param stored the version that is written
     */
    public ResourceStorage in(
            GroupVersionKind shown, GroupVersionKind stored, VersionConverter converter) {
        return new ResourceStorage(
                this, new VersionView(shown, stored, converter, codec::json, conversions));
    }

    /** Whether objects may have to be converted before callers see them. */
    public boolean converts() {
        return view != null;
    }

    private @Nullable StoredObject show(@Nullable StoredObject object) {
        return object == null || view == null ? object : view.show(object);
    }

    /** A field for selectors, in the version that callers see. See {@link StoredObject#field}. */
    public String field(
            StoredObject object, String name, BiFunction<StoredObject, String, String> extract) {
        return view == null ? extract.apply(object, name) : view.field(object, name, extract);
    }

    /** Sets a task that runs once, when an object is first read or written. */
    void onFirstUse(Runnable task) {
        firstUse.set(task);
    }

    private void used() {
        Runnable task = firstUse.get();
        if (task != null && firstUse.compareAndSet(task, null)) {
            task.run();
        }
    }

    Cacher cacher() {
        return Objects.requireNonNull(cacher, "the resource has no cache");
    }

    /** The prefix of all keys of the resource, which ends with a slash. */
    public String prefix() {
        return prefix;
    }

    /**
     * @param namespace empty for cluster-scoped resources
     */
    public String key(String namespace, String name) {
        return namespace.isEmpty() ? prefix + name : prefix + namespace + "/" + name;
    }

    /** The prefix of all keys in a namespace; of all keys for an empty one. */
    public String prefix(String namespace) {
        return namespace.isEmpty() ? prefix : prefix + namespace + "/";
    }

    public Lister lister() {
        return lister;
    }

    /** See {@link Lister#list}. */
    public Listing list(Selection selection, Lister.Query query) {
        return view == null
                ? lister.list(selection, query)
                : view.show(lister.list(selection.withOneFilter(), query));
    }

    /** See {@link Lister#watch}. */
    public ObjectWatch watch(
            Selection selection,
            long revision,
            boolean bookmarks,
            @Nullable Boolean initialEvents) {
        ObjectWatch stream = lister.watch(selection, revision, bookmarks, initialEvents);
        return view == null ? stream : view.show(stream, selection.converted());
    }

    /** The object as etcd has it now; null if there is none. */
    public @Nullable StoredObject get(String key) {
        used();
        EtcdKv.Kv found = kv.get(key).kv();
        return found == null ? null : show(cacher == null ? decode(found) : cacher.decode(found));
    }

    /** The same, but also null for a value that isn't an object. */
    public @Nullable StoredObject readable(String key) {
        try {
            return get(key);
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.CORRUPT) {
                return null;
            }
            throw e;
        }
    }

    /** From the cache if it is loaded, otherwise from etcd; may be old. */
    public @Nullable StoredObject cached(String key) {
        return cacher != null && cacher.ready() && !cacher.broken(key)
                ? show(cacher.peek(key))
                : get(key);
    }

    /** At this revision or a later one. The cache is loaded if necessary. */
    public @Nullable StoredObject notOlderThan(String key, long revision) {
        List<StoredObject> found =
                lister.newest(new Selection(key, true, null), key, revision, 0).items();
        return found.isEmpty() ? null : show(found.getFirst());
    }

    /**
     * Writes a new key.
     *
     * @param ttlSeconds 0 if it doesn't expire
     * @throws StorageException EXISTS
     */
    public ObjectNode create(String key, ObjectNode object, long ttlSeconds) {
        used();
        byte[] value = transformer.toStorage(codec.encode(stored(object, null)), key);
        EtcdKv.Outcome outcome = kv.putIf(key, value, 0, leases.lease(ttlSeconds));
        if (!outcome.succeeded()) {
            throw new StorageException(StorageException.Kind.EXISTS, key + " exists");
        }
        return written(key, value, object, outcome.revision());
    }

    /**
     * The result of a write. If callers see another version than the stored one, it is what a read
     * would return.
     */
    private ObjectNode written(String key, byte[] value, ObjectNode object, long revision) {
        return view == null || view.isStored()
                ? withRevision(asRead(object), revision)
                : view.show(decode(key, value, revision)).tree();
    }

    /**
     * What a read would return if the object were written: custom resources are pruned and
     * defaulted on the way. The given object may be changed.
     */
    public ObjectNode asRead(ObjectNode object) {
        return view == null ? object : view.fromStored(codec.roundTrip(view.store(object)));
    }

    private ObjectNode stored(ObjectNode object, @Nullable StoredObject before) {
        ObjectNode stored = view == null ? object : view.store(object);
        DepthLimit.check(stored, before);
        return stored;
    }

    /**
     * Applies {@code step} to the current state, again and again until nobody else writes in
     * between.
     *
     * @throws StorageException CONFLICT after very many attempts
     */
    public UpdateResult update(String key, UpdateStep step) {
        used();
        StoredObject cached = cacher == null ? null : cacher.peek(key);
        boolean fresh = cached == null;
        Current current = fresh ? read(kv.get(key).kv()) : new Current(cached, null);
        for (int i = 0; i < MAX_TRIES; i++) {
            UpdateStep.Decision decision;
            try {
                decision = step.decide(show(current.object()));
            } catch (RuntimeException e) {
                if (fresh) {
                    throw e;
                }
                // The step has failed on an old object. It may succeed on the current one.
                Current present = read(kv.get(key).kv());
                if (present.revision() == current.revision()) {
                    throw e;
                }
                current = present;
                fresh = true;
                continue;
            }
            Attempt attempt = attempt(key, current, fresh, decision);
            if (attempt.result() != null) {
                return attempt.result();
            }
            current = attempt.next();
            fresh = true;
        }
        throw new StorageException(
                StorageException.Kind.CONFLICT,
                key + " was changed by others during " + MAX_TRIES + " attempts to update it");
    }

    /**
     * Deletes a key only while its value can't be read, so that a repair meanwhile is never lost.
     *
     * @return false if the value can be read
     * @throws StorageException NOT_FOUND
     */
    public boolean deleteUnreadable(String key, boolean dryRun) {
        EtcdKv.Kv found = kv.get(key).kv();
        while (found != null) {
            try {
                var _ = decode(found);
                return false;
            } catch (UnreadableValueException expected) {
                if (dryRun) {
                    return true;
                }
            }
            EtcdKv.Outcome outcome = kv.deleteIf(key, found.modRevision());
            if (outcome.succeeded()) {
                return true;
            }
            found = outcome.current();
        }
        throw new StorageException(StorageException.Kind.NOT_FOUND, key + " doesn't exist");
    }

    /**
     * @param stored the value in etcd; null if the object came from the cache
     */
    private record Current(@Nullable StoredObject object, byte @Nullable [] stored) {
        long revision() {
            return object == null ? 0 : object.revision();
        }
    }

    private record Attempt(@Nullable UpdateResult result, Current next) {}

    private Attempt attempt(
            String key, Current current, boolean fresh, UpdateStep.Decision decision) {
        return switch (decision) {
            case UpdateStep.Keep keep -> {
                Current present = fresh ? current : read(kv.get(key).kv());
                yield present.revision() == current.revision()
                        ? done(keep.object(), current, false)
                        : new Attempt(null, present);
            }
            case UpdateStep.Write write -> write(key, current, fresh, write);
            case UpdateStep.Remove remove -> {
                EtcdKv.Outcome outcome = kv.deleteIf(key, current.revision());
                yield outcome.succeeded()
                        ? done(
                                withRevision(
                                        remove.last(),
                                        remove.keepsVersion()
                                                ? current.revision()
                                                : outcome.revision()),
                                current,
                                true)
                        : new Attempt(null, read(outcome.current()));
            }
        };
    }

    private Attempt write(String key, Current current, boolean fresh, UpdateStep.Write write) {
        byte[] plain = codec.encode(stored(write.object(), current.object()));
        StoredObject object = current.object();
        if (object != null && unchanged(key, current, plain)) {
            Current present = fresh ? current : read(kv.get(key).kv());
            if (present.revision() != current.revision()) {
                return new Attempt(null, present);
            }
            if (fresh || unchanged(key, present, plain)) {
                return done(
                        view == null
                                ? withRevision(write.object(), object.revision())
                                : view.show(object).tree(),
                        current,
                        false);
            }
        }
        byte[] value = transformer.toStorage(plain, key);
        long lease = leases.lease(write.ttlSeconds());
        EtcdKv.Outcome outcome = kv.putIf(key, value, current.revision(), lease);
        return outcome.succeeded()
                ? done(written(key, value, write.object(), outcome.revision()), current, false)
                : new Attempt(null, read(outcome.current()));
    }

    /**
     * Whether a write can be skipped because it changes nothing. A value that has to be encrypted
     * again is always written. A match with a cached object must be confirmed by reading etcd.
     */
    private boolean unchanged(String key, Current current, byte[] plain) {
        byte[] stored = current.stored();
        if (stored == null) {
            StoredObject object = current.object();
            return object != null && object.mayBeFrom(plain);
        }
        Transformer.Plain before = transformer.fromStorage(stored, key);
        return !before.stale() && Arrays.equals(before.bytes(), plain);
    }

    private static Attempt done(ObjectNode object, Current current, boolean removed) {
        boolean created = current.object() == null;
        return new Attempt(new UpdateResult(object, created, removed), current);
    }

    private Current read(EtcdKv.@Nullable Kv found) {
        return found == null ? new Current(null, null) : new Current(decode(found), found.value());
    }

    private StoredObject decode(EtcdKv.Kv found) {
        return decode(found.key(), found.value(), found.modRevision());
    }

    /**
     * @throws StorageException CORRUPT, with the key, for a value that isn't such an object
     */
    private StoredObject decode(String key, byte[] value, long revision) {
        byte[] plain;
        try {
            plain = transformer.fromStorage(value, key).bytes();
        } catch (StorageException e) {
            throw new UnreadableValueException(key, true, e);
        }
        try {
            byte[] json = codec.decode(plain).json();
            return new StoredObject(key, revision, StoredJson.withRevision(json, revision), plain);
        } catch (RuntimeException e) {
            // People can write anything into etcd, so any part of the decoder may fail.
            throw new UnreadableValueException(key, false, e);
        }
    }

    private static ObjectNode withRevision(ObjectNode object, long revision) {
        if (object.get("metadata") instanceof ObjectNode metadata) {
            metadata.put("resourceVersion", Long.toString(revision));
        }
        return object;
    }
}
