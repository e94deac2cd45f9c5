package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The rules of docs/dev/modules.md for etcd's extras and for gRPC. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class EtcdArchitectureTest {
    private static final String[] USERS_OF_STUBS = {
        "io.jarnetes.etcd.proto..",
        "io.jarnetes.etcd.server.v3rpc..",
        "io.jarnetes.etcd.client",
        "io.jarnetes.etcd.extras.proxy",
        "io.jarnetes.etcd.extras.discovery"
    };

    @ArchTest
    static final ArchRule onlyThoseThatStartEtcdImportTheExtras =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            "io.jarnetes.etcd.extras..",
                            "io.jarnetes.cluster..",
                            "io.jarnetes.launcher..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.jarnetes.etcd.extras..");

    @ArchTest
    static final ArchRule never3StubsStopAtServicesAndClients =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(USERS_OF_STUBS)
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "io\\.grpc\\.stub\\..*|io\\.jarnetes\\.etcd\\.proto\\..*Grpc(\\$.*)?");

    @ArchTest
    static final ArchRule never3GrpcStopsAtTheTransports =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(USERS_OF_STUBS)
                    .and()
                    .resideOutsideOfPackages(
                            "io.jarnetes.etcd.rpc",
                            "io.jarnetes.etcd.client.grpc",
                            "io.jarnetes.etcd.server.grpc",
                            "io.jarnetes.etcd.server.gateway")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.grpc..");

    /** Tests have grpc-java's transport on their class path, but the jar doesn't. */
    @ArchTest
    static final ArchRule never3OnlyThePublicApiOfGrpcJavaIsUsed =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "io\\.grpc\\.(netty|internal|util|Internal|ManagedChannel|ServerBuilder).*");

    @ArchTest
    static final ArchRule never3TheRulesOfTheWireNeedOnlyTheJdk =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.etcd.rpc.wire")
                    .should()
                    .dependOnClassesThat()
                    .resideOutsideOfPackages(
                            "io.jarnetes.etcd.rpc.wire", "java..", "org.jspecify..");
}
