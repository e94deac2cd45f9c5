package io.jarnetes.console.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Encoding;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.values.Difference;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.Masks;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.Value;
import io.jarnetes.backup.values.ValueText;
import io.jarnetes.console.http.Call;
import io.jarnetes.console.http.ConsoleException;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Routes;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.console.store.State;
import io.jarnetes.etcd.access.reader.KeyChange;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.etcd.access.reader.ReadException;
import io.jarnetes.etcd.access.reader.StoreReader;
import io.jarnetes.etcd.access.reader.StoreReader.LeaseTime;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A key's value: as text, as raw bytes, and as a difference. */
public record ValueRoutes(StoreReader store, StoredValues values, Mirror mirror, boolean readOnly)
        implements Feature {
    private static final int MAX_TEXT_CHARS = 256 << 10;
    private static final int MAX_RAW_BYTES = 64 << 10;

    record Encryption(String provider, String keyName) {}

    record Lease(String id, @Nullable Long ttl, @Nullable Long granted) {}

    record Shown(
            String key,
            long revision,
            long created,
            long version,
            @Nullable Long deletedAt,
            int bytes,
            String format,
            @Nullable Encryption encryption,
            @Nullable Ref object,
            @Nullable Lease lease,
            @Nullable Marks salvage,
            boolean secret,
            boolean masked,
            String text,
            String language,
            boolean truncated,
            @Nullable String problem) {}

    record Raw(
            String key,
            long revision,
            int bytes,
            String base64,
            boolean masked,
            boolean truncated) {}

    /**
     * @param compacted whether only the console still has both sides
     */
    record Diff(
            String key,
            long from,
            long to,
            List<Difference.Line> lines,
            boolean secret,
            boolean masked,
            boolean truncated,
            @Nullable String problem,
            boolean compacted) {}

    @Override
    public void addTo(Routes routes) {
        Reads.add(routes, "object", this::object);
        Reads.add(routes, "raw", this::raw);
        Reads.add(routes, "diff", this::diff);
    }

    private Shown object(Call call) {
        Lookup.Found found = find(call);
        Pair pair = found.pair();
        Value value = Value.of(pair, values);
        ValueText printer = printer(call, value.secret());
        String text = printer.of(value);
        Encoding encoding = StoredValues.encoding(found.stored());
        return new Shown(
                KeyText.of(pair.key()),
                pair.revision(),
                pair.created(),
                pair.version(),
                found.deletedAt(),
                pair.valueBytes(),
                value.format(),
                encoding.encrypted()
                        ? new Encryption(encoding.provider(), encoding.keyName())
                        : null,
                value.object() == null ? null : Ref.of(value.object()),
                pair.lease() == 0 ? null : lease(pair.lease()),
                Marks.of(store, pair),
                value.secret(),
                printer.masked(),
                text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS)),
                value.object() == null ? "text" : "yaml",
                text.length() > MAX_TEXT_CHARS,
                value.problem());
    }

    private Raw raw(Call call) {
        Lookup.Found found = find(call);
        Pair pair = found.pair();
        boolean masked = printer(call, Value.of(pair, values).secret()).masked();
        int shown = masked ? Masks.harmlessBytes(found.stored()) : pair.valueBytes();
        return new Raw(
                KeyText.of(pair.key()),
                pair.revision(),
                pair.valueBytes(),
                Base64.getEncoder()
                        .encodeToString(
                                Arrays.copyOf(found.stored(), Math.min(shown, MAX_RAW_BYTES))),
                masked,
                shown > MAX_RAW_BYTES);
    }

    private Diff diff(Call call) {
        String key = Reads.key(call);
        long asked = Reads.revision(call, "to");
        State state = mirror.awaitKeys(asked);
        long to = asked == 0 ? state.revision() : asked;
        long from = call.number("from", Math.max(1, to - 1), 1, Long.MAX_VALUE);
        KeyChange kept = from == to - 1 ? kept(key, to) : null;
        Pair older = kept == null ? store.get(key, from) : kept.before();
        Pair newer = kept == null ? store.get(key, to) : kept.after();
        if (older == null && newer == null) {
            throw Reads.missing(key, to);
        }
        Value before = Value.of(older, values);
        Value after = Value.of(newer, values);
        boolean secret = before.secret() || after.secret();
        ValueText printer = printer(call, secret);
        String problem = after.problem() == null ? before.problem() : after.problem();
        Difference difference =
                problem == null
                        ? Difference.between(printer.of(before), printer.after(before, after))
                        : new Difference(List.of(), false);
        return new Diff(
                KeyText.of(key),
                from,
                to,
                difference.lines(),
                secret,
                printer.masked(),
                difference.truncated(),
                problem,
                from < state.compacted());
    }

    /** The change at exactly this revision, if the journal has both of its sides. */
    private @Nullable KeyChange kept(String key, long revision) {
        KeyChange change = mirror.lastChange(key, revision);
        if (change == null || change.after().revision() != revision) {
            return null;
        }
        Pair before = change.before();
        boolean whole =
                before == null
                        ? change.after().version() == 1 && change.after().value() != null
                        : before.value() != null;
        return whole ? change : null;
    }

    private ValueText printer(Call call, boolean secret) {
        boolean reveal = call.flag("reveal");
        if (secret && reveal && readOnly) {
            throw new ConsoleException(
                    Code.READ_ONLY,
                    "a read-only console keeps Secrets masked, because their tokens could change the cluster");
        }
        return new ValueText(secret && !reveal, call.flag("managedFields"));
    }

    private Lookup.Found find(Call call) {
        return new Lookup(store, mirror).find(Reads.key(call), Reads.revision(call, "rev"));
    }

    private Lease lease(long id) {
        String name = HexFormat.of().toHexDigits(id);
        try {
            LeaseTime time = store.lease(id);
            return new Lease(name, time.left(), time.granted() == 0 ? null : time.granted());
        } catch (ReadException e) {
            // Without a leader the value is still worth showing.
            return new Lease(name, null, null);
        }
    }
}
