package io.jarnetes.console.registry;

import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.console.store.KeyTaker;
import io.jarnetes.console.store.Term;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Folds keys, given in any order, into one page of one level of the tree. */
final class Listing implements KeyTaker {
    private final String prefix;
    private final List<Term> searched;
    private final String from;
    private final int limit;

    /** The first children; one more than the limit tells that there is another page. */
    private final TreeMap<String, Child> children = new TreeMap<>();

    private int count;

    /**
     * A key or a folder.
     *
     * @param count the keys in it that aren't deleted
     * @param revision of the newest write in it
     */
    record Entry(
            String name,
            String key,
            boolean folder,
            int count,
            long revision,
            boolean deleted,
            boolean leased,
            @Nullable Marks salvage) {}

    private static final class Child {
        /** Null for a folder. */
        @Nullable Pair pair;

        int count;
        long revision;
    }

    /**
     * @param searched all must match a key; with any, there are no folders
     * @param from the page begins with this key, or with the folder that it is in
     */
    Listing(String prefix, List<Term> searched, String from, int limit) {
        this.prefix = prefix;
        this.searched = searched;
        this.from = Objects.requireNonNullElse(folder(from), from);
        this.limit = limit;
    }

    @Override
    public void add(Pair pair) {
        if (matches(pair.key())) {
            String folder = folder(pair.key());
            addToChild(
                    folder == null ? pair.key() : folder,
                    folder == null ? pair : null,
                    pair.deleted() ? 0 : 1,
                    pair.revision());
        }
    }

    @Override
    public boolean addAll(String start, int keys, long revision) {
        String folder = folder(start);
        if (folder != null) {
            addToChild(folder, null, keys, revision);
        }
        return folder != null;
    }

    private @Nullable String folder(String key) {
        // A leading slash belongs to the first name.
        int slash = searched.isEmpty() ? key.indexOf('/', Math.max(1, prefix.length())) : -1;
        return slash < 0 ? null : key.substring(0, slash + 1);
    }

    private void addToChild(String key, @Nullable Pair pair, int live, long revision) {
        count += live;
        if (key.compareTo(from) < 0
                || (children.size() > limit && key.compareTo(children.lastKey()) > 0)) {
            return;
        }
        Child child = children.computeIfAbsent(key, _ -> new Child());
        child.pair = pair;
        child.count += live;
        child.revision = Math.max(child.revision, revision);
        if (children.size() > limit + 1) {
            children.pollLastEntry();
        }
    }

    private boolean matches(String key) {
        if (searched.isEmpty()) {
            return true;
        }
        String text = KeyText.of(key).toLowerCase(Locale.ROOT);
        return searched.stream().allMatch(term -> term.matches().test(text));
    }

    int count() {
        return count;
    }

    /** The first key of the next page; null if this is the last. */
    @Nullable String next() {
        return children.size() > limit ? KeyText.of(children.lastKey()) : null;
    }

    List<Entry> entries(StoreReader store) {
        return children.entrySet().stream()
                .limit(limit)
                .map(each -> entry(each.getKey(), each.getValue(), store))
                .toList();
    }

    private Entry entry(String key, Child child, StoreReader store) {
        String name = key.equals(prefix) ? key : key.substring(prefix.length());
        return new Entry(
                KeyText.of(name),
                KeyText.of(key),
                child.pair == null,
                child.count,
                child.revision,
                child.count == 0,
                child.pair != null && child.pair.lease() != 0,
                Marks.of(store, child.pair));
    }
}
