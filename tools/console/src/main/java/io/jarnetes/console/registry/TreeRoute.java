package io.jarnetes.console.registry;

import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.console.store.Term;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tree of keys. Its search reads only keys, so it can't be used to guess a Secret. */
public record TreeRoute(StoreReader store, Mirror mirror, Search search) implements Feature {
    private static final int USUAL_ENTRIES = 200;
    private static final int MAX_ENTRIES = 1000;

    /**
     * @param next the first key of the next page
     * @param deletedMatch whether a search without results would find deleted keys
     */
    record Tree(
            String prefix,
            long revision,
            int count,
            List<Listing.Entry> entries,
            @Nullable String next,
            boolean deletedMatch) {}

    @Override
    public void addTo(Routes routes) {
        Reads.add(routes, "tree", this::tree);
    }

    private Tree tree(Call call) {
        String prefix = KeyText.parse(call.text("prefix"));
        long asked = Reads.revision(call, "rev");
        State state = mirror.awaitKeys(asked);
        long revision = asked == 0 ? state.revision() : asked;
        if (revision < state.compacted()) {
            throw Reads.compacted();
        }
        List<Term> searched = search.terms(call.text("q"));
        Listing listing =
                new Listing(
                        prefix,
                        searched,
                        KeyText.parse(call.text("from")),
                        (int) call.number("limit", USUAL_ENTRIES, 1, MAX_ENTRIES));
        if (!mirror.keys(prefix, revision, listing)) {
            store.keys(prefix, revision, listing::add);
        }
        if (call.flag("deleted")) {
            addDeleted(prefix, revision, listing);
        }
        List<Listing.Entry> entries = listing.entries(store);
        Listing deleted = new Listing(prefix, searched, "", 1);
        if (entries.isEmpty() && !searched.isEmpty()) {
            addDeleted(prefix, revision, deleted);
        }
        return new Tree(
                KeyText.of(prefix),
                revision,
                listing.count(),
                entries,
                listing.next(),
                !deleted.entries(store).isEmpty());
    }

    private void addDeleted(String prefix, long revision, Listing listing) {
        if (store instanceof SalvagedStore salvaged) {
            salvaged.deletions(prefix, revision, listing::add);
        } else {
            mirror.deleted(prefix, revision).forEach(listing::add);
        }
    }
}
