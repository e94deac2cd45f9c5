package io.jarnetes.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StaleClientWarningsTest {

    @JarnetesTest(exclusive = true)
    private interface Exclusive {}

    /** The warnings for three classes with these annotations, and a cluster for each. */
    private static List<String> warnings(String... annotations) {
        StaleClientWarnings warnings =
                new StaleClientWarnings((type, name) -> List.of(annotations).contains(name));
        JarnetesTest settings = Exclusive.class.getAnnotationsByType(JarnetesTest.class)[0];
        return Stream.generate(() -> LazyCluster.of(settings))
                .limit(3)
                .flatMap(cluster -> warnings.check(Exclusive.class, cluster, cluster).stream())
                .toList();
    }

    @Test
    void anApplicationThatOutlivesItsClusterIsNamedOnce() {
        assertThat(warnings(StaleClientWarnings.SPRING))
                .singleElement()
                .asString()
                .contains("Spring context may have", "@DirtiesContext");
        assertThat(warnings(StaleClientWarnings.QUARKUS))
                .singleElement()
                .asString()
                .contains("@TestProfile");
    }

    @Test
    void otherClassesGetNoWarning() {
        assertThat(warnings()).isEmpty();
        assertThat(warnings(StaleClientWarnings.SPRING, StaleClientWarnings.DIRTIES)).isEmpty();
    }
}
