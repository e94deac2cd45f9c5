package io.jarnetes.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.SecretivePolicy;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.directory.StateWriter;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.ManifestWriter;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberAdvice;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test supplies etcd's member lists. No member runs, and no URL is dialled. */
@SuppressWarnings("NullAway.Init") // set before each test
class MembershipTest {

    @TempDir Path dir;
    private final Map<Long, Member> members = new TreeMap<>();
    private final Set<Long> removed = new HashSet<>();
    private final List<String> notices = new ArrayList<>();
    private long index;
    private boolean authEnabled;
    private CommandLines lines;
    private Membership membership;
    private StateWriter state;

    @BeforeEach
    void threeMembers() throws IOException {
        ClusterSpec options = ClusterSpec.ephemeral(dir);
        Ports ports = Ports.choose(options, Ports.NONE);
        try (DataDirectory directory = DataDirectory.open(dir)) {
            state = directory.begin(notices::add);
            directory.remember(options, ports, null);
        }
        lines = new CommandLines(options, ports, "id");
        membership =
                new Membership(
                        Policy.USUAL,
                        lines,
                        () -> authEnabled,
                        notices::add,
                        state::apply,
                        () -> {});
        for (CommandLines.Member each : lines.members()) {
            long id = members.size() + 1L;
            members.put(id, started(id, each.name(), each.peerUrl()));
            Path wal = Files.createDirectories(MemberData.wal(each.folder()));
            Files.createFile(wal.resolve("0000000000000000-0000000000000000.wal"));
        }
        membership.follow(list());
    }

    private static Member started(long id, String name, String url) {
        return new Member(id, name, List.of(url), List.of("published"), false);
    }

    private MemberList list() {
        return new MemberList(7, ++index, List.copyOf(members.values()), Set.copyOf(removed));
    }

    private void set(Member member) {
        members.put(member.id(), member);
        membership.follow(list());
    }

    private void add(long id, String... urls) {
        set(new Member(id, "", List.of(urls), List.of(), false));
    }

    private void remove(long id) {
        members.remove(id);
        removed.add(id);
        membership.follow(list());
    }

    private String freeUrl() {
        return lines.peerUrl(
                Ports.firstFree(ClusterSpec.LOOPBACK, TestPorts.take(1), lines.ports()::has));
    }

    private void refused(String name, String... words) {
        assertThatThrownBy(() -> membership.admit(name)).hasMessageContainingAll(words);
        assertThat(lines.isMember(name)).isFalse();
    }

    @Test
    void aReplacementNeedsAnAdditionAndAnEmptyFolder() throws IOException {
        assertThat(Remembered.read(dir).ports().membersChanged()).isFalse();
        String url = lines.members().getFirst().peerUrl();
        remove(1);
        refused("etcd-1", "hasn't been added again", "old member's data", "member add etcd-1");
        add(0xa, url);
        refused("etcd-1", "member a was added", "old member's data");
        assertThat(unstarted().getFirst().commands()).hasSize(2);
        membership.admitReplacements();
        assertThat(lines.isMember("etcd-1")).isFalse();

        Folders.delete(dir.resolve("etcd-1"));
        assertThat(unstarted().getFirst().commands()).hasSize(1);
        membership.admitReplacements();
        assertThat(membership.starting("etcd-1", true)).as("joins").isTrue();
        assertThat(unstarted()).isEmpty();
    }

    @Test
    void aCopiedManifestDoesNotMakeAnotherMembersDataOld() throws IOException {
        Manifests.enable(dir, false);
        Manifests manifests = Manifests.of(dir).orElseThrow();
        Manifest third =
                new ManifestWriter(manifests)
                        .update("etcd-3", "etcd", List.of("--data-dir=" + dir.resolve("etcd-3")));
        Files.writeString(
                manifests.file("etcd-4"), third.text().replace("name: etcd-3", "name: etcd-4"));
        add(0xa, freeUrl());
        refused("etcd-4", "belongs to etcd-3; give etcd-4 its own folder");
        assertThat(unstarted().getFirst().commands()).containsExactly(Cures.startMember("etcd-4"));
    }

    @Test
    void aMemberOnANewPortIsOfferedANameWithoutAFolder() {
        remove(1);
        add(0xa, freeUrl());
        assertThat(unstarted().getFirst().name()).isEqualTo("etcd-4");
    }

