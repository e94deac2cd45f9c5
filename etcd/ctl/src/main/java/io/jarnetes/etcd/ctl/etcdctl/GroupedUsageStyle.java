package io.jarnetes.etcd.ctl.etcdctl;

import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.Usage;
import io.jarnetes.etcd.ctl.command.UsageStyle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Usage texts since 3.7: cobra's texts, with the commands in groups. */
final class GroupedUsageStyle implements UsageStyle {
    static final String OPTIONS = "options";
    private static final String ELSEWHERE =
            "Use \"etcdctl options\" for a list of global command-line options (applies to all"
                    + " commands).\n";

    @Override
    public boolean usageOnStandardOutput() {
        return false;
    }

    @Override
    public boolean repeatsErrors() {
        return false;
    }

    @Override
    public String usage(Command command) {
        // This also declares the command's flags and its description, so do it first.
        command.flags();
        return Usage.grouped(
                command, command.root() ? groups() : Map.of(), GroupedUsageStyle::summary);
    }

    private static Map<String, List<String>> groups() {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        groups.put(
                "Key-value commands",
                List.of("compaction", "del", "get", "lease", "put", "txn", "watch"));
        groups.put(
                "Cluster maintenance commands",
                List.of(
                        "alarm",
                        "defrag",
                        "downgrade",
                        "endpoint",
                        "member",
                        "move-leader",
                        "snapshot"));
        groups.put("Concurrency commands", List.of("elect", "lock"));
        groups.put("Authentication commands", List.of("auth", "role", "user"));
        groups.put(
                "Utility commands",
                List.of("check", "completion", "help", "make-mirror", OPTIONS, "version"));
        return groups;
    }

    private static String summary(Command command) {
        boolean group = !command.children().isEmpty() && !command.name().equals("snapshot");
        return group
                ? command.summary() + ". Use `" + command.path() + " --help` to see subcommands"
                : command.summary();
    }

    @Override
    public String help(Command command) {
        String usage = usage(command);
        String more = command.description().isEmpty() ? command.summary() : command.description();
        return more.stripTrailing() + "\n\n" + usage + ELSEWHERE;
    }
}
