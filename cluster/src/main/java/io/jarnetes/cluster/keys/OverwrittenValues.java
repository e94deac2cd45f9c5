package io.jarnetes.cluster.keys;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.StoredDecoder;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import io.jarnetes.etcd.access.reader.MemberReader.Stored;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.Digests;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Finds the last good value of a key that no longer holds its object, and puts it back. */
public record OverwrittenValues(Observer observer, UnreadableValues values) {

    /**
     * @param good empty if etcd's history has no object since the key was created
     * @param stray whether the key has never held an object, so that nothing depends on it
     * @param copy where the repair keeps the bad value
     */
    public record Damage(Stored bad, Optional<Stored> good, boolean stray, Path copy) {}

    /** Empty if the key is missing, holds its object, or may only lack its encryption key. */
    public Optional<Damage> find(String key) throws IOException {
        AtomicReference<Damage> found = new AtomicReference<>();
        values.call(etcd ->
                etcd.stored(key, 0).flatMap(pair -> damage(etcd, pair)).ifPresent(found::set));
        return Optional.ofNullable(found.get());
    }

    private Optional<Damage> damage(MemberReader etcd, Stored present) {
        if (isGood(present)) {
            return Optional.empty();
        }
        Stored firstBad = present;
        Optional<Stored> good = before(etcd, present);
        while (good.isPresent() && !isGood(good.get())) {
            firstBad = good.get();
            good = before(etcd, firstBad);
        }
        // An encrypted value is damaged only if the key that it names reads an earlier one.
        StoredValues.Encoding encoding = StoredValues.encoding(present.value());
        if (values.plain(present).isEmpty()
                && good.filter(old -> StoredValues.encoding(old.value()).equals(encoding))
                        .isEmpty()) {
            return Optional.empty();
        }
        // Revisions can repeat after a restore, so the content names the file.
        String hash = Digests.sha256Hex(present.name() + HexFormat.of().formatHex(present.value()));
        Path copy = observer.options().dataDir().resolve("saved-value-" + hash.substring(0, 12));
        // An encrypted value may have been an object, even if no known key reads it.
        boolean stray =
                firstBad.revision() == firstBad.created() && values.plain(firstBad).isPresent();
        return Optional.of(new Damage(present, good, stray, copy));
    }

    private static Optional<Stored> before(MemberReader etcd, Stored pair) {
        try {
            return etcd.stored(pair.name(), pair.revision() - 1);
        } catch (ClientException e) {
            if (UpstreamTexts.etcdError(e) != UpstreamTexts.EtcdError.COMPACTED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** A key that belongs to no resource may have any value. */
    private boolean isGood(Stored pair) {
        String root = observer.etcdPrefix() + "/";
        return !pair.name().startsWith(root)
                || KeyResource.of(pair.name().substring(root.length()))
                        .map(type -> holdsObject(pair, type))
                        .orElse(true);
    }

    private boolean holdsObject(Stored pair, KeyResource type) {
        try {
            return values.plain(pair)
                    .map(plain -> StoredValues.inClear().served(pair.name(), plain).object())
                    .filter(object ->
                            pair.name().endsWith("/" + Trees.name(object)) && hasType(object, type))
                    .isPresent();
        } catch (StorageException e) {
            return false;
        }
    }

    private static boolean hasType(JsonNode object, KeyResource type) {
        String kind = Trees.text(object, "kind");
        return type.kind().isEmpty()
                ? !kind.isEmpty() && Trees.text(object, "apiVersion").startsWith(type.group() + "/")
                : kind.equals(type.kind())
                        && StoredDecoder.preferred(GroupVersionKind.of(object)).isPresent();
    }

    /**
     * Implements {@code registry repair}.
     *
     * @param mayRemove whether to delete the key if it has no good value
     */
    public void repair(String key, boolean mayRemove, Consumer<String> out) throws IOException {
        values.awaitEtcd();
        Damage damage = find(key).orElse(null);
        if (damage == null) {
            out.accept("nothing was changed, because etcd has no overwritten object at " + key);
            return;
        }
        if (damage.good().isEmpty() && !mayRemove) {
            throw new UserException(
                    "etcd's history has no good value of %s; --remove moves the present one into a file"
                            .formatted(key));
        }
        PrivateFile.writeDurably(damage.copy(), damage.bad().value());
        values.call(
                etcd -> etcd.replace(damage.bad(), damage.good().map(Stored::value).orElse(null)));
        if (find(key).isPresent()) {
            throw new UserException(
                    key + " was overwritten again; stop the program that does that");
        }
        out.accept(
                damage.good()
                                .map(old -> "put back revision " + old.revision() + " of ")
                                .orElse("removed ")
                        + key
                        + "; the bad value is in "
                        + damage.copy());
    }
}
