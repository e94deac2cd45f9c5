package io.jarnetes.tests.support.scenarios;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * A parameterized test whose {@code @MethodSource} returns {@link Scenarios#choose}.
 *
 * <p>The longest cases take seven minutes alone, and three times as long beside other modules. Each
 * of their steps has a limit of its own, so the whole needs only a generous one.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "{0}", allowZeroInvocations = true)
@Tag("scenario")
@Timeout(value = 45, unit = TimeUnit.MINUTES)
@ExtendWith(Results.class)
public @interface ScenarioTest {}
