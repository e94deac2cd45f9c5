package io.jarnetes.apiserver.formats.errors;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Collects the errors in an object. */
public final class FieldErrors {

    /** Ends a list that got too large. Many errors can each show the same large value. */
    public static final FieldError TOO_MANY =
            new FieldError(FieldError.Type.TOO_MANY, "<nil>", null, "further errors are not shown");

    /**
     * The limit for the text of all errors about one object. Other collectors of errors share it.
     */
    public static final int MAX_CHARACTERS = 1 << 20;

    private long characters;
    private long warningCharacters;
    private final List<FieldError> errors = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    public void add(FieldError error) {
        if (hasRoom()) {
            characters += error.toString().length();
            errors.add(errors.isEmpty() || characters <= MAX_CHARACTERS ? error : TOO_MANY);
        }
    }

    /** False once the list ends with {@link #TOO_MANY}. */
    private boolean hasRoom() {
        return errors.isEmpty() || !errors.getLast().equals(TOO_MANY);
    }

    public void required(String field, String detail) {
        add(FieldError.required(field, detail));
    }

    public void invalid(String field, @Nullable Object value, String detail) {
        if (hasRoom()) {
            add(FieldError.invalid(field, value, detail));
        }
    }

    /** Adds one error for each message. */
    public void invalid(String field, @Nullable Object value, List<String> messages) {
        messages.forEach(message -> invalid(field, value, message));
    }

    public void forbidden(String field, String detail) {
        add(FieldError.forbidden(field, detail));
    }

    public void notSupported(String field, @Nullable Object value, List<String> supported) {
        if (hasRoom()) {
            add(FieldError.notSupported(field, value, supported));
        }
    }

    public void duplicate(String field, @Nullable Object value) {
        if (hasRoom()) {
            add(FieldError.duplicate(field, value));
        }
    }

    public void notFound(String field, @Nullable Object value) {
        if (hasRoom()) {
            add(FieldError.notFound(field, value));
        }
    }

    /** Takes errors back; false if there were none of this sort. */
    public boolean removeIf(Predicate<FieldError> unwanted) {
        return errors.removeIf(unwanted);
    }

    /** Warns the client of something that is allowed for now. */
    public void warn(String text) {
        if (warningCharacters <= MAX_CHARACTERS) {
            warnings.add(text);
            warningCharacters += text.length();
        }
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    public boolean isEmpty() {
        return errors.isEmpty();
    }

    public List<FieldError> all() {
        return List.copyOf(errors);
    }

    /** The errors that an update adds to those of the stored object. */
    public static List<FieldError> added(List<FieldError> found, List<FieldError> stored) {
        Set<FieldError> known = new HashSet<>(stored);
        // It could stand for new errors.
        known.remove(TOO_MANY);
        return found.stream().filter(error -> !known.contains(error)).toList();
    }
}
