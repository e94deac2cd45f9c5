package io.jarnetes.cluster.components;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.Tap;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.probe.MemberProbe;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.etcd.storage.membership.RaftCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The program {@code etcd} for all members of one control plane. They share event loops, so that
 * heartbeats and their answers wake fewer threads. Waking threads is most of what an idle cluster
 * costs.
 */
public final class EtcdMembers implements AutoCloseable {
    private static final int LOOP_THREADS = 2;

    private final Tap tap = new Tap();
    private final Map<String, MemberProbe> probes = new ConcurrentHashMap<>();
    private @Nullable EtcdRuntime runtime;

    /** Where the members, and the API server, report their events. */
    public Tap tap() {
        return tap;
    }

    /** Empty unless this component is a member. */
    public Optional<MemberProbe> probe(String name) {
        return Optional.ofNullable(probes.get(name));
    }

    /** Makes a member known to commands and the console, even if it can't start. */
    public MemberProbe register(String name) {
        return probes.computeIfAbsent(name, _ -> new MemberProbe(name, tap));
    }

    /** Forgets a removed member, so that the next member of this name starts without faults. */
    public void forget(String name) {
        probes.remove(name);
    }

    /** Whether a running member has authentication on. This never waits for a member. */
    public boolean isAuthEnabled() {
        return probes.values().stream().anyMatch(MemberProbe::isAuthEnabled);
    }

    /** The members among these components, without removed ones. This never waits for a member. */
    public List<MemberState> states(List<ComponentStatus> components) {
        return components.stream()
                .filter(status -> status.state() != ComponentStatus.State.REMOVED)
                .flatMap(status ->
                        probe(status.name()).stream().map(probe -> state(probe.state(), status)))
                .toList();
    }

    /** A member whose program has never run is still waiting to start. */
    private static MemberState state(MemberState own, ComponentStatus status) {
        return own.run() == MemberState.Run.STARTING
                        && status.state() != ComponentStatus.State.RUNNING
                ? new MemberState(
                        own.name(),
                        own.id(),
                        MemberState.Run.STOPPED,
                        own.cut(),
                        own.delayMillis(),
                        null)
                : own;
    }

    /** Closes all their connections, so that no further write is acknowledged. */
    public void killAll() {
        probes.values().forEach(MemberProbe::kill);
    }

    /** Ends all pauses, cuts and delays. */
    public void liftFaults() {
        for (MemberProbe probe : probes.values()) {
            probe.cut(false);
            probe.delay(Duration.ZERO);
            probe.unpause();
        }
    }

    /**
     * The program for the next run of a member.
     *
     * @param listener see {@link MemberProbe#followMembers}
     */
    public Program program(String name, ObjLongConsumer<RaftCluster> listener) {
        MemberProbe probe = register(name);
        probe.followMembers(listener);
        probe.starting();
        return new Program() {
            @Override
            public String name() {
                return "etcd";
            }

            @Override
            public int run(Invocation invocation) throws Exception {
                try {
                    return new EtcdProgram(runtime().probedBy(probe), new EtcdExtras())
                            .run(invocation);
                } finally {
                    // A member whose start fails doesn't report its end.
                    probe.stopping();
                }
            }
        };
    }

    /** The first member creates it, so that the other components don't wait for Netty to load. */
    private synchronized EtcdRuntime runtime() {
        if (runtime == null) {
            runtime = EtcdRuntime.create(LOOP_THREADS);
        }
        return runtime;
    }

    /** Call this only after all members have stopped. */
    @Override
    public synchronized void close() {
        if (runtime != null) {
            runtime.close();
        }
    }
}
