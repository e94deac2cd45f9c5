package io.jarnetes.testing;

import io.fabric8.kubernetes.client.Client;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Warns if a test class may use a client that was created for another class's cluster. Such a
 * client stays where it is: its operator would otherwise act on the clusters of unrelated tests.
 */
final class StaleClientWarnings {

    static final String QUARKUS = "io.quarkus.test.junit.QuarkusTest";
    static final String SPRING = "org.springframework.test.context.BootstrapWith";
    static final String DIRTIES = "org.springframework.test.annotation.DirtiesContext";

    static final StaleClientWarnings JVM = new StaleClientWarnings(StaleClientWarnings::has);

    /** By the description of what outlives a test class. */
    private final Map<String, LazyCluster> firstClusters = new ConcurrentHashMap<>();

    /** We can't see whether a holder really has a client, so each is named only once. */
    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    private final BiPredicate<Class<?>, String> annotated;

    /**
     * @param annotated whether a class has the annotation of a given name
     */
    StaleClientWarnings(BiPredicate<Class<?>, String> annotated) {
        this.annotated = annotated;
    }

    /**
     * Returns the new warnings for a class that starts.
     *
     * @param outer the default cluster while JUnit read the class's static extensions, which for a
     *     nested class is that of the class around it
     */
    List<String> check(Class<?> type, LazyCluster cluster, LazyCluster outer) {
        Map<String, String> cures = new LinkedHashMap<>();
        for (Field field : staticFields(type)) {
            String holder =
                    "the static field "
                            + field.getDeclaringClass().getName()
                            + "."
                            + field.getName();
            firstClusters.putIfAbsent(
                    holder, field.isAnnotationPresent(RegisterExtension.class) ? outer : cluster);
            cures.put(holder, "an instance field");
        }
        if (annotated.test(type, QUARKUS)) {
            String holder =
                    "the Quarkus application " + System.identityHashCode(type.getClassLoader());
            firstClusters.putIfAbsent(holder, cluster);
            cures.put(holder, "a @TestProfile for each cluster");
        } else if (annotated.test(type, SPRING)) {
            String holder = "a cached Spring context";
            if (!annotated.test(type, DIRTIES)) {
                firstClusters.putIfAbsent(holder, cluster);
            }
            cures.put(holder, "@DirtiesContext");
        }
        List<String> warnings = new ArrayList<>();
        for (Map.Entry<String, String> cure : cures.entrySet()) {
            String holder = cure.getKey();
            if (!firstClusters.getOrDefault(holder, cluster).equals(cluster)
                    && warned.add(holder)) {
                warnings.add(
                        "%s may have a client for another cluster than that of %s. If so, use equal settings, or %s."
                                .formatted(holder, type.getName(), cure.getValue()));
            }
        }
        return warnings;
    }

    /** A client's field that isn't final is usually assigned again for each class. */
    private static List<Field> staticFields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> at = type; at != null; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                int modifiers = field.getModifiers();
                boolean client =
                        Modifier.isFinal(modifiers)
                                && Client.class.isAssignableFrom(field.getType());
                if (Modifier.isStatic(modifiers)
                        && (client || field.isAnnotationPresent(RegisterExtension.class))) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }

    private static boolean has(Class<?> type, String annotation) {
        try {
            Class<?> found = Class.forName(annotation, false, type.getClassLoader());
            return AnnotationSupport.isAnnotated(type, found.asSubclass(Annotation.class));
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
