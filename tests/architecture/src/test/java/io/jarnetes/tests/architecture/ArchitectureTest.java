package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The section "Never" of docs/dev/modules.md, with its numbers. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class ArchitectureTest {

    /** Excludes test libraries in jars, which ArchUnit's own option for tests doesn't recognise. */
    static final class NoTestJars implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("-tests.jar") && !location.contains("/tests/support/");
        }
    }

    private static final String[] ROOMS = {
        "io.jarnetes.etcd..",
        "io.jarnetes.pki..",
        "io.jarnetes.apiserver..",
        "io.jarnetes.kubemodel..",
        "io.jarnetes.kubeclient..",
        "io.jarnetes.controllermanager..",
        "io.jarnetes.scheduler..",
        "io.jarnetes.node..",
        "io.jarnetes.launcher.."
    };

    @ArchTest
    static final ArchRule never1RaftTouchesNothing =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.etcd.raft..")
                    .should()
                    .dependOnClassesThat()
                    .resideOutsideOfPackages(
                            "io.jarnetes.etcd.raft..",
                            "java.lang..",
                            "java.util..",
                            "org.jspecify..")
                    .orShould()
                    .dependOnClassesThat()
                    .belongToAnyOf(Thread.class, java.util.Random.class)
                    .orShould()
                    .dependOnClassesThat()
                    .resideInAnyPackage("java.util.concurrent..", "java.util.logging..")
                    .orShould()
                    .callMethod(System.class, "nanoTime")
                    .orShould()
                    .callMethod(System.class, "currentTimeMillis");

    @ArchTest
    static final ArchRule never2BboltKnowsNothingOfMvcc =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.etcd.storage.bbolt..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.jarnetes.etcd.storage.mvcc..",
                            "io.jarnetes.etcd.storage.backend..",
                            "io.jarnetes.etcd.storage.lease..",
                            "io.jarnetes.etcd.storage.auth..",
                            "io.jarnetes.etcd.storage.membership..");

    @ArchTest
    static final ArchRule never2StorageKnowsNothingOfTheNetworkOrThreads =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.etcd.storage..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.grpc..", "io.netty..", "io.jarnetes.etcd.server..")
                    .orShould()
                    .callConstructor(Thread.class, Runnable.class)
                    .orShould()
                    .callMethod(Thread.class, "ofPlatform")
                    .orShould()
                    .callMethod(Thread.class, "ofVirtual")
                    .orShould()
                    .dependOnClassesThat()
                    .areAssignableTo(java.util.concurrent.Executor.class)
                    .orShould()
                    .dependOnClassesThat()
                    .belongToAnyOf(java.util.concurrent.Executors.class, java.util.Timer.class);

    @ArchTest
    static final ArchRule never3MessagesStopAtTheCodecs =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "io.jarnetes.etcd.server..",
                            "io.jarnetes.etcd.client..",
                            "io.jarnetes.etcd.access..",
                            "io.jarnetes.etcd.ctl..",
                            "io.jarnetes.etcd.extras..",
                            "io.jarnetes.etcd.proto..",
                            "io.jarnetes.etcd.rpc..",
                            // The codecs of stored data.
                            "io.jarnetes.etcd.storage.alarm..",
                            "io.jarnetes.etcd.storage.auth..",
                            "io.jarnetes.etcd.storage.lease..",
                            "io.jarnetes.etcd.storage.membership..",
                            "io.jarnetes.etcd.storage.snap..",
                            "io.jarnetes.etcd.storage.wal..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.etcd.proto..");

    @ArchTest
    static final ArchRule never4OnlyStorageSpeaksToEtcd =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.apiserver..")
                    .and()
                    .resideOutsideOfPackage("io.jarnetes.apiserver.server.storage..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.etcd.client..");

    @ArchTest
    static final ArchRule never4TheApiserverKnowsNoMember =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.apiserver..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.jarnetes.etcd.server..",
                            "io.jarnetes.etcd.storage..",
                            "io.jarnetes.etcd.raft..");

    @ArchTest
    static final ArchRule never11TheReadOnlyApiHasNothingThatDials =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.apiserver.server.readonly..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.jarnetes.net..",
                            "io.jarnetes.apiserver.server",
                            "..server.admission.*..",
                            "..server.aggregation..",
                            "..server.authentication.jwt..",
                            "..server.authorization.modes..",
                            "..server.nodes..",
                            "..server.reviews..",
                            "..server.webhook..");

    @ArchTest
    static final ArchRule never5PackagesFormNoCycles =
            slices().matching("io.jarnetes.apiserver.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule never5OnlyTheCompositionRootImportsTheLab =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.apiserver..")
                    .and()
                    .resideOutsideOfPackages(
                            "io.jarnetes.apiserver.server", "io.jarnetes.apiserver.server.lab")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.apiserver.server.lab");

    @ArchTest
    static final ArchRule never5RegistryAndStorageKnowNoEndpoints =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.jarnetes.apiserver.server.registry..",
                            "io.jarnetes.apiserver.server.storage..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.apiserver.server.endpoints..");

    @ArchTest
    static final ArchRule never5AdmissionReadsThroughListers =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.apiserver.server.admission..")
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(
                                            "io.jarnetes.apiserver.server.registry",
                                            "io.jarnetes.apiserver.server.registry.generic")
                                    .and(
                                            nameMatching(
                                                    ".*\\.(Registry|RegistryTable|Updater|Deleter|\\w*Store)")))
                    .orShould()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.apiserver.server.endpoints..");

    @ArchTest
    static final ArchRule never6ControllersSpeakHttpOnly =
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            "io.jarnetes.kubeclient..",
                            "io.jarnetes.controllermanager..",
                            "io.jarnetes.scheduler..",
                            "io.jarnetes.node..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.jarnetes.apiserver..", "io.jarnetes.etcd..");

    @ArchTest
    static final ArchRule never6ControllerManagerStandsAlone =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.controllermanager..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.jarnetes.scheduler..", "io.jarnetes.node..");

    @ArchTest
    static final ArchRule never6SchedulerStandsAlone =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.scheduler..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("io.jarnetes.controllermanager..", "io.jarnetes.node..");

    @ArchTest
    static final ArchRule never6NodesStandAlone =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.node..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.jarnetes.controllermanager..", "io.jarnetes.scheduler..");

    @ArchTest
    static final ArchRule never6WhatTheyShareKnowsNone =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.kubeclient..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.jarnetes.controllermanager..",
                            "io.jarnetes.scheduler..",
                            "io.jarnetes.node..");

    @ArchTest
    static final ArchRule never7PkiImportsOnlyText =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.pki..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.jarnetes..")
                                    .and(resideOutsideOfPackage("io.jarnetes.pki.."))
                                    .and(resideOutsideOfPackage("io.jarnetes.os.."))
                                    .and(resideOutsideOfPackage("io.jarnetes.text..")));

    @ArchTest
    static final ArchRule never7PkiHasFewUsers =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "io.jarnetes.pki..",
                            "io.jarnetes.launcher..",
                            "io.jarnetes.backup.open",
                            "io.jarnetes.cluster..",
                            "io.jarnetes.status..",
                            "io.jarnetes.challenges..",
                            "io.jarnetes.testhost..",
                            "io.jarnetes.etcd.server..",
                            "io.jarnetes.apiserver.server..",
                            "io.jarnetes.controllermanager..",
                            "io.jarnetes.scheduler")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.pki..");

    @ArchTest
    static final ArchRule never7BaseImportsNoRoom =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.base..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(ROOMS);

    @ArchTest
    static final ArchRule never8NoStaticMutableState =
            fields().that()
                    .areStatic()
                    .and()
                    .areDeclaredInClassesThat()
                    .resideOutsideOfPackage("io.jarnetes.etcd.proto..")
                    .and()
                    .areDeclaredInClassesThat()
                    .resideOutsideOfPackage("io.jarnetes.etcd.rpc..")
                    .should()
                    .beFinal()
                    .allowEmptyShould(true);

    /** A final field of these types is still mutable. */
    @ArchTest
    static final ArchRule never8NoStaticMutableObjects =
            noFields()
                    .that()
                    .areStatic()
                    .and()
                    .areDeclaredInClassesThat()
                    .resideOutsideOfPackages("io.jarnetes.etcd.proto..", "io.jarnetes.etcd.rpc..")
                    .should()
                    .haveRawType(resideInAPackage("java.util.concurrent.atomic"))
                    .orShould()
                    .haveRawType(assignableTo(java.util.concurrent.ConcurrentMap.class))
                    .orShould()
                    .haveRawType(assignableTo(ThreadLocal.class))
                    .orShould()
                    .haveRawType(assignableTo(java.util.AbstractCollection.class))
                    .orShould()
                    .haveRawType(assignableTo(java.util.AbstractMap.class));

    @ArchTest
    static final ArchRule never8NoServiceLocator =
            noClasses().should().dependOnClassesThat().belongToAnyOf(java.util.ServiceLoader.class);

    /** Every package is a slice of its own, and so are its subpackages. */
    @ArchTest
    static final ArchRule never9NoCyclesBetweenPackagesOfEtcd =
            slices().matching("io.jarnetes.etcd.(**)").should().beFreeOfCycles();

    /**
     * A class in docs/dev/source.md, written with the end of its package: {@code storage/Cacher}.
     */
    private static final Pattern NAMED_CLASS = Pattern.compile("`((?:[a-z0-9]+/)*[A-Z]\\w+)`");

    @ArchTest
    static void theSourcePageNamesWhatIsThere(JavaClasses classes) throws IOException {
        List<String> there =
                classes.stream().map(each -> each.getName().replace('.', '/')).toList();
        List<String> named =
                NAMED_CLASS
                        .matcher(Files.readString(Checkout.path("docs/dev/source.md")))
                        .results()
                        .map(found -> "/" + found.group(1))
                        .toList();
        assertThat(named).hasSizeGreaterThan(30);
        assertThat(named)
                .allSatisfy(name -> assertThat(there).anyMatch(each -> each.endsWith(name)));
    }
}
