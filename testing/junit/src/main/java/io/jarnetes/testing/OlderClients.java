package io.jarnetes.testing;

import io.fabric8.kubernetes.client.Client;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Warns if a test class may use a client that was created for another class's cluster. Such a
 * client stays where it is: its operator would otherwise act on the clusters of unrelated tests.
 */
final class OlderClients {

    private static final String QUARKUS = "io.quarkus.test.junit.QuarkusTest";
    private static final String SPRING = "org.springframework.test.context.BootstrapWith";
    private static final String DIRTIES = "org.springframework.test.annotation.DirtiesContext";

    /** By the description of what outlives a test class. */
    private static final Map<String, LazyCluster> FIRST_CLUSTER = new ConcurrentHashMap<>();

    private OlderClients() {}

    static void warn(ExtensionContext context, LazyCluster cluster) {
        Class<?> type = context.getRequiredTestClass();
        for (Field field : staticFields(type)) {
            // JUnit reads a nested class's extensions while the outer class's cluster is the
            // default.
            LazyCluster current =
                    field.isAnnotationPresent(RegisterExtension.class)
                            ? DefaultClient.JVM.claimAround(context).orElse(cluster)
                            : cluster;
            String holder =
                    "the static field "
                            + field.getDeclaringClass().getName()
                            + "."
                            + field.getName();
            FIRST_CLUSTER.putIfAbsent(holder, current);
            check(type, cluster, holder, "an instance field");
        }
        if (has(type, QUARKUS)) {
            String holder =
                    "the Quarkus application " + System.identityHashCode(type.getClassLoader());
            FIRST_CLUSTER.putIfAbsent(holder, cluster);
            check(type, cluster, holder, "a @TestProfile for each cluster");
        } else if (has(type, SPRING)) {
            String holder = "a cached Spring context";
            if (!has(type, DIRTIES)) {
                FIRST_CLUSTER.putIfAbsent(holder, cluster);
            }
            check(type, cluster, holder, "@DirtiesContext");
        }
    }

    private static void check(Class<?> type, LazyCluster cluster, String holder, String cure) {
        if (!FIRST_CLUSTER.getOrDefault(holder, cluster).equals(cluster)) {
            ServerNotes.warn(
                    "%s was created for another cluster than that of %s. If it has a Kubernetes client, that stays with the other cluster: use equal settings, or %s."
                            .formatted(holder, type.getName(), cure));
        }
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
