package io.jarnetes.launcher.members;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.cluster.CommandLines.Line;
import io.jarnetes.launcher.cluster.Components;
import io.jarnetes.launcher.cluster.EtcdMembers;
import io.jarnetes.launcher.cluster.Switches;
import io.jarnetes.launcher.directory.FaultFile;
import io.jarnetes.launcher.directory.MemberData;
import io.jarnetes.launcher.directory.MemberList;
import io.jarnetes.launcher.directory.MemberSlot;
import io.jarnetes.launcher.directory.Swap;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts, retires and restarts the members of a running control plane as etcd's list changes. */
public final class MemberStarts implements Switches.NewMembers, AutoCloseable {

    /**
     * A removed or moved member must first answer its client, and tell the others of the commit.
     */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration LOOK = Duration.ofMillis(20);

    private final Path dir;
    private final CommandLines lines;
    private final Components components;
    private final EtcdMembers members;
    private final Consumer<String> notices;
    private final Runnable onEndpoints;
    private final Membership membership;

    /** The running members that can tell a joining one about the cluster. */
    private final Set<String> answering = ConcurrentHashMap.newKeySet();

    /** Every {@code --etcd-servers} that we have chosen, to tell them from the user's own. */
    private final Set<String> ourServers = ConcurrentHashMap.newKeySet();

    private @Nullable KubeApiserver apiserver;
    private volatile @Nullable String refusal;
    private volatile boolean following;

    /**
     * @param onEndpoints runs when the members' client URLs may have changed
     */
    public MemberStarts(
            Path dir,
            UpOptions options,
            CommandLines lines,
            Components components,
            EtcdMembers members,
            Consumer<String> notices,
            Runnable onEndpoints) {
        this.dir = dir;
        this.lines = lines;
        this.components = components;
        this.members = members;
        this.notices = notices;
        this.onEndpoints = onEndpoints;
        this.membership = new Membership(dir, options, lines, notices, this::changed);
        ourServers.add(lines.etcdServersFlag());
    }

    /** Reads the members' folders before anything starts. A refusal is kept for their launch. */
    public void load() {
        try {
            membership.load();
            membership.admitReplacements();
        } catch (UserException e) {
            refusal = Sentence.of(e);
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

    @Override
    public synchronized void admit(String name) {
        if (!lines.isMember(name)) {
            // The member before may still have the ports.
            retire(name);
            if (!components.anyMemberRuns()) {
                membership.load();
            }
        }
        if (!lines.isMember(name)) {
            membership.admit(name);
        }
        components.add(lines.line(lines.slot(name).orElseThrow()));
    }

    @Override
    public Optional<String> nameHint() {
        return membership.nameHint();
    }

    /**
     * The program for a member's next run. The user may have replaced its data since the last one.
     *
     * @throws UserException if it mustn't run
     */
    public Program program(String name) {
        members.register(name);
        boolean operating = components.isOperating();
        boolean othersRun = operating && components.anyMemberRuns();
        String refused = refusal;
        if (!operating && refused != null) {
            throw new UserException(refused);
        }
        if (operating && !othersRun) {
            new Swap(dir).finish();
            membership.load();
        }
        boolean joins = membership.starting(name, othersRun);
        Program etcd = members.program(name, (cluster, index) -> report(name, cluster, index));
        return new Run(name, etcd, joins);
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
                    Thread.sleep(LOOK);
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

    /** Sees every program just before its run, and returns the line to run it with. */
    public Line launching(Line line, Program program) {
        if (program instanceof KubeApiserver server) {
            synchronized (membership) {
                apiserver = line.args().stream().anyMatch(ourServers::contains) ? server : null;
                if (!line.args().contains(lines.etcdServersFlag())) {
                    tellApiserver();
                }
            }
        }
        if (!(program instanceof Run run)) {
            return line;
        }
        // A member with data ignores both flags, and the last of two equal flags counts.
        List<String> args = new ArrayList<>(line.args());
        if (run.joins) {
            args.add("--initial-cluster=" + membership.initialCluster());
            args.add(CommandLines.EXISTING_CLUSTER);
        } else if (args.contains(CommandLines.EXISTING_CLUSTER)) {
            args.add(CommandLines.NEW_CLUSTER);
        }
        return new Line(line.component(), line.program(), args, line.env());
    }

    private void report(String name, RaftCluster cluster, long index) {
        // Unlike members(), the roster has only what this member has applied.
        MemberList list =
                new MemberList(
                        cluster.clusterId(),
                        index,
                        List.copyOf(cluster.roster().members().values()),
                        cluster.removed());
        if (!list.isEmpty()) {
            answering.add(name);
            try {
                membership.follow(list);
            } catch (UserException e) {
                // An exception would end the member.
                cannotFollow(e);
            }
        }
    }

    private void cannotFollow(Exception e) {
        if (following) {
            notices.accept("a change of etcd's members wasn't followed: " + Sentence.of(e));
        }
    }

    private void changed() {
        ourServers.add(lines.etcdServersFlag());
        if (following) {
            tellApiserver();
            Thread.ofPlatform().name("members").daemon().start(this::settle);
            onEndpoints.run();
        }
    }

    private void tellApiserver() {
        if (apiserver != null && !lines.etcdEndpoints().isEmpty()) {
            apiserver.useEtcd(lines.etcdEndpoints());
        }
    }

    private void settle() {
        try {
            List<MemberSlot> slots = lines.ports().members();
            for (MemberSlot slot : slots) {
                if (!runs(slot.name())) {
                    settle(slot);
                }
            }
            Thread.sleep(GRACE);
            slots.forEach(this::settle);
        } catch (InterruptedException | UserException e) {
            cannotFollow(e);
        }
    }

    private synchronized void settle(MemberSlot slot) {
        // A later change of this slot has a thread of its own.
        if (!following || !lines.ports().members().contains(slot)) {
            return;
        }
        if (!slot.isMember()) {
            retire(slot.name());
        } else if (runs(slot.name()) && membership.hasMoved(slot)) {
            components.restart(List.of(slot.name()), () -> {});
            notices.accept("restarted " + slot.name() + " at " + lines.peerUrl(slot.peerPort()));
        }
    }

    private boolean runs(String name) {
        return components.statuses().stream()
                .anyMatch(status -> status.name().equals(name) && status.state() == State.RUNNING);
    }

    /** A member that is cut off or stopped never hears of its removal. Its faults go with it. */
    private void retire(String name) {
        components.remove(name);
        members.forget(name);
        Map<String, String> faults = FaultFile.read(dir);
        try {
            if (faults.remove(name) != null) {
                FaultFile.write(dir, faults);
            }
        } catch (IOException e) {
            cannotFollow(e);
        }
    }

    /** Afterwards, no change writes the variables or starts anything. */
    @Override
    public void close() {
        synchronized (membership) {
            following = false;
        }
    }
}
