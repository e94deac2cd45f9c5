package io.jarnetes.testing;

import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A test class that JUnit is preparing. JUnit creates our extension, then initialises the class if
 * it has static extensions, and only then tells us which class it is. If the class is skipped or
 * its initialiser fails, JUnit may tell us nothing.
 *
 * <p>Creating a client during that time doesn't need a cluster, but sending a request does. The
 * request blocks the initialiser, so we can't wait for JUnit: we look for the test class on the
 * stack of JUnit's thread, or else take it from {@link PlannedClasses}.
 */
final class StartingClass {

    private static final String TASK =
            "org.junit.platform.engine.support.hierarchical.NodeTestTask";
    private static final Set<String> PREPARATION = Set.of("prepare", "checkWhetherSkipped");

    private static final int LOOK_MILLIS = 20;

    /** A single stack trace could be taken between two steps of JUnit's preparation. */
    private static final int LOOKS_UNTIL_GONE = 5;

    /** The annotated classes that JUnit has planned, but neither started nor skipped. */
    static final Set<Class<?>> PENDING = ConcurrentHashMap.newKeySet();

    private static final ThreadLocal<StartingClass> CURRENT = new ThreadLocal<>();

    private final @Nullable Class<?> planned;
    private final Thread thread = Thread.currentThread();
    private final ClassLoader loader = testsLoader();
    private @Nullable LazyCluster cluster;
    private boolean named;
    private boolean gone;

    StartingClass(@Nullable Class<?> planned) {
        this.planned = planned;
    }

    /** Notes the class that this thread prepares next; pass null if it is unknown. */
    static StartingClass announce(@Nullable Class<?> planned) {
        StartingClass next = new StartingClass(planned);
        CURRENT.set(next);
        if (DefaultClient.isWanted()) {
            DefaultClient.JVM.expect(next);
        }
        return next;
    }

    /** The class for which JUnit is creating our extension. */
    static StartingClass forExtension() {
        StartingClass current = CURRENT.get();
        return current != null && current.planned != null ? current : announce(null);
    }

    /** Notes that JUnit has started or skipped the class that this thread was preparing. */
    static void endPreparation() {
        StartingClass current = CURRENT.get();
        CURRENT.remove();
        if (current != null) {
            current.leave();
        }
    }

    /** Stops an exclusive cluster of a skipped class, for which JUnit calls no clean-up. */
    private synchronized void leave() {
        gone = true;
        if (!named && cluster != null && cluster.isExclusive()) {
            cluster.hold();
            cluster.release();
        }
    }

    /** Reuses the static initialiser's cluster if it has the annotation's settings. */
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
        return !named && !gone && (planned != null || !preparation().isEmpty());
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
                cluster = fromPlan(frames).map(LazyCluster::of).orElse(null);
            }
            if (cluster == null) {
                if (!frames.isEmpty() && System.nanoTime() - end >= 0) {
                    throw new TimeoutException(advice(frames));
                }
                wait(LOOK_MILLIS);
            }
        }
        return Optional.ofNullable(cluster);
    }

    /**
     * The planned class's settings. If classes run in parallel, the candidates are those that
     * declare an extension which is on the stack, and their settings must agree.
     */
    private Optional<JarnetesTest> fromPlan(List<StackTraceElement> frames) {
        List<String> callers = frames.stream().map(StackTraceElement::getClassName).toList();
        Stream<Class<?>> candidates =
                planned != null
                        ? Stream.of(planned)
                        : PENDING.stream().filter(type -> declaresAny(type, callers));
        List<JarnetesTest> settings =
                candidates
                        .flatMap(type ->
                                AnnotationSupport.findAnnotation(type, JarnetesTest.class).stream())
                        .distinct()
                        .toList();
        return settings.size() == 1 ? Optional.of(settings.get(0)) : Optional.empty();
    }

    private static boolean declaresAny(Class<?> type, List<String> extensions) {
        return AnnotationSupport.findRepeatableAnnotations(type, ExtendWith.class).stream()
                .flatMap(declared -> Stream.of(declared.value()))
                .anyMatch(extension -> extensions.contains(extension.getName()));
    }

    private static String advice(List<StackTraceElement> frames) {
        return frames.stream().anyMatch(frame -> frame.getMethodName().equals("<clinit>"))
                ? "the static initialiser of a class without @JarnetesTest has no cluster yet."
                        + " Annotate that class, or move its requests to a @BeforeAll method"
                : "another extension has sent a request before JUnit named the test class."
                        + " Put @JarnetesTest first, above that extension's annotation,"
                        + " and send no requests from an extension's constructor";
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

    /** Whether JUnit may initialise the class before its conditions, to read a static extension. */
    boolean mayRunCodeEarly() {
        return (planned != null ? Stream.<Class<?>>of(planned) : PENDING.stream())
                .flatMap(type ->
                        AnnotationSupport.findAnnotatedFields(type, RegisterExtension.class)
                                .stream())
                .anyMatch(field -> Modifier.isStatic(field.getModifiers()));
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
