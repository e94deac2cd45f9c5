package io.jarnetes.testing;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

/**
 * Asks a test's other extensions about a parameter, because JUnit fails the test if two want it.
 * The signature can't decide: in a parameterized test, the {@code Path} of {@code (String, Path)}
 * is an argument or our kubeconfig, depending on how many arguments the source has.
 *
 * <p>JUnit has no API for this, but the fields are the same from 5.9 to 6. Where they can't be
 * read, we take the parameter, and JUnit's own message names any conflict.
 */
final class OtherResolvers {

    private OtherResolvers() {}

    static boolean support(ParameterContext parameter, ExtensionContext context) {
        List<Object> extensions = new ArrayList<>(registered(context));
        extensions.addAll(ofInvocation(context));
        for (Object extension : extensions) {
            if (extension instanceof ParameterResolver other
                    && !(other instanceof JarnetesExtension)
                    && other.supportsParameter(parameter, context)) {
                return true;
            }
        }
        return false;
    }

    private static List<?> registered(ExtensionContext context) {
        try {
            Object registry = Fields.named(context.getExecutableInvoker(), "extensionRegistry");
            if (registry == null) {
                return List.of();
            }
            Method extensions = registry.getClass().getMethod("getExtensions", Class.class);
            return (List<?>) extensions.invoke(registry, ParameterResolver.class);
        } catch (ReflectiveOperationException | NoSuchMethodError e) {
            // JUnit before 5.9 has no invoker.
            return List.of();
        }
    }

    /** In older versions of JUnit, a context has only the registry of its parent. */
    private static List<?> ofInvocation(ExtensionContext context) {
        Object test = Fields.named(context, "testDescriptor");
        // Other templates may do real work when they are asked for their extensions again.
        return test != null
                        && Fields.named(test, "invocationContext")
                                instanceof TestTemplateInvocationContext invocation
                        && invocation.getClass().getPackageName().equals("org.junit.jupiter.params")
                ? invocation.getAdditionalExtensions()
                : List.of();
    }
}
