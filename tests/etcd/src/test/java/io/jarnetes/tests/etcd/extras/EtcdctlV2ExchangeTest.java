package io.jarnetes.tests.etcd.extras;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.ctl.transcript.EtcdctlTranscriptTest;
import io.jarnetes.etcd.ctl.transcript.Play;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.extras.EtcdctlV2;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code ETCDCTL_API=2}: this project's etcdctl must print the same as upstream's, and upstream's
 * must print the same about both implementations' members.
 */
@Tag("etcd")
class EtcdctlV2ExchangeTest {
    private static final Path COMMANDS = Path.of("src/test/testdata/etcdctl-v2");

    @TempDir Path folder;

    /** An etcdctl that always speaks v2. */
    private record Speaking2(Ctl ctl) implements Ctl {
        @Override
        public Running start(List<String> args, Map<String, String> env, String input) {
            Map<String, String> all = new HashMap<>(env);
            all.put("ETCDCTL_API", "2");
            return ctl.start(args, all, input);
        }
    }

    static Stream<Arguments> themes() {
        return Stream.of(
                Arguments.of("3.4.23", "keys"),
                Arguments.of("3.4.23", "members"),
                Arguments.of("3.4.23", "users"),
                Arguments.of("3.5.30", "keys"),
                Arguments.of("3.5.30", "members"),
                Arguments.of("3.5.30", "users"));
    }

    @ParameterizedTest
    @MethodSource("themes")
    void outputIsTheSameAsUpstreams(String version, String theme) {
        List<String> commands = Play.commands(COMMANDS.resolve(theme + ".txt"), version);
        ServerProgram upstream = ServerProgram.theirs(version);
        Ctl debian = new Ctl.Theirs(version);
        String theirs = said(debian, upstream, commands, "theirs");
        assertThat(
                        said(
                                new Ctl.Ours("3.5", in -> new EtcdctlProgram(in, EtcdctlV2::run)),
                                upstream,
                                commands,
                                "ours"))
                .isEqualTo(theirs);
        assertThat(
                        said(
                                debian,
                                ServerProgram.ours("3.5").with(new EtcdExtras()),
                                commands,
                                "at-ours"))
                .isEqualTo(theirs);
    }

    private String said(Ctl ctl, ServerProgram serverProgram, List<String> commands, String where) {
        Path own = folder.resolve(where);
        Place place = Place.cluster(own, 1).getFirst();
        try (Server server =
                Server.start(
                        serverProgram, place, "--enable-v2", "--strict-reconfig-check=false")) {
            String said = EtcdctlTranscriptTest.play(new Speaking2(ctl), place, own).all(commands);
            server.end(false);
            // 3.4 has no separate exit status for bad arguments, and links to an older address of
            // the documentation.
            return said.replace("= 128\n", "= 1\n").replace("blob/master", "blob/main");
        }
    }
}
