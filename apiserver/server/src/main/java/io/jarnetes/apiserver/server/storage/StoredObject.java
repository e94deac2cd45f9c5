package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.codec.RecentValues;
import io.jarnetes.kubemodel.JsonCut;
import io.jarnetes.kubemodel.JsonText;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One object at one revision, in the resource's hub version, with its resourceVersion in place. It
 * looks immutable to its users. A cache and all its watchers share it, and what is derived from its
 * bytes.
 */
public final class StoredObject {

    private static final JsonCut MANAGED_FIELDS = new JsonCut("metadata", "managedFields");

    private final String key;
    private final long revision;
    private final byte[] json;
    private final long fingerprint;
    private volatile @Nullable Map<String, String> labels;
    private volatile @Nullable Form fields;
    private volatile @Nullable Form forms;

    /**
     * @param key the whole etcd key
     * @param revision the etcd revision of the object's last write
     * @param json compact JSON; not copied, never changed
     */
    public StoredObject(String key, long revision, byte[] json) {
        this(key, revision, json, new byte[0]);
    }

    /**
     * @param value the decrypted value in etcd from which the JSON was made
     */
    StoredObject(String key, long revision, byte[] json, byte[] value) {
        this.fingerprint = RecentValues.fingerprint(value);
        this.key = key;
        this.revision = revision;
        this.json = json;
    }

    /**
     * @param json has no resourceVersion yet
     */
    public static StoredObject withRevision(String key, long revision, byte[] json) {
        return new StoredObject(key, revision, StoredJson.withRevision(json, revision));
    }

    /** False if the object was certainly read from another value than this one. */
    boolean mayBeFrom(byte[] value) {
        return RecentValues.fingerprint(value) == fingerprint;
    }

    public String key() {
        return key;
    }

    public long revision() {
        return revision;
    }

    /** Compact JSON, which is shared and must not be changed. */
    public byte[] json() {
        return json;
    }

    /** A new tree, which the caller may change. */
    public ObjectNode tree() {
        return (ObjectNode) JsonText.read(json);
    }

    /**
     * A new tree of a large object, in which one field is left unparsed.
     *
     * @param field the field whose values stay text, see {@link JsonText}
     */
    public ObjectNode tree(String field) {
        return (ObjectNode) JsonText.read(json, field);
    }

    /**
     * A cheaper {@link #tree()} for those who don't read managedFields, which may be null in it.
     */
    public ObjectNode treeWithoutManagedFields() {
        return (ObjectNode) JsonText.read(MANAGED_FIELDS.apply(json));
    }

    /** {@code metadata} alone, as a new tree, which the caller may change. */
    public ObjectNode metadata() {
        return StoredJson.metadata(json);
    }

    /** The value at a path such as {@code spec.nodeName}; much cheaper than {@link #tree}. */
    public JsonNode at(String path) {
        // Skipping the names in managedFields would add them to Jackson's table of names.
        return StoredJson.at(path.startsWith("metadata") ? json : MANAGED_FIELDS.apply(json), path);
    }

    /** A part of {@link #json}. */
    public record Range(int from, int end) {}

    /** The position of {@code metadata} in {@link #json}. */
    public Range metadataRange() {
        return StoredJson.metadataRange(json);
    }

    /** {@code metadata.labels}; empty when there are none. */
    public Map<String, String> labels() {
        Map<String, String> known = labels;
        if (known == null) {
            known = StoredJson.labels(json);
            labels = known;
        }
        return known;
    }

    /**
     * The value of a field for selectors.
     *
     * @param extract must always be the same for a field, because its result is kept
     */
    public String field(String name, Function<StoredObject, String> extract) {
        // Custom resources choose the names, so these don't share a list with the other forms.
        Form first = fields;
        if (find(first, name) instanceof String known) {
            return known;
        }
        String value = extract.apply(this);
        fields = new Form(name, value, first);
        return value;
    }

    /**
     * Another encoding of the object. Watches need it at about the same time, so it is shared only
     * until the next garbage collection after its use: keeping it would double the cache.
     *
     * @param name identifies the encoding by version, media type and the like
     */
    public byte[] encoding(String name, Function<StoredObject, byte[]> encode) {
        byte[] known = encoded(name);
        return known == null ? share(name, encode.apply(this)) : known;
    }

    private byte @Nullable [] encoded(String name) {
        return known(name) instanceof WeakReference<?> held ? (byte[]) held.get() : null;
    }

    private synchronized byte[] share(String name, byte[] made) {
        byte[] known = encoded(name);
        if (known != null) {
            return known;
        }
        forget(name);
        keep(name, new WeakReference<>(made));
        return made;
    }

    /**
     * Something that was made from the bytes and is kept. The forms are a linked list, because few
     * objects have more than two.
     */
    private record Form(String name, Object value, @Nullable Form next) {}

    /** The form with this name; null if it isn't kept yet. */
    @Nullable Object known(String name) {
        return find(forms, name);
    }

    private static @Nullable Object find(@Nullable Form first, String name) {
        for (Form form = first; form != null; form = form.next) {
            if (form.name.equals(name)) {
                return form.value;
            }
        }
        return null;
    }

    /** Keeps a form and returns it. If another thread has kept one meanwhile, it returns that. */
    synchronized Object keep(String name, Object value) {
        Object known = known(name);
        if (known == null) {
            forms = new Form(name, value, forms);
        }
        return known == null ? value : known;
    }

    synchronized void forget(String name) {
        Form left = null;
        for (Form form = forms; form != null; form = form.next) {
            if (!form.name.equals(name)) {
                left = new Form(form.name, form.value, left);
            }
        }
        forms = left;
    }

    /** The last state of the object, which was deleted at revision {@code deletion}. */
    StoredObject deletedAt(long deletion) {
        return new StoredObject(key, deletion, StoredJson.replaceRevision(json, deletion));
    }

    @Override
    public String toString() {
        return key + "@" + revision + " " + new String(json, StandardCharsets.UTF_8);
    }
}
