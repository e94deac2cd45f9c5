package io.jarnetes.apiserver.formats.errors;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FieldErrorsTest {

    private static final String LARGE = "a".repeat(FieldErrors.MAX_CHARACTERS * 2 / 3);

    private final FieldErrors errors = new FieldErrors();

    @Test
    void anErrorThatDoesNotFitEndsTheList() {
        errors.forbidden("first", LARGE);
        errors.forbidden("second", LARGE);
        errors.forbidden("third", "");
        assertThat(errors.all()).extracting(FieldError::field).containsExactly("first", "<nil>");
    }

    @Test
    void theFirstErrorIsAlwaysShown() {
        errors.forbidden("first", LARGE + LARGE);
        assertThat(errors.all()).extracting(FieldError::field).containsExactly("first");
    }

    @Test
    void warningsAreBoundedToo() {
        errors.warn(LARGE);
        errors.warn(LARGE);
        errors.warn(LARGE);
        assertThat(errors.warnings().size()).isEqualTo(2);
        assertThat(errors.isEmpty()).isTrue();
    }
}
