package io.jarnetes.console.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.values.Prefixes;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.console.store.Term;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.List;

/**
 * Finds kubectl's names among the words of a search. A search runs at each keystroke, so CRDs are
 * read only when the mirror shows that they have changed.
 */
public final class Search {
    private final StoreReader store;
    private final StoredValues values;
    private final Mirror mirror;
    private RegistryNames names = new RegistryNames("/registry", List::of);
    private List<Object> readAt = List.of();
    private boolean severalClusters;

    public Search(StoreReader store, StoredValues values, Mirror mirror) {
        this.store = store;
        this.values = values;
        this.mirror = mirror;
    }

    synchronized List<Term> terms(List<String> words) {
        State state = mirror.state();
        if (!state.status().equals(Mirror.UNREACHABLE) && !readAt.equals(version(state))) {
            try {
                List<String> prefixes = Prefixes.find(store, 0);
                severalClusters = prefixes.size() > 1;
                names = new Registry(store, values, prefixes.getFirst()).presentNames();
                readAt = version(state);
            } catch (ReadException e) {
                // The tree works while etcd is away, so it goes on with the names that it has.
            }
        }
        // In an etcd without Kubernetes, "service" and "job" are ordinary words. With several
        // clusters, they would find the objects of only one.
        boolean plain = severalClusters || folder(names.root(), state).isEmpty();
        return words.stream().map(word -> plain ? Term.text(word) : Term.of(word, names)).toList();
    }

    /** Changes whenever the names may have. */
    private List<Object> version(State state) {
        if (folder(names.root(), state).isEmpty()) {
            // An API server may start later, with any prefix.
            Listing signs = new Listing("", List.of(Term.text("/namespaces/")), "", 1);
            mirror.keys("", state.revision(), signs);
            return List.of(state.epoch(), signs.count());
        }
        return List.of(state.epoch(), folder(names.prefix("crd", ""), state));
    }

    /**
     * A folder's entry in the tree, which changes with each write in it; empty if it has no keys.
     */
    private List<Listing.Entry> folder(String prefix, State state) {
        Listing listing = new Listing(prefix.replaceFirst("/$", ""), List.of(), "", 1);
        mirror.keys(prefix, state.revision(), listing);
        return listing.entries(store);
    }
}
