package io.jarnetes.launcher.cli;

import io.jarnetes.backup.snapshot.DataSources;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.running.GoalLines;
import io.jarnetes.challenges.running.RunningChallenge;
import io.jarnetes.challenges.running.Symptoms;
import io.jarnetes.cluster.advice.Finding;
import io.jarnetes.cluster.control.ControlClient;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.LastEnd;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.status.Diagnosis;
import io.jarnetes.status.StatusTable;
import io.jarnetes.status.live.LiveFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** {@code jarnetes status}: prints the {@link Diagnosis} of the cluster on a data directory. */
public final class StatusCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes status [--data-dir DIR] [-o json]

            Asks every component for its health. If something is wrong, shows the cause, what fails
            because of it, and the commands that help. It changes nothing. The exit status is 0 if
            the cluster is healthy. A quota, policy or taint that only keeps workloads out is a note
            on standard error, and doesn't count.

            In a challenge it shows only symptoms, and an unmet goal counts as unhealthy.
            """;

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");
    private final Flag<String> output = flags.string("output", "text", "text or json.");

    public StatusCommand() {
        super("status", USAGE);
        flags.shorthand('o', output);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        flagsOnly(words);
        if (!List.of("text", "json").contains(output.get())) {
            throw new UserException("--output %s: must be text or json".formatted(output.get()));
        }
        Path dir = OwnFlags.directory(dataDir);
        Policy policy = ChallengePolicy.orUsual(dir);
        if (StateFile.live(dir).isEmpty()) {
            String end =
                    LastEnd.reason(dir)
                            .filter(_ -> policy.explains())
                            .map(why -> "\nthe last `up` ended with: " + why)
                            .orElse("");
            throw new UserException(policy.nothingRuns(dir) + end);
        }
        CommandName name = CommandName.of(invocation.env());
        Prompt prompt = Prompt.of(dir, name);
        Diagnosis diagnosis =
                LiveFacts.diagnose(dir, policy, prompt, true, new DataSources(invocation.env()));
        List<Finding> findings = findings(dir, policy, diagnosis, invocation);
        if (output.get().equals("json")) {
            invocation.out().println(json(findings, diagnosis, prompt).toPrettyString());
        } else {
            invocation.out().print(name.in(diagnosis.table().text(Terminal.width(invocation))));
            for (Finding finding : findings) {
                invocation.out().print("\n" + finding.text(prompt) + "\n");
            }
            invocation.out().flush();
            // Scripts read each line of a healthy cluster's standard output as a component.
            diagnosis.restrictions().forEach(text -> invocation.err().println("Note: " + text));
        }
        return findings.isEmpty() ? 0 : 1;
    }

    /** Many challenges break no component, so only their goals show that something is wrong. */
    private List<Finding> findings(
            Path dir, Policy policy, Diagnosis diagnosis, Invocation invocation) {
        if (!ChallengeFiles.isChallenge(dir)
                || !StateFile.read(dir).phase().wasReady()
                || !diagnosis.table().healthy()) {
            return Symptoms.orFindings(dir, diagnosis);
        }
        List<String> unmet =
                GoalLines.read(
                                ControlClient.of(dir, policy, invocation, name())
                                        .send(RunningChallenge.CHECK))
                        .stream()
                        .filter(goal -> !goal.met())
                        .map(goal -> "goal not met: " + goal.text().english())
                        .toList();
        return unmet.isEmpty() ? Symptoms.orFindings(dir, diagnosis) : List.of(Symptoms.of(unmet));
    }

    private static ObjectNode json(List<Finding> findings, Diagnosis diagnosis, Prompt prompt) {
        StatusTable table = diagnosis.table();
        Stream<String> notes =
                Stream.concat(
                        table.notes().stream().map(prompt.name()::in),
                        diagnosis.restrictions().stream());
        return Json.of(
                "healthy", findings.isEmpty(),
                "findings", findings.stream().map(each -> json(each, prompt)).toList(),
                "components", table.rows().stream().map(StatusCommand::json).toList(),
                "notes", notes.toList());
    }

    private static ObjectNode json(Finding finding, Prompt prompt) {
        return Json.of(
                "kind", finding.kind(),
                "cause", finding.cause(),
                "effects", finding.effects(),
                "commands", prompt.lines(finding.commands()));
    }

    private static ObjectNode json(ComponentHealth row) {
        return Json.of(
                "name", row.name(),
                "healthy", row.healthy(),
                "health", row.health(),
                "leader", row.leader(),
                "version", row.version(),
                "address", row.address());
    }
}
