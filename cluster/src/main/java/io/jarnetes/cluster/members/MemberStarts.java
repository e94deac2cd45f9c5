package io.jarnetes.cluster.members;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.CommandLines.Line;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.components.EtcdMembers;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.EarlierCopies;
import io.jarnetes.cluster.directory.LastRestore;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts, retires and restarts the members of a running control plane as etcd's list changes. */
public final class MemberStarts implements Switches.NewMembers, AutoCloseable {

    /** Time for a removed or moved member to answer its client and announce the commit. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final Path dir;
    private final Policy policy;
    private final CommandLines lines;
    private final Components components;
    private final EtcdMembers members;
    private final Consumer<String> notices;
    private final Runnable onEndpoints;
    private final Membership membership;
    private final ReplacedData replaced;
    private final StaleClients clients;

    /** The running members that can tell a joining one about the cluster. */
    private final Set<String> answering = ConcurrentHashMap.newKeySet();

    /** The {@code --etcd-servers} flags that {@code up} has generated. Any other is the user's. */
    private final Set<String> ourServers = ConcurrentHashMap.newKeySet();

    private @Nullable KubeApiserver apiserver;
    private volatile @Nullable Failure refusal;
    private volatile boolean following;

    /**
     * @param onEndpoints runs when the members' client URLs may have changed
     */
    public MemberStarts(
            Policy policy,
            CommandLines lines,
            Components components,
            EtcdMembers members,
            Consumer<String> notices,
            Consumer<Event> events,
            Runnable onEndpoints) {
        this.dir = lines.spec().dataDir();
        this.policy = policy;
        this.lines = lines;
        this.components = components;
        this.members = members;
        this.notices = notices;
        this.onEndpoints = onEndpoints;
        this.membership =
                new Membership(
                        policy, lines, members::isAuthEnabled, notices, events, this::changed);
        this.replaced = membership.replaced();
        this.clients = new StaleClients(lines, components, notices);
        ourServers.add(lines.etcdServersFlag());
    }

    /**
     * Reads the members' folders before anything starts. An error is thrown when they launch.
     *
     * @param fresh whether the data directory is new; a failed first start may have left logs in it
     */
    public void load(boolean fresh) {
        try {
            membership.load();
            membership.admitReplacements();
            if (!fresh && !OneCluster.hasData(dir) && hasRunBefore()) {
                LastRestore.forget(dir);
                EarlierCopies.record(dir);
                String cure =
                        "`%s` shows backups and replaced data, and any folders old-etcd-* can be restored too"
                                .formatted(Prompt.of(dir).jarnetes("snapshot", "list"));
                notices.accept(
                        "no member of etcd has data, so this is a new, empty cluster; "
                                + policy.cure(cure));
            }
        } catch (UserException e) {
            refusal = Failure.of(e);
        }
        for (MemberSlot slot : lines.ports().members()) {
            if (slot.isMember() || MemberData.exists(lines.member(slot).folder())) {
                components.add(lines.line(slot));
            }
            if (!slot.isMember()) {
                components.remove(slot.name());
            }
        }
        following = true;
    }

    private boolean hasRunBefore() {
        return Files.exists(DataDirectory.logs(dir).resolve("kube-apiserver.log"));
    }

    @Override
    public synchronized void admit(String name) {
        if (!lines.isMember(name)) {
            // The previous member of this name may still hold the ports.
            retire(name);
            if (!components.anyMemberRuns()) {
                membership.load();
            }
        }
        if (!lines.isMember(name)) {
            membership.admit(name);
        }
        addComponent(name);
    }

    /**
     * Starts the added member whose peer URL this manifest has, if there is one. It also starts a
     * dropped member that belongs again, because the survivor is back on its old data.
     *
     * @throws UserException if the added member can't start
     */
    public synchronized void join(Manifest manifest) {
        String name = manifest.key();
        // A removed member of this name holds its ports until it has been retired.
        if (!following || !isRetired(name)) {
            return;
        }
        if (lines.isMember(name) || membership.admit(new Applicant(manifest, dir))) {
            retire(name);
            addComponent(name);
            components.start(name);
        }
    }

    private void addComponent(String name) {
        components.add(lines.line(lines.slot(name).orElseThrow()));
    }

    private boolean isRetired(String name) {
        return components.statuses().stream()
                .noneMatch(status -> status.name().equals(name) && status.state() != State.REMOVED);
    }

    @Override
    public Optional<String> nameHint() {
        return membership.nameHint();
    }

    /**
     * The program for a member's next run. The user may have replaced its data since the last one.
     *
     * @throws UserException if the member must not start
     */
    public Program program(String name) {
        members.register(name);
        boolean joins;
        try {
            joins = check(name);
        } catch (UserException e) {
            logRefusal(name, e);
            throw e;
        }
        clients.starting(name, membership.mayGoBack(name));
        Path folder = Manifests.memberFolder(dir, name);
        replaced.running(name, folder);
        Program etcd =
                members.program(name, (cluster, index) -> report(name, folder, cluster, index));
        return new Run(name, etcd, joins);
    }

    /** Returns whether the member has to join the others first. */
    private boolean check(String name) {
        boolean operating = components.isOperating();
        boolean othersRun = operating && components.anyMemberRuns();
        Failure refused = refusal;
        if (!operating && refused != null) {
            throw new UserException(refused);
        }
        if (operating && !othersRun) {
            new Swap(dir).finish();
            membership.load();
        }
        return membership.starting(name, othersRun);
    }

