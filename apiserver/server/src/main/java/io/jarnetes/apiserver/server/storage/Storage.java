package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.apiserver.server.storage.codec.StorageCodec;
import io.jarnetes.apiserver.server.storage.codec.VersionConverter;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.apiserver.server.storage.etcd.Compactor;
import io.jarnetes.apiserver.server.storage.etcd.EtcdFeed;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.EventLeases;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Heap;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The whole store of an API server: one watch of etcd, a {@link ResourceStorage} for each resource,
 * and the compaction of etcd's history.
 */
@Singleton
public final class Storage implements AutoCloseable {

    private static final Duration COMPACTION_LIMIT = Duration.ofSeconds(30);

    /** The storage prefix of the Events of both API groups. */
    private static final String UNCACHED = "events";

    private final EtcdKv kv;
    private final String prefix;
    private final TreeCodec codec;
    private final Defaulting defaults;
    private final MediaType mediaType;
    private final Encryption encryption;
    private final EtcdFeed feed;
    private final EventLeases leases;
    private final ListForms conversions = VersionView.newCache(Heap.ofThisProcess());
    private final @Nullable Compactor compactor;
    private final CacheLoader loader;
    private final Map<String, Storage> elsewhere = new HashMap<>();
    private final EventBudget budget = EventBudget.ofHeap();
    private boolean started;
    private volatile long startRevision;
    private final List<Resource> resources = new CopyOnWriteArrayList<>();
    private final Map<String, Lister> listers = new ConcurrentHashMap<>();
    private final Supervisor supervisor;
    private final Log log;

    /**
     * Settings from the flags of {@code kube-apiserver}.
     *
     * @param prefix {@code --etcd-prefix}, {@code /registry} by default
     * @param mediaType {@code --storage-media-type}
     * @param leaseReuse {@code --lease-reuse-duration-seconds}
     * @param compactionInterval {@code --etcd-compaction-interval}; 0 for no compaction
     * @param elsewhere {@code --etcd-servers-overrides}: another etcd for some resources, each
     *     named as {@code group/resource}
     */
    public record Settings(
            String prefix,
            MediaType mediaType,
            Encryption encryption,
            Duration leaseReuse,
            Duration compactionInterval,
            Map<String, EtcdKv> elsewhere) {

        /** Unencrypted JSON below {@code /registry}, never compacted. */
        public static Settings plain() {
            return new Settings(
                    "/registry",
                    MediaType.JSON,
                    Encryption.none(),
                    EventLeases.REUSE,
                    Duration.ZERO,
                    Map.of());
        }

        private Settings ofOthers() {
            return new Settings(
                    prefix, mediaType, encryption, leaseReuse, compactionInterval, Map.of());
        }
    }

    /**
     * @param defaults for objects that other API servers have stored without them
     * @param supervisor stops the server if the storage fails
     */
    @Inject
    public Storage(
            EtcdKv kv,
            TreeCodec codec,
            Defaulting defaults,
            Settings settings,
            Supervisor supervisor,
            Log log) {
        this.kv = kv;
        this.prefix = keyPrefix(settings.prefix());
        this.codec = codec;
        this.defaults = defaults;
        this.mediaType = settings.mediaType();
        this.encryption = settings.encryption();
        this.loader = new CacheLoader(supervisor, log);
        this.feed = new EtcdFeed(kv, this.prefix, supervisor, loader::again, log);
        encryption.onChange(feed::retryUnreadable);
        this.leases = new EventLeases(kv, settings.leaseReuse(), System::nanoTime);
        this.compactor =
                settings.compactionInterval().isZero()
                        ? null
                        : new Compactor(
                                kv,
                                settings.compactionInterval(),
                                this::compacted,
                                supervisor,
                                log);
        this.supervisor = supervisor;
        this.log = log;
        settings.elsewhere()
                .forEach((resource, other) ->
                        elsewhere.put(
                                resource,
                                new Storage(
                                        other,
                                        codec,
                                        defaults,
                                        settings.ofOthers(),
                                        supervisor,
                                        log)));
    }

    /** Begins to follow etcd; throws {@link StorageException} if it doesn't respond. */
    public void start() {
        elsewhere.values().forEach(Storage::start);
        if (started) {
            return;
        }
        feed.start();
        startRevision = feed.revision();
        started = true;
        if (compactor != null) {
            compactor.start();
        }
    }

    /** The revision that a resource's etcd had at {@link #start}; 0 until then. */
    public long startRevision(String group, String resource) {
        return elsewhere.getOrDefault(group + "/" + resource, this).startRevision;
    }

    /** Loads the caches of all resources in the background, and keeps them loaded from now on. */
    public void loadCaches() {
        elsewhere.values().forEach(Storage::loadCaches);
        loader.begin();
    }

