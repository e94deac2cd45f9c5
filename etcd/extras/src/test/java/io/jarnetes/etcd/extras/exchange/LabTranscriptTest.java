package io.jarnetes.etcd.extras.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.ctl.exchange.Ctl;
import io.jarnetes.etcd.ctl.transcript.EtcdctlTranscriptTest;
import io.jarnetes.etcd.ctl.transcript.Plain;
import io.jarnetes.etcd.ctl.transcript.Play;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.extras.EtcdctlV2;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.etcd.server.start.Servers;
import io.jarnetes.etcd.storage.membership.Member;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Labs for etcd 3.5, with the commands of real workshops and articles: this project's etcdctl must
 * print the same about this project's members as upstream's did about its own. {@code
 * -Drewrite=true} runs them with upstream's again.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the transcripts have Unix's paths")
class LabTranscriptTest {
    private static final Path LABS = Path.of("src/test/testdata/labs");
    private static final boolean REWRITE = Boolean.getBoolean("rewrite");
    private static final String UPSTREAM = "3.5.30";

    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({"workshop, 3", "three-members, 3", "tour, 1", "configured, 1", "deep-dive, 1"})
    void outputMatchesTheTranscriptOfUpstream(String lab, int members) throws IOException {
        Path recorded = LABS.resolve("said").resolve(lab + ".txt");
        List<String> commands = Play.commands(LABS.resolve(lab + ".txt"), "3.5");
        List<Place> places = Place.cluster(folder, members);
        ServerProgram serverProgram =
                REWRITE
                        ? ServerProgram.theirs(UPSTREAM)
                        : ServerProgram.ours("3.5").with(new EtcdExtras());
        Ctl ctl =
                REWRITE
                        ? new Ctl.Theirs(UPSTREAM)
                        : new Ctl.Ours("3.5", in -> new EtcdctlProgram(in, EtcdctlV2::run));
        // A member may be added as soon as the others have started.
        try (Servers servers =
                Servers.start(
                        serverProgram, places, "--enable-v2", "--strict-reconfig-check=false")) {
            String said = plain(play(ctl, places).all(commands));
            if (REWRITE) {
                Files.writeString(recorded, said);
            } else {
                EtcdctlTranscriptTest.keep("lab-" + lab, said);
                assertThat(said).isEqualTo(Files.readString(recorded, UTF_8));
            }
        }
    }

    private Play play(Ctl ctl, List<Place> places) {
        Place first = places.getFirst();
        Place last = places.getLast();
        Map<String, String> names = new HashMap<>(Map.of(folder.toString(), "FOLDER"));
        for (Place place : places) {
            names.put("127.0.0.1:" + place.clientPort(), "ADDRESS-" + place.name());
            names.put("127.0.0.1:" + place.peerPort(), "PEER-" + place.name());
        }
        return new Play(
                ctl,
                Map.of(
                        "ENDPOINT",
                        first.clientUrl(),
                        "ALL",
                        places.stream().map(Place::clientUrl).collect(Collectors.joining(",")),
                        "FIRST",
                        id(first),
                        "GONE",
                        id(last),
                        "PEER",
                        last.peerUrl(),
                        "TMP",
                        folder.toString()),
                new Plain(names));
    }

    private static String id(Place place) {
        List<String> urls = List.of(place.peerUrl());
        return Long.toHexString(
                Member.create(place.name(), urls, "exchange", OptionalLong.empty(), false).id());
    }

    /**
     * Removes differences between two runs of a cluster: which member is called first, the number
     * of elections, and everything but the messages in a restore's log. Completions are also
     * removed, because there is none for PowerShell here.
     */
    private static String plain(String said) {
        List<String> lines = new ArrayList<>();
        int healthy = 0;
        for (String text : said.lines().filter(l -> !l.startsWith("\tcompletion")).toList()) {
            String line =
                    text.replaceAll("^(.*(?:true|false), )\\d+, \\d+, \\d+, $", "$1N, N, N, ")
                            .replaceAll("^\"RaftTerm\" : \\d+$", "\"RaftTerm\" : N")
                            .replaceAll("\\| \\d+ \\| \\d+ \\| \\d+ \\|", "| N | N | N |")
                            .replaceAll("^2> \\S+\t(\\w+)\t\\S+\t([^\t]*).*", "2> $1 $2");
            healthy = line.contains(" is healthy: ") ? healthy + 1 : 0;
            lines.add(line);
            lines.subList(lines.size() - healthy, lines.size()).sort(null);
        }
        return String.join("\n", lines) + "\n";
    }
}
