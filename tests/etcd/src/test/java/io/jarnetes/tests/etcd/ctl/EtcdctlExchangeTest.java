package io.jarnetes.tests.etcd.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.ctl.transcript.EtcdctlTranscriptTest;
import io.jarnetes.etcd.ctl.transcript.Play;
import io.jarnetes.etcd.server.start.Hand;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** This project's etcdctl and upstream's must print the same about upstream's members. */
@Tag("etcd")
class EtcdctlExchangeTest {
    /** The files for which 3.4 prints the same as 3.5. */
    private static final Set<String> OLD_THEMES = Set.of("keys", "leases", "txn");

    /** Commands that 3.4 doesn't know, or whose output differs there. */
    private static final Set<String> SINCE_35 =
            Set.of(
                    "get k --prefix --count-only",
                    "get k --prefix --count-only -w fields",
                    "get k --prefix --count-only -w json",
                    "get k --keys-only --count-only",
                    "del k1 k3 --range",
                    "lease nothing");

    @TempDir Path folder;

    static Stream<Arguments> themes() {
        return EtcdctlTranscriptTest.names().flatMap(EtcdctlExchangeTest::versions);
    }

    private static Stream<Arguments> versions(String name) {
        return Stream.of("3.6", "3.5.30", "3.5.16", "3.4.23")
                .filter(version -> !version.startsWith("3.4") || OLD_THEMES.contains(name))
                .map(version -> Arguments.of(name, version));
    }

    @ParameterizedTest(name = "{0} with {1}")
    @MethodSource("themes")
    void outputIsTheSameAsUpstreams(String name, String version) throws IOException {
        String minor = version.equals("3.6") ? "3.6" : "3.5";
        List<String> commands =
                Play.commands(EtcdctlTranscriptTest.COMMANDS.resolve(name + ".txt"), minor).stream()
                        .filter(line -> !version.equals("3.4.23") || !SINCE_35.contains(line))
                        .toList();
        String theirs = said(new Ctl.Theirs(version), version, commands, "theirs");
        String ours = said(new Ctl.Ours(minor), version, commands, "ours");
        EtcdctlTranscriptTest.keep(name + "-" + version + "-theirs", theirs);
        EtcdctlTranscriptTest.keep(name + "-" + version + "-ours", ours);
        assertThat(ours).isEqualTo(theirs);
    }

    /**
     * Runs the commands and returns their output. Each run has its own member, because the commands
     * change it.
     */
    private String said(Ctl ctl, String version, List<String> commands, String where) {
        Path own = folder.resolve(where);
        Place place = Place.cluster(own, 1).getFirst();
        ServerProgram theirs = ServerProgram.theirs(version);
        try (Server server = Server.start(theirs, place);
                Hand hand = server.hand()) {
            if (version.equals("3.6")) {
                // From then on, snapshots contain the storage version.
                server.until("the storage version", () -> hand.storageVersion(theirs));
            }
            String said = EtcdctlTranscriptTest.play(ctl, place, own).all(commands);
            server.end(false);
            return withoutLog(withoutDialErrors(said), version);
        }
    }

    /**
     * Upstream logs why it couldn't connect only if it has tried within the command's time limit,
     * which depends on the machine's load. {@link EtcdctlTranscriptTest} checks those causes.
     */
    private static String withoutDialErrors(String said) {
        return said.replaceAll("(?m)latest balancer error: .*\"}$", "context deadline exceeded\"}");
    }

    /**
     * Adapts log lines, which differ between versions. Since about 3.5.17 they contain a peer. In
     * 3.4 they have another form, so they are removed.
     */
    private static String withoutLog(String said, String version) {
        return switch (version) {
            case "3.5.16" -> said.replaceAll(",\"peer\":\"[^\"]*\"", "");
            case "3.4.23" -> said.replaceAll("2> \\{\"level\".*\n", "");
            default -> said;
        };
    }
}
