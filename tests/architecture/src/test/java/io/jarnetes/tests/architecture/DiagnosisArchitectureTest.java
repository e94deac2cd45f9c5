package io.jarnetes.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The diagnosis is a function of its facts. It shares classes with code that reads files, so this
 * rule follows its calls through all our code, instead of listing what it may import.
 */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class DiagnosisArchitectureTest {
    private static final Pattern IMPURE =
            Pattern.compile(
                    "java\\.(io|net|security|nio\\.channels|util\\.concurrent|util\\.random)\\..*"
                            + "|java\\.nio\\.file\\.(File.*|Path\\.to(File|AbsolutePath|RealPath).*)"
                            + "|java\\.lang\\.(System|Thread|Runtime|Process\\w*)\\..*"
                            + "|java\\.time\\.(Clock\\..*|\\w+\\.now\\(.*)"
                            + "|java\\..*([Rr]andom|\\.parallel).*"
                            + "|io\\.jarnetes\\.(os\\.Platform|etcd\\.storage)\\..*");

    @ArchTest
    static void theDiagnosisUsesNoFilesNetworkClockEnvironmentOrThreads(JavaClasses classes) {
        assertThat(impureCalls(classes, "io.jarnetes.status")).isEmpty();
    }

    @ArchTest
    static void theRuleSeesIndirectCalls(JavaClasses classes) {
        assertThat(impureCalls(classes, "io.jarnetes.status.live"))
                .anyMatch(call -> call.contains("StateFile.java"));
    }

    private static List<String> impureCalls(JavaClasses classes, String from) {
        Deque<JavaCodeUnit> open = new ArrayDeque<>();
        classes.getPackage(from).getClasses().forEach(each -> open.addAll(each.getCodeUnits()));
        Set<JavaCodeUnit> seen = new HashSet<>(open);
        List<String> found = new ArrayList<>();
        while (!open.isEmpty()) {
            for (JavaAccess<?> access : open.remove().getAccessesFromSelf()) {
                String name = access.getTarget().getFullName();
                if (IMPURE.matcher(name).matches()) {
                    found.add(access.getDescription());
                } else if (name.startsWith("io.jarnetes.")
                        && access.getTarget().resolveMember().orElse(null)
                                instanceof JavaCodeUnit called
                        && seen.add(called)) {
                    open.add(called);
                }
            }
        }
        return found;
    }
}
