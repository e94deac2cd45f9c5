package io.jarnetes.kubemodel;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An object of the API as a JSON tree, with getters for the fields that every object has; the
 * classes in {@code objects} add those of each kind. The tree is shared and never changed; {@link
 * #copy} gives one to edit.
 */
public class KubeObject {

    private static final DateTimeFormatter MICROS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final ObjectNode tree;
    private final String namespace;
    private final String name;
    private final String uid;

    private KubeObject(ObjectNode tree) {
        this.tree = tree;
        JsonNode metadata = tree.path("metadata");
        this.namespace = Trees.text(metadata, "namespace");
        this.name = Trees.text(metadata, "name");
        this.uid = Trees.text(metadata, "uid");
    }

    /** Wraps the same tree, to read it as an object of one kind. */
    protected KubeObject(KubeObject object) {
        this.tree = object.tree;
        this.namespace = object.namespace;
        this.name = object.name;
        this.uid = object.uid;
    }

    /**
     * @param tree must not be changed from now on, unless the caller keeps the object to itself to
     *     read what it is editing
     */
    public static KubeObject of(ObjectNode tree) {
        return new KubeObject(tree);
    }

    /** The tree; not to be changed. */
    public ObjectNode tree() {
        return tree;
    }

    /** A deep copy of the tree, to edit. */
    public ObjectNode copy() {
        return tree.deepCopy();
    }

    /** Empty for a cluster-scoped object. */
    public String namespace() {
        return namespace;
    }

    public String name() {
        return name;
    }

    public String uid() {
        return uid;
    }

    /** {@code namespace/name}, or {@code name} for a cluster-scoped object. */
    public String key() {
        return key(namespace, name);
    }

    public static String key(String namespace, String name) {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    public String apiVersion() {
        return Trees.text(tree, "apiVersion");
    }

    public String kind() {
        return Trees.text(tree, "kind");
    }

    public String resourceVersion() {
        return Trees.text(tree, "metadata", "resourceVersion");
    }

    /**
     * Whether this object's resourceVersion is higher than another one; they are unsigned numbers.
     */
    public boolean newerThan(String version) {
        String own = resourceVersion();
        return own.length() == version.length()
                ? own.compareTo(version) > 0
                : own.length() > version.length();
    }

    /** 0 where the resource has none. */
    public long generation() {
        return at("metadata", "generation").asLong(0);
    }

    /** The generation that the status is about; 0 where the resource has none. */
    public long observedGeneration() {
        return at("status", "observedGeneration").asLong(0);
    }

    public Map<String, String> labels() {
        return Trees.map(at("metadata", "labels"));
    }

    public Map<String, String> annotations() {
        return Trees.map(at("metadata", "annotations"));
    }

    /** Empty where it isn't set. */
    public String annotation(String key) {
        return Trees.text(tree, "metadata", "annotations", key);
    }

    /** Empty where it isn't set. */
    public String label(String key) {
        return Trees.text(tree, "metadata", "labels", key);
    }

    public List<String> finalizers() {
        return Trees.texts(tree, "metadata", "finalizers");
    }

    /**
     * How many seconds the object has to terminate after its deletion; null where that isn't set.
     */
    public @Nullable Long deletionGracePeriodSeconds() {
        return Trees.optional(tree, "metadata", "deletionGracePeriodSeconds");
    }

    public boolean deleting() {
        return present("metadata", "deletionTimestamp");
    }

    public Instant creationTimestamp() {
        return time(at("metadata", "creationTimestamp")).orElse(Instant.EPOCH);
    }

    public Optional<Instant> deletionTimestamp() {
        return time(at("metadata", "deletionTimestamp"));
    }

    public List<OwnerReference> owners() {
        return Trees.all(at("metadata", "ownerReferences"), OwnerReference::of);
    }

    /** The owner that controls it, if any. */
    public @Nullable OwnerReference controller() {
        for (OwnerReference owner : owners()) {
            if (owner.controller()) {
                return owner;
            }
        }
        return null;
    }

    public boolean controlledBy(String ownerUid) {
        OwnerReference controller = controller();
        return controller != null && controller.uid().equals(ownerUid);
    }

    /** {@code spec}; missing where there is none. */
    public JsonNode spec() {
        return tree.path("spec");
    }

    /** {@code status}; missing where there is none. */
    public JsonNode status() {
        return tree.path("status");
    }

    /** A copy of {@code status} to edit, empty where there is none. */
    public ObjectNode copyOfStatus() {
        return status() instanceof ObjectNode status ? status.deepCopy() : Trees.object();
    }

    public JsonNode at(String... path) {
        return Trees.at(tree, path);
    }

    public String text(String... path) {
        return Trees.text(tree, path);
    }

    public int number(int otherwise, String... path) {
        return Trees.integer(tree, otherwise, path);
    }

    public boolean flag(String... path) {
        return Trees.flag(tree, path);
    }

    public boolean present(String... path) {
        return Trees.present(tree, path);
    }

    public List<Condition> conditions() {
        return Condition.all(status());
    }

    /** The condition of this type; an empty one where there is none. */
    public Condition condition(String type) {
        return Condition.of(status(), type);
    }

    public boolean conditionTrue(String type) {
        return condition(type).isTrue();
    }

    /** A time as the API writes it. */
    public static Optional<Instant> time(JsonNode node) {
        return time(Trees.text(node));
    }

    /** A time as the API writes it; empty for an empty text. */
    public static Optional<Instant> time(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
    }

    /** A time as the API writes it: whole seconds, {@code Z}. */
    public static String time(Instant instant) {
        return instant.truncatedTo(java.time.temporal.ChronoUnit.SECONDS).toString();
    }

    /** A MicroTime as the API writes it. */
    public static String microTime(Instant instant) {
        return MICROS.format(instant);
    }

    @Override
    public String toString() {
        return kind() + " " + key();
    }
}
