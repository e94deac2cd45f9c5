package io.jarnetes.launcher.challenge.setup;

import io.jarnetes.base.Load;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ComponentStatus.State;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.timeout.ProgressTimeout;
import io.jarnetes.text.pem.TlsException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/** Calls the JSON gateways of the members that run. */
final class EtcdCalls implements AutoCloseable {
    private static final String STATUS = "maintenance/status";

    private final Stage stage;
    private final Waits waits;
    private final Map<String, ApiProbe> probes = new HashMap<>();
    private boolean replicated;

    EtcdCalls(Stage stage, Waits waits) {
        this.stage = stage;
        this.waits = waits;
    }

    List<CommandLines.Member> running() {
        return stage.lines().members().stream()
                .filter(member -> stage.is(member.name(), State.RUNNING))
                .toList();
    }

    boolean majorityRuns() {
        return stage.lines().majorityRuns(name -> stage.is(name, State.RUNNING));
    }

    Answer ask(CommandLines.Member member, String method, ObjectNode request) {
        return probes.computeIfAbsent(
                        member.clientUrl(),
                        url -> ApiProbe.member(url, stage.pki(), Load.stretch(Waits.LIMIT)))
                .send("POST", "/v3/" + method, request);
    }

    /** Waits for a leader that has applied all confirmed writes. */
    CommandLines.Member leader() {
        ProgressTimeout timeout = new ProgressTimeout(Waits.LIMIT);
        do {
            for (CommandLines.Member member : running()) {
                if (majorityRuns() && leads(member) && read(member).ok()) {
                    return member;
                }
            }
        } while (majorityRuns() && waits.pause(timeout));
        throw new UserException("etcd has no leader that answers; put this step before the damage");
    }

    private boolean leads(CommandLines.Member member) {
        Answer status = ask(member, STATUS, Trees.object());
        return status.ok()
                && Trees.text(status.json(), "leader")
                        .equals(Trees.text(status.json(), "header", "member_id"));
    }

    /** A linearizable read. */
    Answer read(CommandLines.Member member) {
        return ask(member, "kv/range", Json.of("key", bytes("health")));
    }

    /** Sends a write to the leader, and again if an election interrupts it. */
    Answer tryWrite(String method, ObjectNode request) {
        expectWrites();
        ProgressTimeout timeout = new ProgressTimeout(Waits.LIMIT);
        Answer answer;
        do {
            answer = ask(leader(), method, request);
        } while ((answer.code() == 0 || answer.code() == 503) && waits.pause(timeout));
        return answer;
    }

    void write(String method, ObjectNode request) {
        require(tryWrite(method, request));
    }

    static void require(Answer answer) {
        if (!answer.ok()) {
            throw new UserException(answer.text());
        }
    }

    /** The gateway's form of a key or value. */
    static String bytes(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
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

    private long applied(CommandLines.Member member) {
        try {
            return ask(member, STATUS, Trees.object()).json().path("raftAppliedIndex").asLong(0);
        } catch (UserException | TlsException | IllegalStateException e) {
            // A step has damaged our client certificate.
            return 0;
        }
    }

    @Override
    public void close() {
        probes.values().forEach(ApiProbe::close);
    }
}
