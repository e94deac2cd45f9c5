package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.Slice;

/** The rules of docs/dev/modules.md for the packages of the launcher, the cluster and the tools. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class LauncherArchitectureTest {

    private static final DescribedPredicate<HasName> ENTRY_POINTS =
            named("Launcher|ControlPlane|UpOptions|Progress|Repeater|install\\.\\w+Rehearsal");

    private static DescribedPredicate<HasName> named(String names) {
        // An array's name begins with "[L", and every enum has an array of its values.
        return nameMatching("(\\[L)?io\\.jarnetes\\.launcher\\.(" + names + ")(\\$.*)?;?");
    }

    @ArchTest
    static final ArchRule never14ThePackagesFormNoCycles =
            slices().matching("io.jarnetes.launcher.(**)")
                    .should()
                    .beFreeOfCycles()
                    .ignoreDependency(ENTRY_POINTS, alwaysTrue());

    /** The rule above doesn't see cycles that pass through these classes. */
    @ArchTest
    static final ArchRule never14NoCyclePassesThroughTheTop =
            noClasses()
                    .that(not(ENTRY_POINTS))
                    .should()
                    .dependOnClassesThat(resideInAPackage("io.jarnetes.launcher").or(ENTRY_POINTS));

    @ArchTest
    static final ArchRule never14OnlyEntryPointsImportTheCommands =
            noClasses()
                    .that(not(ENTRY_POINTS))
                    .and()
                    .resideOutsideOfPackage("io.jarnetes.launcher.cli..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.launcher.cli..");

    @ArchTest
    static final ArchRule never14ClusterAndToolsHaveNoCycles =
            slices().matching("io.jarnetes.(**)")
                    .that(
                            describe(
                                    "are in the cluster or a tool",
                                    (Slice slice) ->
                                            slice.getNamePart(1)
                                                    .matches(
                                                            "(cluster|backup|status|challenges|testhost)\\b.*")))
                    .should()
                    .beFreeOfCycles();
}