    private void logRefusal(String name, UserException why) {
        String line =
                "%s `up` refuses to start %s: %s%n"
                        .formatted(Instant.now(), name, Sentence.of(why));
        try (OutputStream log = new Logs(DataDirectory.logs(dir)).open(name)) {
            log.write(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            notices.accept("the log of " + name + " can't be written: " + Sentence.of(e));
        }
    }

    @Override
    public Optional<String> start(String name) {
        return clients.around(() -> components.start(name));
    }

    /**
     * The clients to restart together with these components, because all running members are among
     * them and get other data. Clients stop faster while etcd still runs.
     */
    public List<String> outdatedBy(Set<String> restarted) {
        // Every poll of the manifests comes here, and the checks below parse them all many times.
        if (restarted.stream().noneMatch(MemberSlot::isName)) {
            return List.of();
        }
        List<String> outdated = clients.running();
        if (restarted.containsAll(outdated)
                || lines.members().stream()
                        .map(CommandLines.Member::name)
                        .anyMatch(name -> components.runs(name) && !restarted.contains(name))
                || restarted.stream().filter(MemberSlot::isName).noneMatch(membership::mayGoBack)) {
            return List.of();
        }
        // The members that start later needn't restart the clients again.
        replaced.forgetRuns();
        var _ = clients.announce();
        return outdated;
    }

    /** One run of a member. */
    private final class Run implements Program {
        private final String member;
        private final Program etcd;
        private final boolean joins;

        Run(String member, Program etcd, boolean joins) {
            this.member = member;
            this.etcd = etcd;
            this.joins = joins;
        }

        @Override
        public String name() {
            return etcd.name();
        }

        @Override
        public int run(Invocation invocation) throws Exception {
            try {
                // etcd gives up at once if the others are still starting.
                while (joins && answering.isEmpty()) {
                    if (invocation.stop().isDone()) {
                        return 0;
                    }
                    Thread.sleep(POLL_INTERVAL);
                }
                return etcd.run(invocation);
            } finally {
                answering.remove(member);
                if (following) {
                    membership.ended(member);
                }
            }
        }
    }

    /** Called just before any program runs. Returns the command line to run it with. */
    public Line launching(Line line, Program program) {
        if (program instanceof KubeApiserver server) {
            synchronized (membership) {
                apiserver = line.args().stream().anyMatch(ourServers::contains) ? server : null;
                if (!line.args().contains(lines.etcdServersFlag())) {
                    updateApiserver();
                }
            }
        }
        if (!(program instanceof Run run)) {
            return line;
        }
        // A member with data ignores both flags. If a flag is repeated, the last value wins.
        List<String> args = new ArrayList<>(line.args());
        if (run.joins) {
            args.add("--initial-cluster=" + membership.initialCluster());
            args.add(CommandLines.EXISTING_CLUSTER);
        } else if (args.contains(CommandLines.EXISTING_CLUSTER)) {
            args.add(CommandLines.NEW_CLUSTER);
        }
        return line.with(args);
    }

    private void report(String name, Path folder, RaftCluster cluster, long index) {
        // Unlike members(), the roster has only what this member has applied.
        MemberList list =
                new MemberList(
                        cluster.clusterId(),
                        index,
                        List.copyOf(cluster.roster().members().values()),
                        cluster.removed());
        if (!list.isEmpty()) {
            if (answering.add(name)) {
                replaced.running(name, folder);
            }
            try {
                membership.follow(list);
            } catch (UserException e) {
                // An exception would end the member.
                warn(e);
            }
        }
    }

    private void warn(Exception e) {
        if (following) {
            notices.accept("`up` couldn't follow a change of etcd's members: " + Sentence.of(e));
        }
    }

    private void changed() {
        ourServers.add(lines.etcdServersFlag());
        if (following) {
            updateApiserver();
            Thread.ofPlatform().name("members").daemon().start(this::settle);
            onEndpoints.run();
        }
    }

    private void updateApiserver() {
        if (apiserver != null && !lines.etcdEndpoints().isEmpty()) {
            apiserver.useEtcd(lines.etcdEndpoints());
        }
    }

    private void settle() {
        try {
            List<MemberSlot> slots = lines.ports().members();
            for (MemberSlot slot : slots) {
                if (!components.runs(slot.name())) {
                    settle(slot);
                }
            }
            Thread.sleep(GRACE);
            slots.forEach(this::settle);
        } catch (InterruptedException | UserException e) {
            warn(e);
        }
    }

    private synchronized void settle(MemberSlot slot) {
        // If the slot has changed again, another thread handles that change.
        if (!following || !lines.ports().members().contains(slot)) {
            return;
        }
        if (!slot.isMember()) {
            retire(slot.name());
        } else if (components.runs(slot.name()) && membership.hasMoved(slot)) {
            components.restart(List.of(slot.name()), () -> {});
            notices.accept("restarted " + slot.name() + " at " + lines.peerUrl(slot.peerPort()));
        }
    }

    /** Stops a removed member and clears its faults. If it is cut off, it won't stop by itself. */
    private void retire(String name) {
        components.remove(name);
        members.forget(name);
        components.publish();
    }

    /** Stops following etcd: later changes neither rewrite jarnetes.env nor start a member. */
    @Override
    public void close() {
        synchronized (membership) {
            following = false;
        }
    }
}
