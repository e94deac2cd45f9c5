package io.jarnetes.tests.support.scenarios;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Makes one scenario of a test class, or of one of its methods. The scenario has the simple name of
 * the class, which {@code tests/scenarios/features.txt} must list under a feature.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("scenario")
@ExtendWith(LongTests.class)
public @interface LongTest {}
