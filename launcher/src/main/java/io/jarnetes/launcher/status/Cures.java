package io.jarnetes.launcher.status;

import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.text.ShellSyntax;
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

    /** Needs {@link #connect}, which {@link Diagnosis} puts before it. */
    public String kubectl(String... words) {
        return "kubectl " + ShellSyntax.current().line(List.of(words));
    }

    /** Needs {@link #connect} too. It is the jar's etcdctl, because the user may have no other. */
    public String etcdctl(String... words) {
        return "jarnetes etcdctl " + ShellSyntax.current().line(List.of(words));
    }

    /** Points kubectl and etcdctl at this cluster, so that no other one is "repaired". */
    String connect() {
        return ShellSyntax.current().evaluate(jarnetes("env", "--allow-unready"));
    }

    static boolean needsConnection(String command) {
        return command.startsWith("kubectl ") || command.startsWith("jarnetes etcdctl ");
    }
}
