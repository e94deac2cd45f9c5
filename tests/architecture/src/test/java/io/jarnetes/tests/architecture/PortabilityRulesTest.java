package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;

/** Rule 13: calls that work well on Linux, but not on Windows or macOS. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class PortabilityRulesTest {

    @ArchTest
    static final ArchRule onlyOsBuildsCommandLines =
            noClasses()
                    .that()
                    .resideOutsideOfPackages("io.jarnetes.os..", "io.jarnetes.benchmarks..")
                    .should()
                    .accessTargetWhere(
                            named("java.lang.(ProcessBuilder.(<init>|command)|Runtime.exec)"))
                    .because("Windows needs the quoting of Platform.process");

    @ArchTest
    static final ArchRule nobodyAsksDnsForAName =
            noClasses()
                    .should()
                    .accessTargetWhere(
                            named(
                                    "java.net.Inet\\w*Address.get(LocalHost|(Canonical)?HostName)"
                                            + "|java.lang.management.RuntimeMXBean.getName"))
                    .because("that can take seconds; use Platform.hostName or getHostString");

    private static DescribedPredicate<JavaAccess<?>> named(String methods) {
        Pattern pattern = Pattern.compile("(" + methods + ")\\(");
        return DescribedPredicate.describe(
                methods, access -> pattern.matcher(access.getTarget().getFullName()).lookingAt());
    }
}
