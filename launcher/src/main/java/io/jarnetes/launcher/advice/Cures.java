package io.jarnetes.launcher.advice;

import io.jarnetes.launcher.cluster.CommandLines.Member;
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

    /** A kubectl command. {@link #connected} adds the command that sets KUBECONFIG. */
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
            // An unreadable kubeconfig is reported elsewhere. Its repair restores these entries.
        }
        return " --cluster kubernetes-the-hard-way --user admin";
    }

    /** The jar's etcdctl, because the user may have no other. */
    public String etcdctl(String... words) {
        return "jarnetes etcdctl " + ShellSyntax.current().line(List.of(words));
    }

    public String startMember(String name) {
        return jarnetes("member", "start", name);
    }

    public String addMember(String name, String peerUrl, boolean learner) {
        return etcdctl("member", "add", name, "--peer-urls=" + peerUrl)
                + (learner ? " --learner" : "");
    }

    public String updateMember(long id, String peerUrl) {
        return etcdctl("member", "update", Long.toHexString(id), "--peer-urls=" + peerUrl);
    }

    /** Replaces a stopped member with a new one, which may have been {@code added} already. */
    public List<String> replaceMember(Member old, long id, boolean learner, boolean added) {
        List<String> commands = new ArrayList<>();
        commands.add(etcdctl("member", "remove", Long.toHexString(id)));
        if (Files.exists(old.files())) {
            commands.add(ShellSyntax.current().remove(old.files()));
        }
        if (!added) {
            commands.add(addMember(old.name(), old.peerUrl(), learner));
        }
        commands.add(startMember(old.name()));
        return commands;
    }

    /** Restores all members from the survivor that has the most writes. */
    public List<String> restoreFrom(List<Member> survivors) {
        return switch (survivors.size()) {
            case 0 -> List.of(jarnetes("snapshot", "list"), restore("NAME"));
            case 1 ->
                    List.of(
                            jarnetes("member", "stop", survivors.getFirst().name()),
                            restore(survivors.getFirst().folder().toString()));
            default -> saveAndRestore("survivors");
        };
    }

    /** The name is new, so that a failed save can't lead to the restore of an older snapshot. */
    public List<String> saveAndRestore(String prefix) {
        int number = 1;
        while (Files.exists(DataDirectory.snapshots(dir).resolve(prefix + "-" + number + ".zip"))) {
            number++;
        }
        String name = prefix + "-" + number;
        return List.of(jarnetes("snapshot", "save", name), restore(name));
    }

    public String restore(String source) {
        return jarnetes("snapshot", "restore", source);
    }

    public String delete(List<String> range) {
        return etcdctl("del") + " " + ShellSyntax.current().line(range);
    }

    public String logs(String component) {
        return jarnetes("logs", component, "--tail", "20");
    }

    /** First points kubectl and etcdctl at this cluster, so that no other one is "repaired". */
    public Finding connected(Finding finding) {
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
