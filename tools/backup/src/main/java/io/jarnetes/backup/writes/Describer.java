package io.jarnetes.backup.writes;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.ObjectChanges;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.Value;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Describes etcd's changes as {@link Write}s. Any thread may call it. */
public final class Describer {
    private static final int MAX_AREAS = 8;

    /** What API servers write for themselves, without managedFields. */
    private static final Pattern SERVERS_OWN =
            Pattern.compile("compact_rev_key$|/[^/]+/(masterleases|peerserverleases|ranges)/");

    private static final Pattern RENEWED =
            Pattern.compile("compact_rev_key$|/[^/]+/(masterleases|peerserverleases)/");

    private final StoreReader store;
    private final StoredValues values;
    private final Owners owners;

    public Describer(StoreReader store, StoredValues values) {
        this.store = store;
        this.values = values;
        this.owners = new Owners(store, values);
    }

    /**
     * @param time when it was seen; null for a write from the history
     */
    public Write describe(KeyChange change, @Nullable Long time) {
        Pair pair = change.after();
        // Across lost writes, a difference would be blamed on the wrong author.
        Marks marks = Marks.of(store, change.before());
        boolean gap = !pair.deleted() && marks != null && marks.mayBeOutdated();
        ObjectNode before = gap ? null : Value.of(change.before(), values).object();
        ObjectNode after = Value.of(pair, values).object();
        ObjectNode object = pair.deleted() ? before : after;
        List<String> changed =
                before == null || after == null
                        ? List.of()
                        : ObjectChanges.areas(before, after)
                                .limit(MAX_AREAS)
                                .map(Ref::cut)
                                .toList();
        return new Write(
                pair.revision(),
                KeyText.of(pair.key()),
                ObjectChanges.event(pair.version()),
                time,
                after == null ? null : stamp(after),
                object == null ? null : Ref.of(object),
                object == null ? null : Owners.owner(object),
                object == null ? null : owners.root(object),
                author(change, before, after, changed),
                Requests.Command.UNKNOWN,
                changed,
                after == null ? null : note(after, changed),
                RENEWED.matcher(pair.key()).lookingAt()
                        || (before != null
                                && after != null
                                && ObjectChanges.isHeartbeat(before, after, changed)),
                Marks.of(store, pair));
    }

    /**
     * Who made a write, as far as the stored values tell.
     *
     * @param before the object before it; null if there is none, or it is unknown
     * @param changed as in {@link ObjectChanges#areas}
     */
    public static Author author(
            KeyChange change,
            @Nullable ObjectNode before,
            @Nullable ObjectNode after,
            List<String> changed) {
        Pair pair = change.after();
        if (SERVERS_OWN.matcher(pair.key()).lookingAt()) {
            return Author.inferred(Author.APISERVER, "kube-apiserver");
        }
        if (pair.deleted() && before != null) {
            return Authors.ofDeletion(before, Objects.requireNonNull(change.before()).lease() != 0);
        }
        if (after != null && (before != null || pair.version() == 1)) {
            return Authors.ofPut(before, after, changed);
        }
        return after != null || pair.key().startsWith("/registry/") ? Author.UNKNOWN : Author.PLAIN;
    }

    private static @Nullable Long stamp(ObjectNode object) {
        String latest =
                object.at("/metadata/managedFields")
                        .valueStream()
                        .map(entry -> Ref.text(entry, "/time"))
                        .max(Comparator.naturalOrder())
                        .orElse("");
        try {
            return latest.isEmpty() ? null : Instant.parse(latest).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            // Anybody can write anything into etcd.
            return null;
        }
    }

    private static @Nullable String note(ObjectNode object, List<String> changed) {
        return switch (Ref.text(object, "/kind")) {
            case "Event" -> Ref.text(object, "/reason");
            case "Pod" -> {
                if (changed.contains("spec.nodeName")) {
                    yield Ref.text(object, "/spec/nodeName");
                }
                yield changed.contains("status.phase") ? Ref.text(object, "/status/phase") : null;
            }
            default -> null;
        };
    }
}
