package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.Schema;
import java.util.function.Predicate;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes objects in every encoding. */
public interface TreeCodec {

    /** The codec of a schema. */
    static TreeCodec of(Schema schema) {
        return new SchemaCodec(schema);
    }

    /**
     * Reads one object by Go's rules: unknown fields are dropped and reported, values are checked
     * against their types, {@code null}s and omitted zero values are gone, quantities and times are
     * in canonical form, fields in Go's order. A type that the schema does not know (a custom
     * resource) keeps every field.
     *
     * <p>Empty lists and maps stay, because some of upstream's defaults and checks tell them from
     * absent ones. {@link #canonical} drops them, as storing the object does.
     *
     * @param body the bytes, in the encoding {@code type}
     * @param expected the {@code kind} and {@code apiVersion} of a body that names none
     * @throws DecodeException if it is malformed or a value has the wrong type
     */
    Decoded decode(byte[] body, MediaType type, GroupVersionKind expected) throws DecodeException;

    /**
     * {@link #decode} of a kind that has the same form in other versions, too.
     *
     * @param alike accepts other kinds that are to be read as {@code expected}
     */
    Decoded decode(
            byte[] body,
            MediaType type,
            GroupVersionKind expected,
            Predicate<GroupVersionKind> alike)
            throws DecodeException;

    /** {@link #decode} of a tree that exists already, such as the result of a patch. */
    Decoded decode(ObjectNode tree, GroupVersionKind expected) throws DecodeException;

    /**
     * Whether JSON can be served as it is: it is one line with an object of this built-in kind, and
     * {@link #decode} would accept it and keep its values. This builds no tree, and says false if
     * in doubt.
     */
    boolean isWellTyped(byte[] json, GroupVersionKind kind);

    /** The object in Go's field order with Go's zero values; {@code object} is left alone. */
    ObjectNode canonical(ObjectNode object);

    /**
     * Writes an object by its {@code kind} and {@code apiVersion}, in Go's field order. JSON is
     * compact and ends with a line feed, as upstream's does.
     *
     * @throws IllegalArgumentException for {@link MediaType#PROTOBUF} of a type that has no
     *     protobuf form (such as custom resources)
     */
    byte[] encode(ObjectNode object, MediaType type);

    /**
     * {@link #encode} of a tree that is canonical already, such as one that was stored. It saves
     * most of the work.
     */
    byte[] encodeCanonical(ObjectNode object, MediaType type);

    /**
     * An object as an item of a protobuf list of its kind, between {@link #protobufListHead} and
     * {@link #protobufListEnd}.
     *
     * @param object a canonical tree
     */
    byte[] protobufItem(ObjectNode object);

    /**
     * What a protobuf list begins with.
     *
     * @param head the list without its items
     * @param itemsBytes of all its {@link #protobufItem}s together
     */
    byte[] protobufListHead(ObjectNode head, long itemsBytes);

    /** What a protobuf list ends with. */
    byte[] protobufListEnd();

    /** Reads the values in etcd, which may be of other Kubernetes versions. */
    StoredDecoder stored();

    /** Whether a kind has a protobuf form. */
    boolean hasProtobuf(GroupVersionKind kind);
}
