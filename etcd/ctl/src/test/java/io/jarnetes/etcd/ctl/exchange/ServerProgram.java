package io.jarnetes.etcd.ctl.exchange;

import io.jarnetes.etcd.server.program.Extras;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.util.List;

/**
 * The program that runs a server.
 *
 * @param version the version of upstream's program, or the one that this project's emulates
 * @param ours whether it is this project's
 * @param here whether it runs in this process, and so can't be killed
 * @param extras for a program that runs in this process
 */
public record ServerProgram(String version, boolean ours, boolean here, Extras extras) {
    public static ServerProgram ours(String version) {
        return new ServerProgram(version, true, true, Extras.NONE);
    }

    public static ServerProgram theirs(String version) {
        return new ServerProgram(version, false, false, Extras.NONE);
    }

    public ServerProgram with(Extras added) {
        return new ServerProgram(version, ours, here, added);
    }

    /** The same program, as a process if it has to be killed. */
    public ServerProgram killable(boolean kill) {
        return kill ? new ServerProgram(version, ours, false, Extras.NONE) : this;
    }

    /** This project's program, emulating the version that matches upstream's. */
    public static ServerProgram oursFor(String theirs) {
        return ours(isFromGo(theirs) ? theirs : "3.5");
    }

    /**
     * Whether upstream's program is built from its Go modules, and is named only by its minor
     * version.
     */
    private static boolean isFromGo(String theirs) {
        return theirs.equals("3.6") || theirs.equals("3.7");
    }

    /** The command that starts the server, without its flags. */
    List<String> command() {
        if (!ours) {
            return List.of(UpstreamPrograms.etcd(version, "etcd").toString(), "--logger=zap");
        }
        if (here) {
            return List.of("--cluster-compatibility=" + version);
        }
        List<String> command =
                JavaCommand.of(List.of("-Xmx512m"), EtcdProcess.class.getName(), "etcd");
        command.add("--cluster-compatibility=" + version);
        return command;
    }

    @Override
    public String toString() {
        return ours ? "ours at " + version : version;
    }
}
