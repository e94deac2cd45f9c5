package io.jarnetes.tests.workers;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives parameters of the type {@link WorkerLab} the one lab of this test run. A test that breaks
 * something in it must mend it.
 */
public final class SharedLab implements ParameterResolver {

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == WorkerLab.class;
    }

    /** JUnit closes what is in the root's store after the last test. */
    @Override
    public WorkerLab resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .getOrComputeIfAbsent(WorkerLab.class, _ -> WorkerLab.open(), WorkerLab.class);
    }
}
