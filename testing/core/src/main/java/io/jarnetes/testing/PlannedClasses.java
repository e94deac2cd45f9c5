package io.jarnetes.testing;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Tells {@link StartingClass} which classes JUnit's plan has next. An extension whose annotation
 * precedes ours is created, and its condition evaluated, before JUnit names the class to us.
 */
final class PlannedClasses {

    private final Thread launcher = Thread.currentThread();

    // These are filled before the first test, and then only read.
    private final Map<TestIdentifier, Class<?>> annotated = new HashMap<>();
    private final Map<TestIdentifier, Class<?>> afterStart = new HashMap<>();
    private final Map<TestIdentifier, Class<?>> afterEnd = new HashMap<>();

    /** Public only for the ServiceLoader. */
    public static final class Listener implements TestExecutionListener {
        private volatile PlannedClasses classes = new PlannedClasses();

        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            classes = new PlannedClasses();
            plan.getRoots().forEach(root -> classes.add(plan, root));
            // An earlier class may create a client or an application that a later one uses again.
            classes.annotated.values().stream()
                    .findAny()
                    .ifPresent(type -> DefaultClient.JVM.guard(type.getClassLoader()));
        }

        @Override
        public void executionStarted(TestIdentifier node) {
            classes.passed(node, classes.afterStart.get(node));
        }

        @Override
        public void executionSkipped(TestIdentifier node, String reason) {
            classes.passed(node, classes.afterEnd.get(node));
        }

        @Override
        public void executionFinished(TestIdentifier node, TestExecutionResult result) {
            classes.passed(node, classes.afterEnd.get(node));
        }
    }

    private PlannedClasses() {}

    /** Leaves out what is nested in an annotated class, because that has our extension already. */
    private void add(TestPlan plan, TestIdentifier parent) {
        TestIdentifier previous = null;
        for (TestIdentifier child : plan.getChildren(parent)) {
            if (child.getUniqueId().contains("[engine:junit-jupiter]")
                    && child.getSource().orElse(null) instanceof ClassSource source
                    && AnnotationSupport.isAnnotated(source.getJavaClass(), JarnetesTest.class)) {
                Class<?> type = source.getJavaClass();
                annotated.put(child, type);
                StartingClass.PENDING.add(type);
                if (previous == null) {
                    afterStart.put(parent, type);
                } else {
                    afterEnd.put(previous, type);
                }
            } else {
                add(plan, child);
            }
            previous = child;
        }
    }

    private void passed(TestIdentifier node, @Nullable Class<?> next) {
        if (annotated.containsKey(node)) {
            StartingClass.PENDING.remove(annotated.get(node));
            StartingClass.endPreparation();
        }
        // Parallel classes run on other threads, and in no known order.
        if (next != null && launcher.equals(Thread.currentThread())) {
            StartingClass.announce(next);
        }
    }
}
