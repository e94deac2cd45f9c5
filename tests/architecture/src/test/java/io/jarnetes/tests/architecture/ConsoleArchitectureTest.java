package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The rules of docs/dev/modules.md for the console. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class ConsoleArchitectureTest {
    private static final String CONSOLE = "io.jarnetes.console..";

    /** Of the API server it uses only what decodes stored values. */
    @ArchTest
    static final ArchRule itReachesTheClusterThroughClients =
            noClasses()
                    .that()
                    .resideInAPackage(CONSOLE)
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "io\\.jarnetes\\.(?!(console|backup|base|text|os|net|kubemodel|etcd\\.access|apiserver\\.schema)\\."
                                    + "|apiserver\\.server\\.storage\\.(codec\\.StoredValues|etcd\\.StorageException)).*");

    @ArchTest
    static final ArchRule noViewAnswersPastTheGate =
            noClasses()
                    .that()
                    .resideInAPackage(CONSOLE)
                    .and()
                    .resideOutsideOfPackage("io.jarnetes.console.http")
                    .and()
                    .doNotHaveSimpleName("Console")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.net.server");

    @ArchTest
    static final ArchRule itsPackagesFormNoCycles =
            slices().matching("io.jarnetes.console.(**)").should().beFreeOfCycles();
}
