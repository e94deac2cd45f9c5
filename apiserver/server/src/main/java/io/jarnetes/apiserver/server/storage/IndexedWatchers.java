package io.jarnetes.apiserver.server.storage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one resource, indexed by a field that they select. Every kubelet watches only the
 * pods of its node. If each change of a pod were offered to all kubelets, its cost would grow with
 * the number of nodes. Guarded by the cacher's lock.
 */
final class IndexedWatchers {

    private final Set<CacheWatcher> all = new LinkedHashSet<>();

    /** Watches that can match any object. */
    private final Set<CacheWatcher> general = new LinkedHashSet<>();

    private final Map<String, Set<CacheWatcher>> byKey = new HashMap<>();
    private final Map<String, Set<CacheWatcher>> byField = new HashMap<>();

    /** The field by which {@link #byField} is indexed; always the same for a resource. */
    private Selection.@Nullable Field field;

    void add(CacheWatcher watcher) {
        Selection wanted = watcher.selection();
        all.add(watcher);
        if (wanted.exactKey()) {
            byKey.computeIfAbsent(wanted.keyPrefix(), key -> new LinkedHashSet<>()).add(watcher);
        } else if (wanted.field() != null) {
            field = wanted.field();
            byField.computeIfAbsent(field.value(), value -> new LinkedHashSet<>()).add(watcher);
        } else {
            general.add(watcher);
        }
    }

    void remove(CacheWatcher watcher) {
        if (!all.remove(watcher)) {
            return;
        }
        Selection wanted = watcher.selection();
        if (wanted.exactKey()) {
            remove(byKey, wanted.keyPrefix(), watcher);
        } else if (wanted.field() != null) {
            remove(byField, wanted.field().value(), watcher);
        } else {
            general.remove(watcher);
        }
    }

    private static void remove(
            Map<String, Set<CacheWatcher>> from, String value, CacheWatcher watcher) {
        from.computeIfPresent(
                value,
                (same, watchers) -> {
                    watchers.remove(watcher);
                    return watchers.isEmpty() ? null : watchers;
                });
    }

    /** The watches that a change may concern, by the new state of the object and by the old one. */
    List<CacheWatcher> concernedBy(CacheEvent event) {
        List<CacheWatcher> concerned = new ArrayList<>(general);
        concerned.addAll(byKey.getOrDefault(event.object().key(), Set.of()));
        Selection.Field one = field;
        if (one != null && !byField.isEmpty()) {
            String now = one.of().apply(event.object());
            concerned.addAll(byField.getOrDefault(now, Set.of()));
            StoredObject previous = event.previous();
            String before = previous == null ? now : one.of().apply(previous);
            if (!before.equals(now)) {
                concerned.addAll(byField.getOrDefault(before, Set.of()));
            }
        }
        return concerned;
    }

    void announce(long revision) {
        all.forEach(watcher -> watcher.announce(revision));
    }

    /** Removes all watches, and returns them. */
    List<CacheWatcher> clear() {
        List<CacheWatcher> former = List.copyOf(all);
        all.clear();
        general.clear();
        byKey.clear();
        byField.clear();
        return former;
    }
}
