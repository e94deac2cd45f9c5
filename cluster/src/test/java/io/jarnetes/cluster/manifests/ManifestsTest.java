package io.jarnetes.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestsTest {

    private static final String ETCD = "etcd-1";

    @TempDir Path top;
    private String folder = "my data";

    private Manifests manifests() {
        return new Manifests(top.resolve(folder));
    }

    private Path in(String name) {
        return manifests().dir().resolve(name);
    }

    private List<String> line(String... flags) {
        return Stream.concat(Stream.of("--data-dir=" + in(ETCD)), Stream.of(flags)).toList();
    }

    private Manifest start(String... flags) {
        return new ManifestWriter(manifests()).update(ETCD, "etcd", line(flags));
    }

    private void edit(String old, String now) throws IOException {
        Path file = manifests().file(ETCD);
        assertThat(file).content().contains(old);
        Files.writeString(file, Files.readString(file).replace(old, now));
    }

    private List<String> warnings() {
        return new ManifestReview(manifests()).warnings(manifests().files(), List.of(ETCD));
    }

    @Test
    void aPathThroughTheLinkMeansThisDirectoryWhereverTheLinkLeads() throws IOException {
        start();
        edit(folder, Manifests.LINK);
        assertThat(manifests().path(ETCD, Manifests.DATA_DIR)).contains(in(ETCD));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data-dir=", "mountPath: ", " path: "})
    void theLinkAndTheDirectoryCanBeMixed(String place) throws IOException {
        folder = "data";
        start();
        edit(place + in(""), place + top.resolve(Manifests.LINK));
        assertThat(manifests().path(ETCD, Manifests.DATA_DIR)).contains(in(ETCD));
        assertThat(faultsOnARealNode()).isEmpty();
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aPathThroughTheLinkMovesWithTheDirectory() throws IOException {
        start();
        edit(folder, Manifests.LINK);
        Files.move(manifests().dir(), Files.createDirectory(top.resolve("other")).resolve("moved"));
        folder = "other/moved";
        start();
        assertThat(Manifests.memberFolder(manifests().dir(), ETCD)).isEqualTo(in(ETCD));
    }

    @Test
    void aRemovedMembersManifestStaysAndIsCopied() {
        Manifest manifest = start();
        manifests().forget(ETCD);
        assertThat(manifest.file()).hasSameTextualContentAs(in("static-pods/removed/etcd.yaml"));
        assertThat(manifests().lastHealthy(ETCD)).doesNotExist();
    }

    @Test
    void editsCommentsAndLineEndsSurviveOtherFlags() throws IOException {
        start("--gone=1", "--port=1", "--urls=a:1,b:1", "--v=0");
        edit("--v=0", "--v=4 # mine\n    - --own=1");
        edit("a:1,b:1", "b:1,c:1");
        edit("\n", "\r\n");
        String[] next = {"--new=$1: x", "--port=2", "--urls=a:2,b:2", "--v=2"};
        Manifest manifest = start(next);
        assertThat(manifests().args(manifest))
                .containsExactlyInAnyOrderElementsOf(
                        line("--new=$1: x", "--port=2", "--urls=b:2,c:1", "--v=4", "--own=1"));
        assertThat(manifest.file())
                .content()
                .contains("# mine\r\n")
                .doesNotContainPattern("[^\r]\n");
        assertThat(
                        new ManifestWriter(manifests())
                                .describeOverrides(manifest, "etcd", line(next))
                                .orElseThrow())
                .contains("--v=4 instead of --v=2")
                .doesNotContain("--own", "--port");
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aChallengeMountsTheFileThatItGivesToEtcd() {
        start();
        Map<String, String> flags = Map.of("peer-trusted-ca-file", in("pki/ca.crt").toString());
        new ManifestWriter(manifests()).changeFlags(ETCD, flags, List.of());
        assertThat(manifests().path(ETCD, "peer-trusted-ca-file")).contains(in("pki/ca.crt"));
        assertThat(faultsOnARealNode()).isEmpty();
    }

    @Test
    void aFaultThatWasSavedAsHealthyIsStillAnEdit() throws IOException {
        start();
        edit("--data-dir=" + in(ETCD), "--data-dir=" + in("restored"));
        manifests().keep(start());
        assertThat(new ManifestReview(manifests()).recentEdits(start()))
                .containsExactly("changed --data-dir");
        assertThat(manifests().isSavedInvalid(ETCD)).isTrue();
    }

    @Test
    void anOldCopyGetsThePresentPortsEvenAsJson() throws IOException {
        String copy = start("--port=1").pod().toString();
        start("--port=2");
        Files.writeString(manifests().file(ETCD), copy);
        assertThat(start("--port=2").flag("port")).containsExactly("--port=2");
    }

    @Test
    void aMissingManifestIsNotWrittenAgain() throws IOException {
        Files.delete(start().file());
        assertThatThrownBy(this::start).hasMessageContaining("no manifest");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'  hostNetwork' | '   hostNetwork' | yaml: line",
                "kind: Pod | kind: Pods | kind: Pod",
                "- --v=0 | '- --v: 0' | cannot unmarshal object",
                "'  volumes:' | '  volume:' | Not found: \"etcd-data\"; unknown field \"spec.volume\"",
                "name: etcd-data | name: etcd-certs | Duplicate value",
                "'  name: etcd' | '  title: etcd' | metadata.name is missing"
            })
    void aBrokenManifestIsRefusedAndKept(String old, String now, String error) throws IOException {
        Files.copy(start("--v=0").file(), in("manifests/copy.yaml"));
        edit(old, now);
        assertThatThrownBy(this::start).hasMessageContainingAll("etcd.yaml", error);
        assertThat(manifests().file(ETCD)).content().contains(now);
    }

    @Test
    void anInvalidManifestThatAReleaseSavedAsHealthyStillNamesTheData() throws IOException {
        start();
        edit(ETCD, "restored");
        edit("etcd-certs", "etcd_certs");
        Files.writeString(manifests().lastHealthy(ETCD), Files.readString(manifests().file(ETCD)));
        assertThat(manifests().whyUnusable(ETCD)).contains("etcd_certs");
        assertThat(manifests().isSavedInvalid(ETCD)).isTrue();
        assertThat(Manifests.memberFolder(manifests().dir(), ETCD)).isEqualTo(in("restored"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--data-dir=", " path: ", ""})
    void theFlagOrTheVolumeChoosesTheFolder(String place) throws IOException {
        Manifests.enable(manifests().dir(), true);
        String first = start().text();
        edit(place + "/var/lib/etcd-1", place + "/var/lib/etcd-10");
        assertThat(Manifests.memberFolder(manifests().dir(), ETCD)).isEqualTo(in("etcd-10"));
        assertThat(faultsOnARealNode()).isEqualTo(place.startsWith("--") ? "--data-dir" : "");
        new ManifestWriter(manifests()).useUsualFolder(ETCD);
        assertThat(manifests().file(ETCD)).hasContent(first);
    }

    @Test
    void aMovedDirectoryUsesItsOwnFiles() throws IOException {
        start();
        edit(ETCD, "restored");
        Files.move(manifests().dir(), top.resolve("moved"));
        folder = "moved";
        assertThat(Manifests.memberFolder(manifests().dir(), ETCD)).isEqualTo(in("restored"));
        assertThat(start().text()).contains("restored").doesNotContain("my data");
    }

    @Test
    void copiesAndIdleFieldsAreReportedButHiddenFilesAreNot() throws IOException {
        Path file = start("--v=0").file();
        Files.createFile(file.resolveSibling("4913"));
        edit("--v=0", "--v=1\n    env: [{name: A, value: b}]");
        edit("  priorityClassName: system-node-critical\n", "");
        assertThat(new ManifestReview(manifests()).recentEdits(start("--v=0", "--port=2")))
                .containsExactly("--v=1 instead of --v=0");
        for (String name : List.of("a.yaml", "etcd.yaml.bak", "etcd.yaml~", ".etcd.yaml.swp")) {
            Files.copy(file, file.resolveSibling(name));
        }
        assertThat(warnings())
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("manifests/a.yaml: ignored"),
                        text ->
                                assertThat(text)
                                        .endsWith(
                                                ": spec.containers[0].env, spec.priorityClassName"),
                        text -> assertThat(text).startsWith("manifests/etcd.yaml.bak: ignored"),
                        text -> assertThat(text).startsWith("manifests/etcd.yaml~: ignored"));
    }

    @ParameterizedTest
    @CsvSource({
        "--v=0, --v=1, ''",
        "--v=0, --runtime-config=api/all=true, ''",
        "--v=0, --log-file=/dev/stdout, ''",
        "--v=0, --cert-file=/elsewhere.crt, --cert-file",
        "--v=0, --cert-file=/dev/shm/etcd.crt, --cert-file",
        "jarnetes/etcd, jarnetes/etc, image",
        "'hostNetwork: true', 'hostNetwork: false', hostNetwork",
        "'priorityClassName: system-node-critical', 'securityContext: {runAsUser: 0}', ''",
        "'priorityClassName: system-node-critical', 'securityContext: {runAsUser: 1}', securityContext",
        "'priorityClassName: system-node-critical', 'nodeSelector: {kubernetes.io/os: linux}', ''"
    })
    void someEditsWouldFailOnARealNode(String old, String now, String fault) throws IOException {
        start("--v=0");
        edit(old, now);
        assertThat(faultsOnARealNode()).isEqualTo(fault);
    }

    @Test
    void onlyACopyThatDiffersWouldFailOnARealNode() throws IOException {
        Path file = start("--v=0").file();
        Files.copy(file, file.resolveSibling("etcd.yaml~"));
        assertThat(RealNode.copies(start("--v=0"), manifests().files())).isEmpty();
        edit("--v=0", "--v=1");
        assertThat(RealNode.copies(start("--v=0"), manifests().files()))
                .extracting(Manifest::fileName)
                .containsExactly("etcd.yaml~");
    }

    private String faultsOnARealNode() {
        return new RealNode(manifests())
                .faults(manifests().find(ETCD).orElseThrow()).stream()
                        .map(RealNode.Fault::field)
                        .collect(Collectors.joining(", "));
    }

    @ParameterizedTest
    @CsvSource({
        "listen-metrics-urls, http://127.0.0.1:2, false",
        "oidc-ca-file, /other.crt, false",
        "bind-address, 0.0.0.0, false",
        "listen-client-urls, 'https://127.0.0.1:1,https://127.0.0.1:2', false",
        "listen-client-urls, https://0.0.0.0:1, false",
        "etcd-servers, https://localhost:1, false",
        "listen-client-urls, https://127.0.0.1:2, true",
        "etcd-servers, http://127.0.0.1:1, true",
        "trusted-ca-file, /other.crt, true",
        "etcd-cafile, /other.crt, true"
    })
    void onlyAnEditOfAConnectionExplainsAStalledStart(String flag, String value, boolean explains)
            throws IOException {
        String[] usual = {
            "--etcd-servers=https://127.0.0.1:1",
            "--listen-client-urls=https://127.0.0.1:1",
            "--v=0"
        };
        List<String> old = start(usual).flag(flag);
        edit(old.isEmpty() ? "--v=0" : old.getFirst(), "--" + flag + "=" + value);
        assertThat(new ManifestReview(manifests()).mayDisconnect(start(usual))).isEqualTo(explains);
    }
}
