package io.jarnetes.apiserver.schema;

import java.util.Collection;
import java.util.Optional;

/** The shape of every built-in type of Kubernetes 1.37. {@link #builtIn()} returns it. */
public interface Schema {

    /** The generated schema. All callers share it, and its types are parsed at first use. */
    static Schema builtIn() {
        return GeneratedSchema.SHARED;
    }

    /** The body type of a kind; meta/v1's options and Status are found under every group. */
    Optional<TypeSchema> type(GroupVersionKind kind);

    /** The type of an OpenAPI definition name, such as {@code io.k8s.api.core.v1.PodSpec}. */
    Optional<TypeSchema> type(String definitionName);

    /** The type that a field, an embedded struct or a list item refers to. */
    default TypeSchema require(String definitionName) {
        return type(definitionName)
                .orElseThrow(() -> new IllegalArgumentException("no type named " + definitionName));
    }

    /** The kind that a type is the body of; empty for types that are only parts of others. */
    Optional<GroupVersionKind> kindOf(TypeSchema type);

    /** Every definition name, in alphabetical order. */
    Collection<String> names();

    /** What upstream says about a type and its fields; read from disk unless somebody holds it. */
    Descriptions descriptions();
}