    @Test
    void peerUrlsThatCannotWorkAreNamed() throws IOException {
        add(0xa, "https://etcd-4.invalid:2380");
        refused("etcd-4", "listen at https://127.0.0.1:PORT", "member update a ");
        add(0xa, freeUrl().replace("https", "http"));
        refused("etcd-4", "speak https");
        add(0xa, freeUrl(), freeUrl());
        refused("etcd-4", "only one");
        add(0xa, lines.etcdEndpoints().getFirst());
        refused("etcd-4", "in use");
        add(0xa, lines.peerUrl(99_999));
        refused("etcd-4", "not permitted");
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            add(0xa, lines.peerUrl(busy.getLocalPort()));
            refused("etcd-4", "in use");
        }
        remove(2);
        remove(3);
        add(0xa, "https://etcd-4.invalid:2380");
        refused(
                "etcd-4",
                "no quorum",
                "snapshot save survivors-1",
                "snapshot restore",
                "member add etcd-4");
    }

    @Test
    void membersStartInTheOrderOfTheirAdditionAndOtherProcessesSeeThem() {
        String first = freeUrl();
        String second = freeUrl();
        add(0xb, first);
        set(new Member(0xa, "", List.of(second), List.of(), true));
        assertThat(membership.nameHint().orElseThrow()).contains("member start etcd-4");
        membership.admit("etcd-5");
        assertThat(membership.initialCluster()).contains("etcd-5=" + first, "a=" + second);
        membership.admit("etcd-12");
        assertThat(lines.etcdEndpoints()).as("without the learner").hasSize(4);
        set(started(0xa, "etcd-12", second));
        assertThat(lines.etcdEndpoints()).hasSize(5);
        remove(1);
        assertThat(CommandLines.ofLastStart(dir).members())
                .isEqualTo(lines.members())
                .extracting(CommandLines.Member::name)
                .containsExactly("etcd-2", "etcd-3", "etcd-5", "etcd-12");
        try (DataDirectory directory = DataDirectory.open(dir)) {
            directory.check(ClusterSpec.ephemeral(dir).withMembers(3));
            directory.check(ClusterSpec.ephemeral(dir).withMembers(4));
            assertThatThrownBy(() -> directory.check(ClusterSpec.ephemeral(dir).withMembers(5)))
                    .hasMessageContaining("a cluster of 4 members");
        }
    }

    @Test
    void anIdThatHasRunNeverStartsEmpty() throws IOException {
        Folders.delete(dir.resolve("etcd-3"));
        assertThatThrownBy(() -> membership.starting("etcd-3", true))
                .hasMessageContainingAll(
                        "has lost its data", "member remove 3", "member add etcd-3");
        Folders.delete(dir.resolve("etcd-1"));
        assertThatThrownBy(() -> membership.starting("etcd-3", true))
                .hasMessageContainingAll("no quorum", "`jarnetes status");
    }

    @Test
    void withAuthenticationTheCommandsRunAsRoot() {
        authEnabled = true;
        refused("etcd-4", "run `jarnetes pki etcd-root", "member add etcd-4", "root.crt");
    }

    @Test
    void aPolicyCanGiveReasonsWithoutRecipes() throws IOException {
        membership =
                new Membership(
                        new SecretivePolicy(),
                        lines,
                        () -> authEnabled,
                        notices::add,
                        state::apply,
                        () -> {});
        membership.follow(list());
        Folders.delete(dir.resolve("etcd-3"));
        List<String> said = new ArrayList<>();
        assertThatThrownBy(() -> membership.starting("etcd-3", true))
                .hasMessageContaining("has lost its data")
                .satisfies(e -> said.add(e.toString()));
        remove(1);
        assertThatThrownBy(() -> membership.admit("etcd-1"))
                .hasMessageContaining("old member's data")
                .satisfies(e -> said.add(e.toString()));
        add(0xa, freeUrl());
        set(started(2, "etcd-2", lines.apiserverUrl()));
        said.add(notices.getFirst());
        said.add(membership.nameHint().orElseThrow());
        assertThat(unstarted().getFirst().commands()).isEmpty();
        for (String text : said) {
            assertThat(text)
                    .contains(SecretivePolicy.HINT)
                    .doesNotContain("jarnetes etcdctl", "member start", "replaced", "restore");
        }
    }

    @Test
    void aLearnerIsReplacedByALearnerAndOnlyEtcdsFilesAreMoved() throws IOException {
        CommandLines.Member third = lines.members().getLast();
        set(new Member(3, "etcd-3", List.of(third.peerUrl()), List.of("published"), true));
        Folders.delete(MemberData.wal(third.folder()));
        String move = ShellSyntax.current().move(third.files(), dir.resolve("old-etcd-3-1"));
        assertThatThrownBy(() -> membership.starting("etcd-3", true))
                .hasMessageContainingAll("`" + move + "`", " --learner`");
    }

    @Test
    void anUpdateIsFollowedUnlessItIsUnusableOrOutdated() {
        MemberList outdated = list();
        String url = freeUrl();
        set(started(1, "etcd-1", url));
        membership.follow(outdated);
        assertThat(lines.members().getFirst().peerUrl()).isEqualTo(url);
        set(started(1, "etcd-1", lines.apiserverUrl()));
        assertThat(lines.members().getFirst().peerUrl()).isEqualTo(url);
        assertThat(notices)
                .singleElement()
                .asString()
                .contains("keeps its port", "member update 1 ", url);
    }

    @Test
    void aPeerUrlOnAUsualClientPortDoesNotPreventTheNextStart() throws IOException {
        List<MemberSlot> slots = List.of(new MemberSlot(2, 32379, 22379, MemberSlot.Role.VOTER));

        assertThat(Ports.plan(ClusterSpec.usual(dir), Ports.NONE.withMembers(slots)).members())
                .isEqualTo(slots);
    }

    @Test
    void addedMembersPreferThePortsThatTheToolsShellForwards() {
        assertThat(Ports.clientPortsFor(ClusterSpec.usual(dir).withMembers(1), 4, 0))
                .startsWith(42379, 52379);
        assertThat(Ports.clientPortsFor(ClusterSpec.usual(dir), 9, 52379)).startsWith(52379, 2379);
        assertThat(Ports.clientPortsFor(ClusterSpec.ephemeral(dir), 4, 0)).isEmpty();
    }

    private List<MemberAdvice> unstarted() {
        return StateFile.read(dir).members().unstarted().stream()
                .map(advice -> MemberFolders.clearing(dir, advice))
                .toList();
    }
}
