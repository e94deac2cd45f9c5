package io.jarnetes.challenges.setup;

import io.jarnetes.base.Load;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.observe.UpstreamTexts.EtcdError;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import java.util.List;
import java.util.function.Consumer;

/** Calls the members of etcd that run. */
final class EtcdCalls implements AutoCloseable {

    private final Stage stage;
    private final Waits waits;
    private final Observer observer;
    private boolean replicated;

    EtcdCalls(Stage stage, Waits waits) {
        this.stage = stage;
        this.waits = waits;
        this.observer = Observer.of(stage.dir(), Load.stretch(Waits.LIMIT));
    }

    List<ObservedMember> running() {
        return observer.members().stream()
                .filter(member -> stage.is(member.name(), State.RUNNING))
                .toList();
    }

    boolean majorityRuns() {
        return stage.lines().majorityRuns(name -> stage.is(name, State.RUNNING));
    }

    /** Waits for a leader that has applied all confirmed writes. */
    ObservedMember leader() {
        ProgressTimeout timeout = new ProgressTimeout(Waits.LIMIT);
        do {
            for (ObservedMember member : running()) {
                if (majorityRuns() && leads(member) && reads(member)) {
                    return member;
                }
            }
        } while (majorityRuns() && waits.pause(timeout));
        throw new UserException("etcd has no leader that answers; put this step before the damage");
    }

    private static boolean leads(ObservedMember member) {
        // This names a damaged certificate, which would otherwise look like a silent member.
        var _ = member.reader();
        return member.statusNow().filter(status -> status.leader() == status.id()).isPresent();
    }

    /** Whether a linearizable read succeeds. */
    static boolean reads(ObservedMember member) {
        return ObservedMember.errorOf(member.reader()::checkQuorum) == EtcdError.NONE;
    }

    void write(Consumer<MemberReader> request) {
        var _ = writeUnless(EtcdError.NONE, request);
    }

    /**
     * Sends a write to the leader, and again if an election interrupts it. Returns false after the
     * expected error.
     */
    boolean writeUnless(EtcdError expected, Consumer<MemberReader> request) {
        expectWrites();
        ProgressTimeout timeout = new ProgressTimeout(Waits.LIMIT);
        while (true) {
            try {
                request.accept(leader().reader());
                return true;
            } catch (ClientException e) {
                if (UpstreamTexts.etcdError(e) == expected) {
                    return false;
                }
                if (!e.isUnavailable() || !waits.pause(timeout)) {
                    throw e;
                }
            }
        }
    }

    void expectWrites() {
        replicated = false;
    }

    /**
     * Waits until all running members have the set-up's writes, because any may be the survivor.
     */
    void awaitReplication() {
        if (!replicated) {
            replicated = true;
            long newest = running().stream().mapToLong(this::applied).max().orElse(0);
            waits.ifPossible(
                    () -> running().stream().allMatch(member -> applied(member) >= newest));
        }
    }

    private long applied(ObservedMember member) {
        return member.statusNow().map(MemberReader.Status::applied).orElse(0L);
    }

    @Override
    public void close() {
        observer.close();
    }
}
