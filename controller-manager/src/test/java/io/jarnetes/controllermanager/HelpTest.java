package io.jarnetes.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Invocation;
import io.jarnetes.controllermanager.framework.World;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelpTest {

    private static String run(String... args) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int status =
                new KubeControllerManager()
                        .run(
                                new Invocation(
                                        List.of(args),
                                        Map.of(),
                                        out,
                                        out,
                                        CompletableFuture.completedFuture(null)));
        return status + "\n" + bytes.toString(StandardCharsets.UTF_8);
    }

    @Test
    void listsEffectiveFlagsBeforeIgnoredOnes() throws Exception {
        String help = run("--help");
        int others = help.indexOf("are accepted and have no effect:");
        assertThat(help.substring(0, others))
                .contains("Connection flags:", "Leader election flags:", "Controller flags:")
                .contains("--concurrent-deployment-syncs int")
                .contains("--node-monitor-grace-period duration")
                .doesNotContain("cloud-provider");
        assertThat(help.substring(others)).contains("--cloud-provider", "--cluster-name");
        assertThat(help.lines()).noneMatch(line -> line.endsWith("without effect"));
    }

    @Test
    void aCloudProviderIsRefusedAsInUpstream() throws Exception {
        assertThat(run("--cloud-provider=aws"))
                .startsWith("1\n")
                .contains("was specified, but built-in cloud providers are disabled");
    }

    @Test
    void zeroWorkersAreRejected() throws Exception {
        try (World world = new World()) {
            String master = world.server().config().server();
            assertThat(run("--master=" + master, "--concurrent-job-syncs=0"))
                    .contains("--concurrent-job-syncs 0: must be at least 1");
            assertThat(world.server().requests()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
''            | v=0                          | Must specify --cluster-cidr
10.0.0.0      | v=0                          | --cluster-cidr: an IP range must be
10.0.0.0/33   | v=0                          | --cluster-cidr: an IP range must be
::/48,1::/48  | v=0                          | at most one range for IPv4 and one
10.0.0.0/25   | v=0                          | ipv4 24: must be from 25 to 32
fd00::/32     | v=0                          | ipv6 64: must be from 32 to 48
10.0.0.0/8    | node-cidr-mask-size=33       | size 33: must be from 8 to 32
10.0.0.0/8    | node-cidr-mask-size-ipv6=64  | single-stack IPv4 cluster
fd00::/48     | node-cidr-mask-size-ipv4=24  | single-stack IPv6 cluster
::/48,1.0.0.0/8 | node-cidr-mask-size=24     | not allowed with dual-stack
10.0.0.0/8    | service-cluster-ip-range=x   | --service-cluster-ip-range: an IP
10.0.0.0/8    | cidr-allocator-type=Cloud    | only RangeAllocator
""")
    void badRangesAreRejected(String range, String flag, String error) throws Exception {
        try (World world = new World()) {
            assertThat(
                            run(
                                    "--master=" + world.server().config().server(),
                                    "--allocate-node-cidrs",
                                    "--cluster-cidr=" + range,
                                    "--" + flag))
                    .startsWith("1\n")
                    .contains(error);
            assertThat(world.server().requests()).isZero();
        }
    }
}
