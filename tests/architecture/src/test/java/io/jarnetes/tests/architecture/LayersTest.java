package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The picture at the top of ARCHITECTURE.md. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class LayersTest {

    private static final int LAUNCHER_LIMIT_LINES = 9_000;

    private static final String[] LIBRARIES = {
        "io.jarnetes.text..",
        "io.jarnetes.os..",
        "io.jarnetes.base..",
        "io.jarnetes.net..",
        "io.jarnetes.kubemodel..",
        "io.jarnetes.kubeclient.."
    };

    @ArchTest
    static final ArchRule importsPointDownwards =
            layeredArchitecture()
                    .consideringAllDependencies()
                    .layer("launcher")
                    .definedBy("io.jarnetes.launcher..")
                    .layer("challenges")
                    .definedBy("io.jarnetes.challenges..")
                    .layer("console")
                    .definedBy("io.jarnetes.console..")
                    .layer("status")
                    .definedBy("io.jarnetes.status..")
                    .layer("backup")
                    .definedBy("io.jarnetes.backup..")
                    .layer("host")
                    .definedBy("io.jarnetes.testhost..")
                    .layer("cluster")
                    .definedBy("io.jarnetes.cluster..")
                    .whereLayer("launcher")
                    .mayNotBeAccessedByAnyLayer()
                    .whereLayer("challenges")
                    .mayOnlyBeAccessedByLayers("launcher")
                    .whereLayer("host")
                    .mayOnlyBeAccessedByLayers("launcher")
                    .whereLayer("console")
                    .mayOnlyBeAccessedByLayers("launcher", "challenges")
                    .whereLayer("status")
                    .mayOnlyBeAccessedByLayers("launcher", "challenges")
                    .whereLayer("backup")
                    .mayOnlyBeAccessedByLayers("launcher", "challenges", "console", "status")
                    .whereLayer("cluster")
                    .mayOnlyBeAccessedByLayers(
                            "launcher", "challenges", "status", "backup", "host");

    @ArchTest
    static final ArchRule librariesImportNoServer =
            noClasses()
                    .that()
                    .resideInAnyPackage(LIBRARIES)
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.jarnetes..")
                                    .and(not(resideInAnyPackage(LIBRARIES))));

    @Test
    void theRuleCoversEveryLibrary() throws IOException {
        assertThat(Files.readAllLines(Checkout.path("pom.xml")))
                .filteredOn(line -> line.contains("<module>lib/"))
                .hasSameSizeAs(LIBRARIES);
    }

    @Test
    void lowerLayersKnowNothingOfChallenges() throws IOException {
        for (String module : List.of("lib/base", "cluster", "tools/backup", "tools/status")) {
            for (Path file : sources(module)) {
                assertThat(Files.readAllLines(file))
                        .as(file.toString())
                        .filteredOn(line -> line.matches("(?i).*challenge.*"))
                        .isEmpty();
            }
        }
    }

    @Test
    void theLauncherStaysSmall() throws IOException {
        int lines = 0;
        for (Path file : sources("launcher")) {
            lines += Files.readAllLines(file).size();
        }
        assertThat(lines).isLessThan(LAUNCHER_LIMIT_LINES);
    }

    private static List<Path> sources(String module) throws IOException {
        try (Stream<Path> files = Files.walk(Checkout.path(module + "/src/main/java"))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
