package io.jarnetes.apiserver.formats.errors;

import java.util.Collection;
import java.util.List;

/** Several errors in one message, as Go's {@code errors.Aggregate} writes them. */
public final class Aggregate {

    private Aggregate() {}

    /** One error stands alone; several stand in brackets, each only once. */
    public static String text(Collection<?> errors) {
        List<String> texts = errors.stream().map(Object::toString).distinct().toList();
        return texts.size() == 1 ? texts.getFirst() : "[" + String.join(", ", texts) + "]";
    }
}