    /**
     * Drops all history in etcd and in the caches. Every resourceVersion so far expires, and open
     * watches end with that error.
     */
    public void compact() {
        elsewhere.values().forEach(Storage::compact);
        long revision = Compactor.announce(kv);
        feed.awaitRevision(revision, COMPACTION_LIMIT);
        kv.compact(revision);
        compacted(revision);
        feed.restartSinks();
    }

    private void compacted(long revision) {
        resources.forEach(each -> each.lister().forgetBefore(revision));
    }

    /**
     * @param group and {@code resource} choose the encryption
     * @param storagePrefix such as {@code pods} or {@code services/specs}
     * @param hub the version of the trees
     * @param stored the version in etcd
     */
    public ResourceStorage resource(
            String group,
            String resource,
            String storagePrefix,
            GroupVersionKind hub,
            GroupVersionKind stored,
            VersionConverter converter) {
        Storage owner = elsewhere.getOrDefault(group + "/" + resource, this);
        ResourceStorage made = owner.make(group, resource, storagePrefix, hub, stored, converter);
        owner.loader.add(made.lister() instanceof EtcdLister counted ? counted : made.cacher());
        return made;
    }

    /** The storage of a resource that may never be used. Its cache is loaded at the first use. */
    public ResourceStorage seldom(
            String group,
            String resource,
            String storagePrefix,
            GroupVersionKind hub,
            GroupVersionKind stored,
            VersionConverter converter) {
        Storage owner = elsewhere.getOrDefault(group + "/" + resource, this);
        ResourceStorage made = owner.make(group, resource, storagePrefix, hub, stored, converter);
        made.onFirstUse(() -> {
            owner.loader.add(made.cacher());
            owner.loader.again();
        });
        return made;
    }

    private ResourceStorage make(
            String group,
            String resource,
            String storagePrefix,
            GroupVersionKind hub,
            GroupVersionKind stored,
            VersionConverter converter) {
        String keys = prefix + storagePrefix + "/";
        ResourceStorage made =
                new ResourceStorage(
                        kv,
                        keys,
                        new StorageCodec(codec, defaults, hub, stored, converter, mediaType),
                        encryption.transformer(group, resource),
                        leases,
                        conversions,
                        decoder ->
                                storagePrefix.equals(UNCACHED)
                                        ? new EtcdLister(kv, feed, keys, decoder)
                                        : new CachedLister(
                                                kv,
                                                new Cacher(
                                                        kv,
                                                        feed,
                                                        keys,
                                                        decoder,
                                                        budget,
                                                        supervisor,
                                                        log)));
        resources.add(new Resource(group, resource, made.lister()));
        listers.put(group + "/" + resource, made.lister());
        return made;
    }

    /**
     * Releases what {@link #resource} has created, and ends its watches. The data in etcd stays,
     * and requests that have begun can still read and write it.
     */
    public void release(ResourceStorage storage) {
        elsewhere.values().forEach(other -> other.release(storage));
        if (resources.removeIf(each -> each.lister() == storage.lister())) {
            listers.values().remove(storage.lister());
            storage.cacher().retire();
            loader.prune();
            feed.detach(storage.prefix(), storage.cacher());
        }
    }

    /** A resource for which {@link Storage#resource} was called. */
    public record Resource(String group, String name, Lister lister) {}

    /** The lister of a resource; null if it isn't stored, or has been released. */
    public @Nullable Lister lister(String group, String resource) {
        String name = group + "/" + resource;
        return elsewhere.getOrDefault(name, this).listers.get(name);
    }

    /** All resources so far. */
    public List<Resource> resources() {
        List<Resource> all = new ArrayList<>(resources);
        elsewhere.values().forEach(other -> all.addAll(other.resources()));
        return all;
    }

    /**
     * Catches up with etcd, and returns the revision of each resource's last change, by {@code
     * group/resource}. Every watch that allows bookmarks gets to that revision, even if it doesn't
     * select the change. So its client can tell when no event is on its way any more.
     *
     * @throws StorageException if etcd doesn't answer in time
     */
    public Map<String, Long> announceChanges() {
        feed.awaitRevision(kv.revision(), Cacher.PATIENCE);
        Map<String, Long> changes = new HashMap<>();
        for (Resource each : resources) {
            long last = each.lister().announceChanges();
            changes.merge(each.group() + "/" + each.name(), last, Math::max);
        }
        elsewhere.values().forEach(other -> changes.putAll(other.announceChanges()));
        return changes;
    }

    /** For keys that aren't API objects, and for health checks. */
    public EtcdKv kv() {
        return kv;
    }

    /** The value of {@code --etcd-prefix} with one slash at each end. */
    public static String keyPrefix(String flag) {
        return "/" + flag.replaceAll("^/+|/+$", "") + "/";
    }

    /** {@code /registry/}. */
    public String prefix() {
        return prefix;
    }

    @Override
    public void close() {
        elsewhere.values().forEach(Storage::close);
        if (compactor != null) {
            compactor.close();
        }
        loader.close();
        encryption.close();
        feed.close();
    }
}
