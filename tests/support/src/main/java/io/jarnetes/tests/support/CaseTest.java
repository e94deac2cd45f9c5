package io.jarnetes.tests.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * A parameterized test whose {@code @MethodSource} returns {@link Cases#of}. A case is one whole
 * job of a user, such as a challenge, a lesson or a repair.
 *
 * <p>The longest cases take seven minutes alone, and three times as long on a busy machine. Each of
 * their steps has a limit of its own, so the whole needs only a generous one.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "{0}", allowZeroInvocations = true)
@Tag("cases")
@Timeout(value = 45, unit = TimeUnit.MINUTES)
public @interface CaseTest {}
