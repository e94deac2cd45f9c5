package io.jarnetes.console.registry;

import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Commands;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.console.store.Term;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The tree of keys. Its search reads only keys, so it can't be used to guess a Secret. */
public record TreeRoute(StoreReader store, Mirror mirror, Commands commands, Search search)
        implements Feature {
    private static final int USUAL_ENTRIES = 200;
    private static final int MAX_ENTRIES = 1000;
    private static final int MAX_WORDS = 16;

    record Tree(
            String prefix,
            long revision,
            int count,
            List<Listing.Entry> entries,
            @Nullable String next,
            List<String> commands) {}

    @Override
    public void addTo(Routes routes) {
        Reads.add(routes, "tree", this::tree);
    }

    private Tree tree(Call call) {
        String prefix = KeyText.parse(call.text("prefix"));
        List<String> words = words(call.text("q"));
        long asked = Reads.revision(call, "rev");
        State state = mirror.awaitKeys(asked);
        long revision = asked == 0 ? state.revision() : asked;
        if (revision < state.compacted()) {
            throw Reads.compacted();
        }
        List<Term> searched = words.isEmpty() ? List.of() : search.terms(words);
        Listing listing =
                new Listing(
                        prefix,
                        searched,
                        KeyText.parse(call.text("after")),
                        (int) call.number("limit", USUAL_ENTRIES, 1, MAX_ENTRIES));
        if (!mirror.keys(prefix, revision, listing)) {
            store.keys(prefix, revision, listing::add);
        }
        if (call.flag("deleted") && store instanceof SalvagedStore salvaged) {
            salvaged.deletions(prefix, revision, listing::add);
        } else if (call.flag("deleted")) {
            mirror.deleted(prefix, revision).forEach(listing::add);
        }
        List<Listing.Entry> entries = listing.entries(store);
        return new Tree(
                KeyText.of(prefix),
                revision,
                listing.count(),
                entries,
                listing.hasMore() ? entries.getLast().key() : null,
                commands.keys(prefix, asked, searched));
    }

    private static List<String> words(String search) {
        List<String> words =
                search.isBlank()
                        ? List.of()
                        : List.of(search.strip().toLowerCase(Locale.ROOT).split("\\s+"));
        if (words.size() > MAX_WORDS) {
            throw new ConsoleException(
                    Code.BAD_REQUEST, "search for at most " + MAX_WORDS + " words");
        }
        return words;
    }
}
