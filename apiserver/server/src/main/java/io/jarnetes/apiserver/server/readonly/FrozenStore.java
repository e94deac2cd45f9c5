package io.jarnetes.apiserver.server.readonly;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.readonly.FrozenKeys.Entry;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.registry.generic.ResourceVersions;
import io.jarnetes.apiserver.server.registry.generic.Selectors;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.selectors.FieldSelector;
import io.jarnetes.apiserver.server.storage.ContinueToken;
import io.jarnetes.apiserver.server.storage.LazyItems;
import io.jarnetes.apiserver.server.storage.Lister;
import io.jarnetes.apiserver.server.storage.Listing;
import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the objects of one resource. As in an API server, one that can't be decoded fails each list
 * and watch that it might belong to. Only salvaged keys are listed without it.
 *
 * @param prefix of its keys, with a slash at its end
 * @param found receives the problems of each read, and whether the client has now seen all pages
 */
record FrozenStore(
        GroupResource resource,
        FrozenKeys keys,
        String prefix,
        Decoder decoder,
        FieldLabels fields,
        BiConsumer<Problems, Boolean> found)
        implements Store {

    /** A page ends here, whatever its limit. A longer list without a limit is read twice. */
    static final long PAGE_BYTES = 4 << 20;

    /**
     * @param complete false if it has lost unknown fields
     */
    record Shown(StoredObject object, boolean complete) {}

    @FunctionalInterface
    interface Decoder {
        /**
         * @throws StorageException CORRUPT, with a cause that doesn't quote the value
         */
        Shown decode(Entry entry);
    }

    @Override
    public StoredObject get(RequestContext context, String name, String resourceVersion) {
        Entry entry = keys.get(scope(context) + name);
        if (entry == null) {
            throw ApiException.notFound(resource, name);
        }
        Problems problems = new Problems();
        List<StoredObject> read = new ArrayList<>();
        offer(entry, problems, read::add);
        found.accept(problems, true);
        if (read.isEmpty()) {
            throw ApiException.unclassified(problems.takeNew().getFirst());
        }
        problems.marked(resource.toString(), entry.key(), keys.marks(entry));
        problems.takeNew().forEach(context.warnings());
        return read.getFirst();
    }

    @Override
    public Listing list(RequestContext context, ListOptions options) {
        Lister.Query query = ResourceVersions.query(options);
        String start = "";
        long wanted = query.match() == Lister.Match.EXACT ? query.resourceVersion() : 0;
        if (!query.continueToken().isEmpty()) {
            ContinueToken token = token(query.continueToken());
            start = token.start();
            wanted = token.revision();
        }
        if (wanted > 0 && wanted != keys.revision()) {
            throw ApiException.expired(
                    "this API shows only revision %d; open another one with --rev"
                            .formatted(keys.revision()));
        }
        Page page = new Page(scope(context), Selectors.filter(fields, options), query.limit());
        String name = onlyName(options);
        keys.entries(
                page.scope,
                page.scope + start,
                entry -> (name != null && !entry.key().endsWith("/" + name)) || page.take(entry));
        Optional<String> missing = page.problems.firstLeftOut().filter(_ -> !keys.salvaged());
        found.accept(page.problems, page.next.isEmpty() || missing.isPresent());
        if (missing.isPresent()) {
            throw ApiException.internalError(
                    missing.get() + "; to list the other objects, open a backup with --salvage");
        }
        page.problems.takeNew().forEach(context.warnings());
        if (keys.salvaged()) {
            context.warnings().accept("this data is salvaged, so objects may be missing");
            page.marked.takeNew().forEach(context.warnings());
        }
        return page.listing();
    }

    /** The name that the selector demands. No other key can then matter to the list. */
    private static @Nullable String onlyName(ListOptions options) {
        try {
            return FieldSelector.parse(options.fieldSelector()).exactly("metadata.name");
        } catch (SelectorException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static ContinueToken token(String text) {
        try {
            return ContinueToken.decode(text);
        } catch (StorageException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public ObjectWatch watch(RequestContext context, ListOptions options) {
        long from = ResourceVersions.watchRevision(options);
        Boolean asked = options.sendInitialEvents();
        ListOptions all =
                new ListOptions(
                        options.labelSelector(),
                        options.fieldSelector(),
                        "",
                        "",
                        0,
                        "",
                        false,
                        null,
                        null);
        return new QuietWatch(
                (asked == null ? from <= 0 : asked) ? list(context, all).items() : List.of(),
                keys.revision(),
                options.allowWatchBookmarks(),
                Boolean.TRUE.equals(asked));
    }

    /** Passes on every object that can be decoded, until {@code taker} returns false. */
    void each(Problems problems, Predicate<StoredObject> taker) {
        keys.entries(
                prefix,
                "",
                entry -> {
                    boolean[] more = {true};
                    offer(
                            entry,
                            problems,
                            object -> {
                                more[0] = taker.test(object);
                                return true;
                            });
                    return more[0];
                });
    }

    /**
     * @param taker returns whether the object is shown
     */
    private void offer(Entry entry, Problems problems, Predicate<StoredObject> taker) {
        try {
            Shown shown = decoder.decode(entry);
            if (taker.test(shown.object()) && !shown.complete()) {
                problems.incomplete(resource.toString(), entry.key());
            }
        } catch (StorageException e) {
            problems.leftOut(resource.toString(), entry.key(), String.valueOf(e.getMessage()));
        }
    }

    private String scope(RequestContext context) {
        return context.namespace().isEmpty() ? prefix : prefix + context.namespace() + "/";
    }

    private final class Page {
        private final String scope;
        private final Predicate<StoredObject> filter;
        private final long limit;
        private final Problems problems = new Problems();
        private final Problems marked = new Problems();
        private final List<String> selected = new ArrayList<>();
        private final List<StoredObject> kept = new ArrayList<>();
        private long bytes;
        private String next = "";

        Page(String scope, Predicate<StoredObject> filter, long limit) {
            this.scope = scope;
            this.filter = filter;
            this.limit = limit;
        }

        boolean take(Entry entry) {
            if (limit > 0 && (selected.size() == limit || bytes > PAGE_BYTES)) {
                String start = selected.getLast().substring(scope.length()) + '\0';
                next = new ContinueToken(keys.revision(), start).encode();
                return false;
            }
            offer(entry, problems, object -> filter.test(object) && add(entry, object));
            return true;
        }

        private boolean add(Entry entry, StoredObject object) {
            marked.marked(resource.toString(), entry.key(), keys.marks(entry));
            if (bytes <= PAGE_BYTES) {
                kept.add(object);
                bytes += object.json().length;
            }
            return selected.add(object.key());
        }

        Listing listing() {
            List<StoredObject> items =
                    kept.size() == selected.size()
                            ? kept
                            : new LazyItems(selected, FrozenStore.this::again);
            return new Listing(items, Long.toString(keys.revision()), next, null);
        }
    }

    private StoredObject again(String key) {
        return decoder.decode(Objects.requireNonNull(keys.get(key))).object();
    }
}
