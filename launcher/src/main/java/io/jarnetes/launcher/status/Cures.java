package io.jarnetes.launcher.status;

import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.text.ShellSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes the commands of findings, for one data directory and the user's shell. */
public record Cures(Path dir) {

    /** One of our commands that take {@code --data-dir}. */
    public String jarnetes(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(DataDirectory.naming(dir));
        return "jarnetes " + ShellSyntax.current().line(all);
    }

    /** {@link Diagnosis} puts the command before it that connects the shell. */
    public String kubectl(String... words) {
        return "kubectl " + ShellSyntax.current().line(List.of(words)) + context();
    }

    /** An exercise may have switched the kubeconfig to another user, or another cluster. */
    private String context() {
        try {
            if (Files.readAllLines(dir.resolve("pki/admin.kubeconfig"))
                    .contains("current-context: jarnetes")) {
                return "";
            }
        } catch (IOException e) {
            // That is a finding of its own, and the repaired file has these entries.
        }
        return " --cluster kubernetes-the-hard-way --user admin";
    }

    /** The jar's etcdctl, because the user may have no other. */
    public String etcdctl(String... words) {
        return "jarnetes etcdctl " + ShellSyntax.current().line(List.of(words));
    }

    /** Of several members without a quorum, a snapshot takes the one that has the most writes. */
    public List<String> restoreSurvivors() {
        return List.of(
                jarnetes("snapshot", "save", "survivors"),
                jarnetes("snapshot", "restore", "survivors"));
    }

    String delete(List<String> range) {
        return etcdctl("del") + " " + ShellSyntax.current().line(range);
    }

    String logs(String component) {
        return jarnetes("logs", component, "--tail", "20");
    }

    /** First points kubectl and etcdctl at this cluster, so that no other one is "repaired". */
    Finding connected(Finding finding) {
        if (finding.commands().stream()
                .noneMatch(line ->
                        line.startsWith("kubectl ") || line.startsWith("jarnetes etcdctl "))) {
            return finding;
        }
        List<String> commands = new ArrayList<>(finding.commands());
        commands.addFirst(ShellSyntax.current().evaluate(jarnetes("env", "--allow-unready")));
        return new Finding(finding.kind(), finding.cause(), finding.effects(), commands);
    }
}
