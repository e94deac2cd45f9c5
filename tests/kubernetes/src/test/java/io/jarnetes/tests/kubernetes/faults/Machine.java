package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.tests.support.Tools;
import io.jarnetes.tests.support.UpstreamPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A network namespace, joined to the others by a bridge in the trial's own, where the clients run.
 * An idle process holds it, because only root can give it a name.
 */
final class Machine {
    private final Path nft = UpstreamPrograms.path("nft/usr/sbin/nft");
    private final Tools shell = Tools.of(Map.of());
    private final int number;
    private final Process holder;
    private int tables;

    private Machine(int number) throws IOException {
        this.number = number;
        holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat").start();
        if (holder.getInputStream().read() < 0) {
            throw new IOException("unshare couldn't create a network namespace");
        }
        shell.ok(
                """
                set -e
                ip link add %1$s type veth peer name eth0 netns %2$d
                ip link set %1$s master switch up
                nsenter --net --target %2$d sh -ec '
                  ip address add %3$s/24 dev eth0; ip link set eth0 up; ip link set lo up'
                """
                        .formatted(this, holder.pid(), address()));
    }

    static List<Machine> three() throws IOException {
        Tools.of(Map.of())
                .ok(
                        """
                        set -e
                        ip link set lo up
                        ip link add switch type bridge
                        ip address add 10.98.0.254/24 dev switch
                        ip link set switch up
                        """);
        return List.of(new Machine(1), new Machine(2), new Machine(3));
    }

    String address() {
        return "10.98.0." + number;
    }

    /** The command that runs another one here, under the same process ID. */
    List<String> enter(List<String> command) {
        List<String> all = new ArrayList<>(List.of("nsenter", "--net", "-t", "" + holder.pid()));
        all.addAll(command);
        return all;
    }

    /**
     * Drops packets silently. Each call has a table of its own, so that faults can overlap.
     *
     * @param in nftables' matches for packets that arrive
     * @param out those for packets that leave
     * @return lets the packets pass again
     */
    Runnable drop(List<String> in, List<String> out) {
        String table = "table ip fault" + ++tables;
        nft(table + " {\n" + chain("input", in) + chain("output", out) + "}");
        return () -> nft("delete " + table);
    }

    private static String chain(String hook, List<String> matches) {
        StringBuilder rules = new StringBuilder();
        matches.forEach(match -> rules.append(match).append(" drop\n"));
        return "chain %1$s {\ntype filter hook %1$s priority 0\n%2$s}\n".formatted(hook, rules);
    }

    private void nft(String script) {
        shell.ok(
                "LD_LIBRARY_PATH='%s' nsenter --net --target %d '%s' '%s'"
                        .formatted(
                                UpstreamPrograms.path("nft/libraries"), holder.pid(), nft, script));
    }

    @Override
    public String toString() {
        return "m" + number;
    }
}
