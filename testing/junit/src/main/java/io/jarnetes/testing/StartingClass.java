package io.jarnetes.testing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A test class that JUnit is preparing. JUnit creates our extension, then initialises the class if
 * it has static extensions, and only then tells us which class it is. If the class is skipped or
 * its initialiser fails, JUnit may tell us nothing.
 *
 * <p>A client that is merely created meanwhile needs no answer yet. One that sends a request blocks
 * the initialiser, so the class is then looked up on the stack of JUnit's thread.
 */
final class StartingClass {

    private static final String TASK =
            "org.junit.platform.engine.support.hierarchical.NodeTestTask";
    private static final Set<String> PREPARATION = Set.of("prepare", "checkWhetherSkipped");

    private static final int LOOK_MILLIS = 20;

    /** One look could fall between two steps of the preparation. */
    private static final int LOOKS_UNTIL_GONE = 5;

    private final Thread thread = Thread.currentThread();
    private final ClassLoader loader = testsLoader();
    private @Nullable LazyCluster cluster;
    private boolean named;
    private boolean gone;

    /** The cluster for an annotation: the one that the initialiser has used, if that fits. */
    synchronized LazyCluster clusterFor(JarnetesTest annotation) {
        return !named && cluster != null && cluster.fits(annotation)
                ? cluster
                : LazyCluster.of(annotation);
    }

    /** Notes which class this is. Later calls, which come for nested classes, change nothing. */
    synchronized void name(Class<?> type, LazyCluster actual) {
        if (named) {
            return;
        }
        if (cluster != null && !cluster.equals(actual) && cluster.running().isPresent()) {
            Warnings.print(
                    "%s has other settings than its superclass, whose static initialiser has used another cluster. Move its requests to a @BeforeAll method."
                            .formatted(type.getName()));
        }
        named = true;
        cluster = actual;
        notifyAll();
    }

    /** Notes that the current thread has moved on to another class. */
    synchronized void leaveIfOnThisThread() {
        gone |= thread.equals(Thread.currentThread());
    }

    synchronized boolean isStarting() {
        return !named && !gone && !preparation().isEmpty();
    }

    /**
     * The class's cluster, or none if JUnit has gone on without naming the class.
     *
     * @throws TimeoutException if the class is still unknown after the limit
     */
    synchronized Optional<LazyCluster> cluster(Duration limit)
            throws InterruptedException, TimeoutException {
        long end = System.nanoTime() + limit.toNanos();
        int absent = 0;
        while (cluster == null && !gone) {
            List<StackTraceElement> frames = preparation();
            absent = frames.isEmpty() ? absent + 1 : 0;
            gone = absent == LOOKS_UNTIL_GONE;
            for (int i = frames.size() - 1; i >= 0 && cluster == null; i--) {
                cluster =
                        annotation(frames.get(i).getClassName()).map(LazyCluster::of).orElse(null);
            }
            if (cluster == null) {
                if (!frames.isEmpty() && System.nanoTime() - end >= 0) {
                    throw new TimeoutException(
                            "the static initialiser of a class without @JarnetesTest has no cluster yet."
                                    + " Annotate that class, or move its requests to a @BeforeAll method");
                }
                wait(LOOK_MILLIS);
            }
        }
        return Optional.ofNullable(cluster);
    }

    /** The calls within JUnit's preparation, innermost first; none if the thread is elsewhere. */
    private List<StackTraceElement> preparation() {
        List<StackTraceElement> frames = List.of(thread.getStackTrace());
        for (int i = 0; i < frames.size(); i++) {
            StackTraceElement frame = frames.get(i);
            if (frame.getClassName().equals(TASK) && PREPARATION.contains(frame.getMethodName())) {
                return frames.subList(0, i + 1);
            }
        }
        return List.of();
    }

    private Optional<JarnetesTest> annotation(String className) {
        try {
            Class<?> type = Class.forName(className, false, loader);
            return AnnotationSupport.findAnnotation(type, JarnetesTest.class);
        } catch (ClassNotFoundException | LinkageError e) {
            // The class is generated, or belongs to another loader.
            return Optional.empty();
        }
    }

    ClassLoader loader() {
        return loader;
    }

    /** The thread's loader, unless that has another copy of this library, as with Quarkus. */
    private static ClassLoader testsLoader() {
        ClassLoader own = StartingClass.class.getClassLoader();
        ClassLoader context = Thread.currentThread().getContextClassLoader();
        for (ClassLoader at = context; at != null; at = at.getParent()) {
            if (at.equals(own)) {
                return context;
            }
        }
        return own;
    }
}
