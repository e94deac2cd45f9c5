package io.jarnetes.launcher.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Encoding;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.console.values.Value;
import io.jarnetes.etcd.ctl.etcdctl.KeyReader;
import io.jarnetes.etcd.ctl.etcdctl.KeyReader.State;
import io.jarnetes.etcd.ctl.etcdctl.KeyReader.Written;
import io.jarnetes.launcher.text.Suggestion;
import io.jarnetes.launcher.text.UserException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Finds the keys that API servers use in etcd, by the names that people use. */
final class Registry {

    private static final String DEFINITIONS =
            RegistryNames.ROOT + "apiextensions.k8s.io/customresourcedefinitions/";

    private final KeyReader etcd;
    private final StoredValues values;
    private final RegistryNames names;

    Registry(KeyReader etcd, StoredValues values) {
        this.etcd = etcd;
        this.values = values;
        this.names = new RegistryNames(this::definitions);
    }

    /** The number of keys of a type; the type is empty for keys that belong to no API. */
    record Count(String type, String prefix, int keys) {}

    /**
     * The writes of a key, oldest first, with the resulting objects; never empty.
     *
     * @param objects null for a deletion, and for values that can't be read
     */
    record History(String key, List<Written> writes, List<@Nullable ObjectNode> objects) {}

    private List<ObjectNode> definitions() {
        List<ObjectNode> definitions = new ArrayList<>();
        etcd.each(
                DEFINITIONS,
                false,
                found -> {
                    ObjectNode object = read(found).object();
                    if (object != null) {
                        definitions.add(object);
                    }
                });
        return definitions;
    }

    /** The key that a word stands for; if there are several candidates, one that exists. */
    String key(String word, String namespace) {
        List<String> keys = names.keys(word, namespace.isEmpty() ? "default" : namespace);
        return keys.stream()
                .filter(key -> etcd.get(key, 0).found() != null)
                .findFirst()
                .orElse(keys.getFirst());
    }

    State at(String key, long revision) {
        return etcd.get(key, revision);
    }

    /** The value of a write, decrypted. */
    Content read(Written written) {
        try {
            return values.read(written.key(), written.value());
        } catch (StorageException e) {
            throw new UserException(
                    Value.unreadable(
                            written.key(), written.value(), String.valueOf(e.getMessage())),
                    e);
        }
    }

    /**
     * The object that a write has stored; null for no write, for a deletion, and for a value that
     * isn't an object.
     */
    @Nullable ObjectNode object(@Nullable Written written) {
        return written == null || written.deleted() ? null : read(written).object();
    }

    /**
     * @throws UserException if etcd has no revision of the key
     */
    History history(String key) {
        List<Written> writes = etcd.history(key);
        if (writes.isEmpty()) {
            throw missing(key, 0);
        }
        List<@Nullable ObjectNode> objects = new ArrayList<>();
        writes.forEach(written -> objects.add(object(written)));
        return new History(key, writes, objects);
    }

    /** All keys below {@code /registry}, counted by type. */
    List<Count> types() {
        Map<String, Count> counts = new TreeMap<>();
        List<RegistryNames.Type> types = names.types();
        etcd.each(
                RegistryNames.ROOT,
                true,
                found -> {
                    String key = found.key();
                    RegistryNames.Type type =
                            types.stream()
                                    .filter(each -> key.startsWith(each.prefix()))
                                    .findFirst()
                                    .orElse(null);
                    String prefix =
                            type == null
                                    ? key.substring(0, key.lastIndexOf('/') + 1)
                                    : type.prefix();
                    Count one = new Count(type == null ? "" : type.name(), prefix, 1);
                    counts.merge(
                            prefix,
                            one,
                            (a, b) -> new Count(a.type(), a.prefix(), a.keys() + b.keys()));
                });
        return List.copyOf(counts.values());
    }

    /**
     * The keys of a type or below a prefix, without their values.
     *
     * @throws UserException if there are none
     */
    List<Listed> keys(String word, String namespace) {
        String prefix = names.prefix(word, namespace);
        List<Listed> keys = new ArrayList<>();
        etcd.each(
                prefix,
                false,
                found -> {
                    if (found.key().equals(prefix) || found.key().startsWith(prefix + "/")) {
                        keys.add(
                                new Listed(
                                        found.key(),
                                        found.revision(),
                                        found.version(),
                                        found.value().length,
                                        StoredValues.encoding(found.value())));
                    }
                });
        if (keys.isEmpty()) {
            List<String> known =
                    names.types().stream().flatMap(type -> type.aliases().stream()).toList();
            String close = known.contains(word) ? "" : Suggestion.of(word, known);
            throw new UserException(
                    "no key begins with %s/%s"
                            .formatted(
                                    prefix,
                                    close.isEmpty()
                                            ? "; `jarnetes registry ls` shows what there is"
                                            : close));
        }
        return keys;
    }

    /** An entry in a list of keys. */
    record Listed(String key, long revision, long version, int bytes, Encoding encoding) {}

    /**
     * The error for a missing key, with a suggestion.
     *
     * @param revision the requested revision; 0 for the present
     */
    UserException missing(String key, long revision) {
        List<Written> writes = etcd.history(key);
        if (!writes.isEmpty()) {
            Written last = writes.getLast();
            return new UserException(
                    last.deleted() && revision == 0
                            ? "%s was deleted at revision %d; `jarnetes registry get %s --rev %d` shows it as it was"
                                    .formatted(key, last.revision(), key, last.revision() - 1)
                            : "%s wasn't there at revision %d; `jarnetes registry history %s` shows when it was"
                                    .formatted(key, revision, key));
        }
        String near = near(key);
        return new UserException(
                "there is no key %s%s"
                        .formatted(
                                key,
                                near.isEmpty()
                                        ? "; `jarnetes registry ls` shows what there is"
                                        : "; did you mean " + near + "?"));
    }

    /**
     * Another key of the same type, for the suggestion: with the same name in another namespace, or
     * with a similar name.
     */
    private String near(String key) {
        String prefix =
                names.typeOf(key)
                        .map(RegistryNames.Type::prefix)
                        .orElse(key.substring(0, key.lastIndexOf('/') + 1));
        if (prefix.length() <= 1) {
            return "";
        }
        String name = key.substring(key.lastIndexOf('/') + 1);
        List<String> others = new ArrayList<>();
        etcd.each(prefix, true, found -> others.add(found.key()));
        return others.stream()
                .min(Comparator.comparingInt(other -> distance(name, other)))
                .filter(other -> distance(name, other) <= Math.max(2, name.length() / 2))
                .orElse("");
    }

    private static int distance(String name, String key) {
        return Suggestion.distance(name, key.substring(key.lastIndexOf('/') + 1));
    }
}
