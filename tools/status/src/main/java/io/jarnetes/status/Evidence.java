package io.jarnetes.status;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.EtcdRoot;
import io.jarnetes.etcd.access.reader.MemberReader.Listed;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The facts, with the conclusions that several checks need.
 *
 * @param prompt writes the commands that are part of a sentence
 */
record Evidence(
        Path dir,
        ClusterFacts cluster,
        EtcdFacts etcd,
        ApiFacts api,
        StatusTable table,
        Prompt prompt) {
    static Evidence of(Facts facts, Prompt prompt) {
        ClusterFacts cluster = facts.cluster();
        StatusTable table =
                new StatusTable(
                        cluster.components().stream().map(cluster::health).toList(),
                        cluster.ended(),
                        cluster.now());
        cluster.faults().keySet().forEach(table::fault);
        for (String controller : cluster.setup().switchedOff()) {
            table.remark(
                    "Deployments get no Pods, because --controllers switches off the %s controller"
                            .formatted(controller));
        }
        return new Evidence(facts.dir(), cluster, facts.etcd(), facts.api(), table, prompt);
    }

    private ComponentEntry entry(String component) {
        for (ComponentEntry entry : cluster.ended()) {
            if (entry.status().name().equals(component)) {
                return entry;
            }
        }
        return new ComponentEntry(new ComponentStatus(component, State.RUNNING, 0, "", null), null);
    }

    ComponentStatus status(String component) {
        return entry(component).status();
    }

    /** Why a component has ended since it was last started by hand or by a new manifest. */
    Optional<Failure> failure(String component) {
        return Optional.ofNullable(entry(component).failure());
    }

    Failure.Kind failureKind(String component) {
        return failure(component).map(Failure::kind).orElse(Failure.Kind.OTHER);
    }

    /** Whether the component ended only because another one was unavailable. */
    boolean isVictim(String component) {
        return failureKind(component) == Failure.Kind.NO_ANSWER;
    }

    /** A component's last error, as the program would print it for this reader. */
    String lastError(String component) {
        return prompt.name().in(status(component).lastReason().replaceAll("\\R", " "));
    }

    Set<Fault> fault(String name) {
        return cluster.faults().getOrDefault(name, Set.of());
    }

    boolean runs(String component) {
        return status(component).state() == State.RUNNING;
    }

    /** Also true for a component that the cluster doesn't have. */
    boolean healthy(String name) {
        for (ComponentHealth row : table.rows()) {
            if (row.name().equals(name)) {
                return row.healthy();
            }
        }
        return true;
    }

    boolean apiIsReady() {
        return cluster.health("kube-apiserver").healthy();
    }

    List<String> members() {
        return cluster.components().stream().filter(MemberSlot::isName).toList();
    }

    List<String> voters() {
        return members().stream().filter(member -> !etcd.learners().contains(member)).toList();
    }

    boolean answers(String member) {
        Health state = cluster.health(member).state();
        return state != Health.SILENT && state != Health.UNKNOWN;
    }

    Optional<Listed> listed(String member) {
        String url = etcd.member(member).peerUrl();
        return etcd.list().stream()
                .filter(entry -> entry.name().equals(member) || entry.peerUrls().contains(url))
                .findFirst();
    }

    Cures cures() {
        return new Cures(dir, cluster::exists);
    }

    List<Command> asRoot(List<Command> commands) {
        return EtcdRoot.authorize(commands, dir, etcd::root);
    }

    Command kubectl(String... words) {
        Command command = new Command(Command.Program.KUBECTL, List.of(words));
        return cluster.hasOwnContext()
                ? command
                : command.with("--cluster", "kubernetes-the-hard-way", "--user", "admin");
    }
}
