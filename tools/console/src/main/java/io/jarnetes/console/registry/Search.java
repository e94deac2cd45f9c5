package io.jarnetes.console.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.registry.Registry;
import io.jarnetes.backup.values.Prefixes;
import io.jarnetes.backup.values.RegistryNames;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.console.store.Term;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Finds kubectl's names among the words of a search. A search runs at each keystroke, so CRDs are
 * read only when the mirror shows that they have changed.
 */
public final class Search {
    private static final int MAX_WORDS = 16;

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

    List<Term> terms(String search) {
        if (search.isBlank()) {
            return List.of();
        }
        List<String> words = List.of(search.strip().toLowerCase(Locale.ROOT).split("\\s+"));
        if (words.size() > MAX_WORDS) {
            throw new ConsoleException(
                    Code.BAD_REQUEST, "search for at most " + MAX_WORDS + " words");
        }
        return terms(words);
    }

    private synchronized List<Term> terms(List<String> words) {
        State state = mirror.state();
        if (!state.status().equals(State.UNREADABLE) && !readAt.equals(version(state))) {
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
        return plain
                ? words.stream().map(Term::text).toList()
                : withoutFlags(words).map(word -> Term.of(word, names)).toList();
    }

    /**
     * Takes kubectl's {@code -n shop} for the folder {@code /shop/}, and {@code -A} for granted.
     */
    private static Stream<String> withoutFlags(List<String> words) {
        String line =
                String.join(" ", words)
                        .replaceAll("(?<!\\S)(?:-n|--namespace)[ =](\\S+)", "/$1/")
                        .replaceAll("(?<!\\S)(?:-a|--all-namespaces)(?!\\S)", "");
        return Stream.of(line.split(" ")).filter(word -> !word.isEmpty());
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
