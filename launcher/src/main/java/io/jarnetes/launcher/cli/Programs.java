package io.jarnetes.launcher.cli;

import io.jarnetes.base.Program;
import io.jarnetes.cluster.components.WorkerLines;
import io.jarnetes.etcd.ctl.etcdctl.EtcdctlProgram;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.extras.EtcdctlV2;
import io.jarnetes.etcd.server.program.EtcdProgram;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** All commands by name. */
public final class Programs {

    private Programs() {}

    /** Our own commands. */
    static Map<String, Supplier<OwnCommand>> own() {
        Map<String, Supplier<OwnCommand>> commands = new LinkedHashMap<>();
        commands.put("up", UpCommand::new);
        commands.put("status", StatusCommand::new);
        commands.put("env", EnvCommand::new);
        commands.put("logs", LogsCommand::new);
        commands.put("stop", StopCommand::new);
        commands.put("member", MemberCommand::new);
        commands.put("snapshot", SnapshotCommand::new);
        commands.put("challenge", ChallengeCommand::new);
        commands.put("load", LoadCommand::new);
        commands.put("open", OpenCommand::new);
        commands.put("registry", RegistryCommand::new);
        commands.put("console", ConsoleCommand::new);
        commands.put("pki", PkiCommand::new);
        commands.put(WorkerLines.SUPPORT, WorkerSupportCommand::new);
        commands.put("launchers", LaunchersCommand::new);
        commands.put("completion", CompletionCommand::new);
        commands.put("version", VersionCommand::new);
        return commands;
    }

    public static Map<String, Supplier<Program>> all() {
        Map<String, Supplier<Program>> programs = new LinkedHashMap<>();
        own().forEach((name, command) -> programs.put(name, command::get));
        programs.putAll(standalone());
        return programs;
    }

    /** The programs that other modules implement. */
    static Map<String, Supplier<Program>> standalone() {
        Map<String, Supplier<Program>> programs = new LinkedHashMap<>();
        programs.put("etcd", () -> new EtcdProgram(new EtcdExtras()));
        programs.put("kube-apiserver", io.jarnetes.apiserver.server.KubeApiserver::new);
        programs.put(
                "kube-controller-manager",
                io.jarnetes.controllermanager.KubeControllerManager::new);
        programs.put("kube-scheduler", io.jarnetes.scheduler.KubeScheduler::new);
        programs.put("node", io.jarnetes.node.NodeProgram::new);
        programs.put("etcdctl", () -> new EtcdctlProgram(System.in, EtcdctlV2::run));
        programs.put("etcdutl", io.jarnetes.etcd.ctl.etcdutl.EtcdutlProgram::new);
        return programs;
    }
}
