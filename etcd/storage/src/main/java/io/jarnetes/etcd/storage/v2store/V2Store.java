package io.jarnetes.etcd.storage.v2store;

import io.jarnetes.etcd.storage.v2store.V2Stats.Operation;
import io.jarnetes.text.GoPath;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tree, its history and its watchers. Every request throws {@link V2Exception} if refused. */
public final class V2Store {
    /** An expiry before this time is treated as a client's mistake and means never. */
    private static final Instant LEAST_EXPIRATION = Instant.parse("2000-01-01T00:00:00Z");

    private final InstantSource clock;
    private final Set<String> readOnly = new HashSet<>(Set.of("/"));
    private final V2Stats stats = new V2Stats();
    private final WatcherHub hub = new WatcherHub();
    private EventHistory history = new EventHistory();
    private Expirations expirations = new Expirations();
    private Node root = new Node("/", true, "", 0, null, null);
    private long index;

    /**
     * Creates a store with only these directories.
     *
     * @param clock gives the present time, to compute remaining times to live
     */
    public V2Store(InstantSource clock, String... directories) {
        this.clock = clock;
        for (String path : directories) {
            root.children.put(path.substring(1), new Node(path, true, "", 0, root, null));
            readOnly.add(path);
        }
    }

    /**
     * A time to live.
     *
     * @param expires the time of expiry; null for never
     * @param refresh whether to keep the value and not to notify watchers
     */
    public record Ttl(@Nullable Instant expires, boolean refresh) {
        public static final Ttl FOREVER = new Ttl(null, false);

        /**
         * @param unixNanos the time of expiry; 0 for never
         */
        public static Ttl until(long unixNanos, boolean refresh) {
            return new Ttl(unixNanos == 0 ? null : Times.ofNanos(unixNanos), refresh);
        }
    }

    public synchronized long index() {
        return index;
    }

    /** Whether any node has a time to live. */
    public synchronized boolean hasExpirations() {
        return !expirations.isEmpty();
    }

    /** Counts of requests as JSON, with upstream's names. */
    public String statsJson() {
        return stats.json(hub.count());
    }

    /** Reads a value, or a directory with its children. */
    public synchronized V2Event get(String path, boolean recursive) {
        return counted(
                Operation.GET,
                EnumSet.noneOf(V2Error.class),
                () -> new V2Event("get", see(find(path), true, recursive), null, index, false));
    }

    /**
     * Creates a new value or directory, and its missing parent directories.
     *
     * @param inOrder whether to create a child of the directory {@code path}, named by the store's
     *     index
     */
    public synchronized V2Event create(
            String path, boolean directory, String value, boolean inOrder, Ttl ttl) {
        return counted(
                Operation.CREATE,
                EnumSet.noneOf(V2Error.class),
                () -> {
                    String whole = inOrder ? path + "/%020d".formatted(index + 1) : path;
                    return tell(put("create", whole, directory, value, false, ttl), false);
                });
    }

    /** Creates or replaces a value, or creates a directory. */
    public synchronized V2Event set(String path, boolean directory, String value, Ttl ttl) {
        return counted(
                Operation.SET,
                EnumSet.noneOf(V2Error.class),
                () -> {
                    Node before = findFor(path, ttl.refresh());
                    String kept = ttl.refresh() && before != null ? before.value : value;
                    return tell(put("set", path, directory, kept, true, ttl), ttl.refresh());
                });
    }

    /** Changes an existing value. */
    public synchronized V2Event update(String path, String value, Ttl ttl) {
        // Upstream counts these refusals as successes.
        EnumSet<V2Error> uncounted =
                EnumSet.of(V2Error.ROOT_IS_READ_ONLY, V2Error.NOT_A_FILE, V2Error.RAFT_INTERNAL);
        return counted(
                Operation.UPDATE,
                uncounted,
                () -> {
                    Node node = changeable(path);
                    if (node.directory && !value.isEmpty()) {
                        throw refused(V2Error.NOT_A_FILE, node.path);
                    }
                    if (node.directory) {
                        // Upstream reports its own refusal as an internal error of Raft.
                        throw V2Error.RAFT_INTERNAL.because(
                                "nodePath " + node.path + " : Not a file ()");
                    }
                    return write("update", node, value, ttl);
                });
    }

