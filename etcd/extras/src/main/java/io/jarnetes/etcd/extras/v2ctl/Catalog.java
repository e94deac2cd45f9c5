package io.jarnetes.etcd.extras.v2ctl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** All commands by their names, as upstream lists them. */
final class Catalog {
    private static final Map<String, String> SUMMARIES = new LinkedHashMap<>();

    static {
        SUMMARIES.put("backup", "backup an etcd directory");
        SUMMARIES.put("cluster-health", "check the health of the etcd cluster");
        SUMMARIES.put("mk", "make a new key with a given value");
        SUMMARIES.put("mkdir", "make a new directory");
        SUMMARIES.put("rm", "remove a key or a directory");
        SUMMARIES.put("rmdir", "removes the key if it is an empty directory or a key-value pair");
        SUMMARIES.put("get", "retrieve the value of a key");
        SUMMARIES.put("ls", "retrieve a directory");
        SUMMARIES.put("set", "set the value of a key");
        SUMMARIES.put("setdir", "create a new directory or update an existing directory TTL");
        SUMMARIES.put("update", "update an existing key with a given value");
        SUMMARIES.put("updatedir", "update an existing directory");
        SUMMARIES.put("watch", "watch a key for changes");
        SUMMARIES.put("exec-watch", "watch a key for changes and exec an executable");
        SUMMARIES.put("member", "member add, remove and list subcommands");
        SUMMARIES.put("user", "user add, grant and revoke subcommands");
        SUMMARIES.put("role", "role add, grant and revoke subcommands");
        SUMMARIES.put("auth", "overall auth controls");
    }

    private Catalog() {}

    /** The command that is named first among the words; null if there is none. */
    static @Nullable Command find(List<String> args) {
        return args.stream()
                .filter(SUMMARIES::containsKey)
                .findFirst()
                .map(Catalog::named)
                .orElse(null);
    }

    private static Command named(String name) {
        return switch (name) {
            case "backup" -> new BackupCommand();
            case "cluster-health" -> new HealthCommand();
            case "exec-watch" -> new ExecWatchCommand();
            case "member" -> new MemberCommand();
            case "user" -> new UserCommand();
            case "role" -> new RoleCommand();
            case "auth" -> new AuthCommand();
            default -> new KeyCommand(name);
        };
    }

    static String summary(String name) {
        return SUMMARIES.getOrDefault(name, "");
    }

    static String usage() {
        return "USAGE:\n   etcdctl [global options] command [command options] [arguments...]\n\n"
                + listed(SUMMARIES)
                + "\nThese are the commands for API v2; unset ETCDCTL_API for the others.\n";
    }

    /** Names in a column, each with its description. */
    static String listed(Map<String, String> commands) {
        int width = commands.keySet().stream().mapToInt(String::length).max().orElse(1);
        StringBuilder text = new StringBuilder("COMMANDS:\n");
        commands.forEach((name, use) ->
                text.append("   ")
                        .append(name)
                        .append(" ".repeat(width - name.length() + 2))
                        .append(use)
                        .append('\n'));
        return text.toString();
    }
}
