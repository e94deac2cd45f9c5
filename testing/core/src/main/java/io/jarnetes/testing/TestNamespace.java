package io.jarnetes.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * On a parameter of type String: the name of a namespace that only this test uses. It is named
 * after the test, has its ServiceAccount already, and is deleted after the test. If a constructor
 * or a {@code @BeforeAll} method has the parameter, the namespace belongs to the whole class: its
 * tests and nested classes get that same one. All such parameters of one test are equal. {@link
 * JarnetesCluster#reset()} removes the namespace, like everything else that is newer than the
 * start.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface TestNamespace {}