    /**
     * Changes a value if it is still the one that the client knows.
     *
     * @param known the value; empty for any
     * @param knownIndex its modifiedIndex; 0 for any
     */
    public synchronized V2Event compareAndSwap(
            String path, String known, long knownIndex, String value, Ttl ttl) {
        return counted(
                Operation.COMPARE_AND_SWAP,
                EnumSet.of(V2Error.ROOT_IS_READ_ONLY),
                () -> {
                    Node node = changeable(path);
                    requireSame(node, known, knownIndex);
                    return write("compareAndSwap", node, value, ttl);
                });
    }

    private V2Event write(String action, Node node, String value, Ttl ttl) {
        NodeView before = see(node, false, false);
        index++;
        node.value = ttl.refresh() ? node.value : value;
        node.modifiedIndex = index;
        expirations.change(node, ttl.expires());
        return tell(
                new V2Event(action, see(node, false, false), before, index, false), ttl.refresh());
    }

    /**
     * Removes a value or a directory.
     *
     * @param directory whether {@code path} may be an empty directory
     * @param recursive whether {@code path} may be any directory
     */
    public synchronized V2Event delete(String path, boolean directory, boolean recursive) {
        return counted(
                Operation.DELETE,
                EnumSet.of(V2Error.ROOT_IS_READ_ONLY),
                () -> {
                    Node node = changeable(path);
                    if (node.directory && !directory && !recursive) {
                        throw refused(V2Error.NOT_A_FILE, node.path);
                    }
                    if (!node.children.isEmpty() && !recursive) {
                        throw refused(V2Error.DIRECTORY_NOT_EMPTY, node.path);
                    }
                    return remove("delete", node);
                });
    }

    /** Removes a value if it is still the one that the client knows. */
    public synchronized V2Event compareAndDelete(String path, String known, long knownIndex) {
        return counted(
                Operation.COMPARE_AND_DELETE,
                EnumSet.of(V2Error.NOT_A_FILE, V2Error.COMPARE_FAILED),
                () -> {
                    Node node = find(path);
                    requireSame(node, known, knownIndex);
                    return remove("compareAndDelete", node);
                });
    }

    /** Removes all nodes that have expired by then. */
    public synchronized void expire(long cutoffUnixNanos) {
        Instant cutoff = Times.ofNanos(cutoffUnixNanos);
        for (Node node = expirations.ended(cutoff);
                node != null;
                node = expirations.ended(cutoff)) {
            stats.countExpired();
            remove("expire", node);
        }
    }

    /**
     * Watches for the next change, or for all changes from then on.
     *
     * @param recursive whether to report changes below {@code path}
     * @param stream whether to continue after the first change
     * @param since the index from which to report changes; 0 for future changes only
     */
    public synchronized V2Watcher watch(
            String path, boolean recursive, boolean stream, long since) {
        String clean = GoPath.clean(path);
        long from = since == 0 ? index + 1 : since;
        V2Event past = history.scan(clean, recursive, from, index);
        V2Watcher watcher = new V2Watcher(hub, clean, recursive, stream, from, index);
        if (past == null) {
            hub.add(watcher);
        } else {
            // Like upstream, a watcher that begins in the past gets only one event.
            watcher.offer(past.at(index));
        }
        return watcher;
    }

    /** Everything but the watchers, as JSON. */
    public synchronized byte[] save() {
        return new SavedStore(root, history, index, stats.json(hub.count())).encode();
    }

    /**
     * Replaces everything but the watchers with a saved store.
     *
     * @throws IllegalArgumentException if it isn't a saved store
     */
    public synchronized void recover(byte[] json) {
        SavedStore saved = SavedStore.decode(json, stats);
        root = saved.root();
        history = saved.history();
        index = saved.index();
        expirations = new Expirations();
        addExpirations(root);
    }

    private void addExpirations(Node node) {
        node.children.values().forEach(this::addExpirations);
        expirations.add(node);
    }

    // The tree

    private V2Event counted(
            Operation operation, EnumSet<V2Error> uncounted, Supplier<V2Event> work) {
        try {
            V2Event event = work.get();
            stats.count(operation, true);
            return event;
        } catch (V2Exception e) {
            stats.count(operation, uncounted.contains(e.error()));
            throw e;
        }
    }

    private V2Exception refused(V2Error error, String cause) {
        return new V2Exception(error, cause, index);
    }

    private NodeView see(Node node, boolean listed, boolean recursive) {
        return node.view(listed, recursive, clock.instant());
    }

    /** Adds the event to the history and tells the watchers. */
    private V2Event tell(V2Event event, boolean refresh) {
        if (refresh) {
            V2Event quiet =
                    new V2Event(event.action(), event.node(), event.previous(), index, true);
            history.add(quiet);
            return quiet;
        }
        history.add(event);
        hub.changed(event);
        return event;
    }

