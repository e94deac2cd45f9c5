package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of reading and writing objects that is specific to a kind (upstream's {@code
 * RESTCreateStrategy}, {@code RESTUpdateStrategy} and {@code RESTDeleteStrategy}). Everything but
 * the validation has a default: a kind overrides only what it does differently. {@code
 * GenericStore} handles metadata, status and generation.
 */
public interface Strategy {

    /** Why new objects can't be created at the moment; null if they can. */
    default @Nullable String createRefusal() {
        return null;
    }

    /** Sets the fields of a new object that the server decides. */
    default void prepareForCreate(RequestContext context, ObjectNode object) {}

    /** Restores the fields that this way of updating may not change. */
    default void prepareForUpdate(RequestContext context, ObjectNode object, ObjectNode old) {}

    /** Prepares a write to {@code status}, once the spec has been restored. */
    default void prepareForStatusUpdate(
            RequestContext context, ObjectNode object, ObjectNode old) {}

    /** Checks a new object's own fields; its metadata has been checked already. */
    void validate(Field object);

    /** Checks a changed object; by default, with the rules for a new one. */
    default void validateUpdate(Field object, ObjectNode old) {
        validate(object);
    }

    /** Checks a change of only the status. */
    default void validateStatusUpdate(Field object, ObjectNode old) {}

    /** Warnings about deprecated or suspicious fields; {@code old} is null on create. */
    default List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return List.of();
    }

    /** Warnings about a valid update of {@code status}. */
    default List<String> statusWarnings(ObjectNode object) {
        return List.of();
    }

    /** Warnings about a delete without a propagation policy. */
    default List<String> warningsOnDelete(DeleteOptions options) {
        return List.of();
    }

    /** Why the object with this name can't be deleted individually; null if it can. */
    default @Nullable String deleteRefusal(String name) {
        return null;
    }

    /**
     * The seconds between the request for a delete and the removal; null for kinds without a grace
     * period.
     *
     * @param requested the client's wish; null for none
     */
    default @Nullable Long gracePeriodSeconds(ObjectNode object, @Nullable Long requested) {
        return null;
    }

    /** Sets further fields that show that an object is being deleted. */
    default void markDeleting(ObjectNode object) {}

    /**
     * Whether an object that is marked for deletion, and has no finalizers in its metadata, has
     * others elsewhere.
     */
    default boolean hasOwnFinalizers(ObjectNode object) {
        return false;
    }

    /** Whether a delete first only marks the object, even if nothing prevents its removal. */
    default boolean deletesInTwoSteps() {
        return false;
    }

    /**
     * Allocates what the object needs outside of itself (addresses, ports), and writes it into the
     * object.
     */
    default Reservation reserve(
            RequestContext context, ObjectNode object, @Nullable ObjectNode old) {
        return Reservation.NOTHING;
    }

    /** Releases what {@link #reserve} allocated, once the object is gone. */
    default void released(ObjectNode object) {}
}
