package io.jarnetes.apiserver.server.registry.generic;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.registry.RequestContext;
import java.util.List;

/**
 * Differences between kinds that need no code.
 *
 * @param generation which changes raise {@code metadata.generation}
 * @param createOnUpdate whether a PUT of a missing object creates it
 * @param unconditionalUpdate whether a PUT needs no resourceVersion
 * @param returnsDeleted whether a delete returns the object instead of a Status
 * @param lenientBeforeV1 whether those two hold anyway for requests in an alpha or beta version
 * @param statusAtCreation whether a new object keeps the status that the client sent
 * @param dependents upstream's {@code DefaultGarbageCollectionPolicy}
 * @param keepsStoredErrors whether an update may keep the errors that the stored object has; custom
 *     resources and their definitions have finer rules for that
 */
public record KindTraits(
        MetadataRules metadata,
        Generation generation,
        boolean createOnUpdate,
        boolean unconditionalUpdate,
        boolean returnsDeleted,
        boolean lenientBeforeV1,
        boolean statusAtCreation,
        Dependents dependents,
        boolean keepsStoredErrors,
        DisabledFields disabled) {

    /** What happens to the objects that a deleted one owns if the client doesn't say. */
    public enum Dependents {
        DELETED,
        /** They stay without an owner, as in the oldest versions of the API. */
        ORPHANED,
        /** The server never looks for any, whatever the client asks. */
        NONE
    }

    /** Which changes raise the generation. */
    public enum Generation {
        NONE,
        /** It is always 1. */
        FIXED,
        /** Changes of spec. */
        SPEC,
        /** Changes of spec; a new object has no generation. */
        RAISED,
        /** Changes of spec or annotations. */
        SPEC_AND_ANNOTATIONS,
        /** Changes of anything except metadata and status. */
        BODY,
        /** Like {@link #BODY}, but an empty list or map differs from an absent one. */
        EXACT_BODY,
        /** Changes of anything except metadata and status, or of labels. */
        BODY_AND_LABELS
    }

    boolean lenientTo(RequestContext context) {
        GroupVersionKind asked = context.kind();
        return lenientBeforeV1 && asked != null && !asked.version().equals("v1");
    }

    /** The traits of custom resources. */
    public static final KindTraits CUSTOM =
            new KindTraits(
                    MetadataRules.CUSTOM,
                    Generation.FIXED, // raised by their strategy
                    false,
                    false,
                    false,
                    false,
                    false,
                    Dependents.DELETED,
                    false,
                    new DisabledFields(List.of(), false));
}