    private V2Event put(
            String action, String path, boolean directory, String value, boolean replace, Ttl ttl) {
        String clean = GoPath.clean(path);
        requireWritable(clean);
        Instant wanted = ttl.expires();
        Instant expires = wanted == null || wanted.isBefore(LEAST_EXPIRATION) ? null : wanted;
        Node parent;
        try {
            parent = directories(clean);
        } catch (V2Exception e) {
            // Upstream also counts this as a failed set.
            stats.count(Operation.SET, false);
            throw e;
        }
        Node before = parent.children.get(Paths.name(clean));
        if (before != null && (!replace || before.directory)) {
            throw refused(replace ? V2Error.NOT_A_FILE : V2Error.KEY_EXISTS, clean);
        }
        NodeView previous = null;
        if (before != null) {
            previous = see(before, false, false);
            expirations.remove(before);
        }
        index++;
        Node node = new Node(clean, directory, directory ? "" : value, index, parent, expires);
        parent.children.put(node.name(), node);
        expirations.add(node);
        return new V2Event(action, see(node, false, false), previous, index, false);
    }

    /** The parent directory of {@code path}, which is created if it doesn't exist. */
    private Node directories(String path) {
        Node node = root;
        List<String> names = names(path);
        for (String name : names.subList(0, names.size() - 1)) {
            Node child = node.children.get(name);
            if (child == null) {
                child = new Node(Paths.child(node.path, name), true, "", index + 1, node, null);
                node.children.put(name, child);
            } else if (!child.directory) {
                throw refused(V2Error.NOT_A_DIRECTORY, child.path);
            }
            node = child;
        }
        return node;
    }

    private static List<String> names(String clean) {
        return clean.equals("/") ? List.of() : List.of(clean.substring(1).split("/", -1));
    }

    private Node find(String path) {
        Node node = root;
        for (String name : names(GoPath.clean(path))) {
            if (!node.directory) {
                throw refused(V2Error.NOT_A_DIRECTORY, node.path);
            }
            Node child = node.children.get(name);
            if (child == null) {
                throw refused(V2Error.KEY_NOT_FOUND, Paths.child(node.path, name));
            }
            node = child;
        }
        return node;
    }

    /** Finds a node; returns null if it doesn't exist and isn't required. */
    private @Nullable Node findFor(String path, boolean required) {
        try {
            return find(path);
        } catch (V2Exception e) {
            if (required || e.error() != V2Error.KEY_NOT_FOUND) {
                throw e;
            }
            return null;
        }
    }

    private void requireWritable(String clean) {
        if (readOnly.contains(clean)) {
            throw refused(V2Error.ROOT_IS_READ_ONLY, "/");
        }
    }

    private Node changeable(String path) {
        requireWritable(GoPath.clean(path));
        return find(path);
    }

    private void requireSame(Node node, String known, long knownIndex) {
        if (node.directory) {
            throw refused(V2Error.NOT_A_FILE, node.path);
        }
        boolean sameValue = known.isEmpty() || known.equals(node.value);
        boolean sameIndex = knownIndex == 0 || knownIndex == node.modifiedIndex;
        if (sameValue && sameIndex) {
            return;
        }
        String values = "[" + known + " != " + node.value + "]";
        String indexes =
                "["
                        + Long.toUnsignedString(knownIndex)
                        + " != "
                        + Long.toUnsignedString(node.modifiedIndex)
                        + "]";
        String cause = sameValue ? indexes : sameIndex ? values : values + " " + indexes;
        throw refused(V2Error.COMPARE_FAILED, cause);
    }

    private V2Event remove(String action, Node node) {
        NodeView before = see(node, false, false);
        index++;
        NodeView gone =
                new NodeView(
                        node.path,
                        null,
                        node.directory,
                        null,
                        0,
                        List.of(),
                        index,
                        node.createdIndex);
        V2Event event = new V2Event(action, gone, before, index, false);
        detach(node, event);
        return tell(event, false);
    }

    /**
     * Removes a node and its children, children first. The watchers of each child are notified too,
     * with the directory's event.
     */
    private void detach(Node node, V2Event event) {
        for (Node child : new ArrayList<>(node.children.values())) {
            detach(child, event);
        }
        if (node.parent != null) {
            node.parent.children.remove(node.name());
        }
        expirations.remove(node);
        hub.notify(event, node.path, true);
    }
}
