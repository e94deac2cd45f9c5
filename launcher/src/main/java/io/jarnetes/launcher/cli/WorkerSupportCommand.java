package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.cluster.components.WorkerLines;
import io.jarnetes.cluster.spec.Worker;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.workers.Addon;
import io.jarnetes.cluster.workers.WorkerSupport;
import io.jarnetes.pki.JoinFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** {@code jarnetes worker-support}. */
final class WorkerSupportCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes worker-support --kubeconfig FILE [--join-dir DIR [--workers NAME=ADDRESS,...]]
                                           [--addons NAME,...]

            A component of `up` for real workers. It creates the bootstrap token, roles, CoreDNS and
            add-ons, approves the workers' serving certificates, and provisions volumes.
            Without --join-dir it provides only volumes and add-ons, for a cluster that kubeadm has made.
            """;

    private final Flag<String> kubeconfig =
            flags.string("kubeconfig", "", "An administrator's kubeconfig.");
    private final Flag<String> joinDir =
            flags.string("join-dir", "", "The folder `join` of the data directory.");
    private final Flag<List<String>> workers =
            flags.strings("workers", List.of(), "Workers whose serving certificates are approved.");
    private final Flag<List<String>> addons =
            flags.strings(
                    "addons",
                    List.of(),
                    "Add-ons to install, as for `up`; the others are removed.");

    WorkerSupportCommand() {
        super(WorkerLines.SUPPORT, USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws IOException {
        flagsOnly(words);
        if (kubeconfig.get().isEmpty()) {
            throw new UserException("`worker-support` needs --kubeconfig");
        }
        if (joinDir.get().isEmpty() && !workers.get().isEmpty()) {
            throw new UserException("`worker-support` needs --join-dir for --workers");
        }
        List<Worker> known = workers.get().stream().map(Worker::parse).toList();
        Set<Addon> wanted = Addon.parse(addons.get());
        JoinFiles join = joinDir.get().isEmpty() ? null : new JoinFiles(Path.of(joinDir.get()));
        WorkerSupport.run(Path.of(kubeconfig.get()), join, known, wanted, invocation);
        return 0;
    }
}
