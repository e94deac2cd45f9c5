package io.jarnetes.etcd.ctl.transcript;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This project's etcdctl must print the same as upstream's did for the same commands on this
 * project's member. {@code -Drewrite=true} runs them with upstream's etcdctl again; {@code
 * -Dtheme=keys} runs only one file.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the transcripts have Unix's paths and programs")
public class EtcdctlTranscriptTest {
    public static final Path COMMANDS = Checkout.path("etcd/ctl/src/test/testdata/etcdctl");
    private static final boolean REWRITE = Boolean.getBoolean("rewrite");

    @TempDir Path folder;

    static Stream<Arguments> themes() {
        return names().flatMap(name ->
                Stream.of("3.7", "3.6", "3.5").map(version -> Arguments.of(name, version)));
    }

    public static Stream<String> names() {
        String[] files = COMMANDS.toFile().list((_, name) -> name.endsWith(".txt"));
        return Stream.of(java.util.Objects.requireNonNull(files))
                .sorted()
                .map(name -> name.replace(".txt", ""))
                .filter(name -> name.matches(System.getProperty("theme", ".*")));
    }

    @ParameterizedTest(name = "{0} at {1}")
    @MethodSource("themes")
    void outputMatchesTheTranscriptOfUpstream(String name, String version) throws IOException {
        Path recorded = COMMANDS.resolve(version).resolve(name + ".txt");
        List<String> commands = Play.commands(COMMANDS.resolve(name + ".txt"), version);
        Place place = Place.cluster(folder, 1).getFirst();
        try (Server server = Server.start(ServerProgram.ours(version), place)) {
            Ctl ctl = REWRITE ? new Ctl.Theirs(peer(version)) : new Ctl.Ours(version);
            String said = play(ctl, place, folder).all(commands);
            if (REWRITE) {
                Files.createDirectories(recorded.getParent());
                Files.writeString(recorded, said);
            } else {
                keep(name + "-" + version, said);
                assertThat(said).isEqualTo(Files.readString(recorded, UTF_8));
            }
            server.end(false);
        }
    }

    /** Writes the output to a file, so that differences can be shown with diff. */
    public static void keep(String name, String said) throws IOException {
        Path folder = Files.createDirectories(Path.of("target/transcripts"));
        Files.writeString(folder.resolve(name + ".txt"), said);
    }

    static String peer(String version) {
        return version.equals("3.5") ? "3.5.30" : version;
    }

    public static Play play(Ctl ctl, Place place, Path folder) {
        String address = "127.0.0.1:" + place.clientPort();
        return new Play(
                ctl,
                Map.of("ENDPOINT", "http://" + address, "ADDRESS", address, "TMP", "" + folder),
                new Plain(
                        Map.of(
                                address,
                                "ADDRESS",
                                "127.0.0.1:" + place.peerPort(),
                                "PEER",
                                folder.toString(),
                                "FOLDER")));
    }
}
