package io.jarnetes.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import java.util.stream.Stream;

/** There is one way to dial, to call a server and to serve a page, with these exceptions. */
@ArchTag("slow")
@ArchTag("integration")
@AnalyzeClasses(
        packages = "io.jarnetes",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.NoTestJars.class})
class NetworkRulesTest {
    /** The packages' Java runtime doesn't have the modules of the first two. */
    @ArchTest
    static final ArchRule nobodyUsesTheJdksHttp =
            noneBut()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "(java.net.http|com.sun.net.httpserver)\\..*|.*Https?URLConnection");

    @ArchTest
    static final ArchRule onlyNetDials =
            noneBut("net.dial")
                    .callCodeUnitWhere(
                            DescribedPredicate.describe(
                                    "a connection is opened",
                                    call ->
                                            call.getTarget()
                                                    .getFullName()
                                                    .matches(
                                                            "(java.net.Socket.<init>|java.nio.channels.\\w*SocketChannel.open"
                                                                    + "|io.netty.bootstrap.Bootstrap.<init>)\\(.*"
                                                                    + "|.*SocketFactory.createSocket\\((?!java.net.Socket).*")));

    /** Raft's messages and the renewals of leases can't wait for a thread that blocks. */
    @ArchTest
    static final ArchRule onlyPeersAndKubeClientHaveClientsOfTheirOwn =
            noneBut("etcd.server.net", "kubeclient.http")
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "io.netty..*\\.Http(ClientCodec|RequestEncoder|ResponseDecoder)");

    /** Their ports also carry HTTP/2, gRPC or raft's streams. */
    @ArchTest
    static final ArchRule onlyEtcdAndTheApiServerHaveServersOfTheirOwn =
            noneBut("net.server", "apiserver.server.http", "etcd.server.http", "etcd.server.peer")
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "io.netty..*\\.Http(ServerCodec|RequestDecoder|ResponseEncoder)");

    @ArchTest
    static final ArchRule netImportsNoRoom =
            noClasses()
                    .that()
                    .resideInAPackage("io.jarnetes.net..")
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching("io.jarnetes\\.(?!(net|base|text|os)\\.).*");

    /** The load generators aren't in the jar, so the rules leave them out. */
    private static ClassesShould noneBut(String... packages) {
        return noClasses()
                .that()
                .resideOutsideOfPackages(
                        Stream.concat(Stream.of("benchmarks"), Stream.of(packages))
                                .map(name -> "io.jarnetes." + name + "..")
                                .toArray(String[]::new))
                .should();
    }
}
