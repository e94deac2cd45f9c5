package io.jarnetes.etcd.server.start;

import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.etcd.server.program.Extras;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The program that runs a server.
 *
 * @param version the version of upstream's program, or the one that ours emulates; empty for our
 *     default
 * @param command starts a process, up to etcd's flags; empty for a thread of this process, which
 *     starts very quickly but can't be killed
 * @param program what such a thread runs
 */
public record ServerProgram(
        String version,
        boolean ours,
        List<String> command,
        Supplier<EtcdProgram> program,
        Map<String, String> env) {
    public static final ServerProgram OURS = ours("");

    public static ServerProgram ours(String version) {
        return new ServerProgram(version, true, List.of(), EtcdProgram::new, Map.of());
    }

    public static ServerProgram theirs(String version) {
        var command = List.of(UpstreamPrograms.etcd(version, "etcd").toString(), "--logger=zap");
        return new ServerProgram(version, false, command, EtcdProgram::new, Map.of());
    }

    /** Our program, emulating the version that matches upstream's. */
    public static ServerProgram oursFor(String theirs) {
        return ours(theirs.equals("3.6") || theirs.equals("3.7") ? theirs : "3.5");
    }

    public ServerProgram with(Extras added) {
        return with(() -> new EtcdProgram(added));
    }

    public ServerProgram with(Supplier<EtcdProgram> own) {
        return new ServerProgram(version, ours, command, own, env);
    }

    public ServerProgram withEnv(Map<String, String> variables) {
        return new ServerProgram(version, ours, command, program, variables);
    }

    /** The same program, as a process if it has to be killed. */
    public ServerProgram killable(boolean kill) {
        return kill && command.isEmpty()
                ? process(JavaCommand.of(List.of("-Xmx512m"), EtcdMain.class.getName(), "etcd"))
                : this;
    }

    /** Our program as a process with these flags of the JVM, without start-up caches. */
    public ServerProgram inJvm(String... flags) {
        return process(JavaCommand.fromClassPath(List.of(flags), EtcdMain.class.getName()));
    }

    private ServerProgram process(List<String> words) {
        return new ServerProgram(version, ours, words, program, env);
    }

    @Override
    public String toString() {
        return ours ? "ours at " + version : version;
    }
}
