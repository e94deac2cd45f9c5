package io.jarnetes.cluster.up;

import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserFlag;
import io.jarnetes.launcher.ComponentOptions;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.WorkerOptions;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says how a start differs from the last one. Most flags hold for one start only, so a user who
 * leaves one out would otherwise lose its effect silently.
 */
final class StartFlags {

    private StartFlags() {}

    /**
     * The flags that a restart can change, with their defaults. {@code --san} isn't one of them,
     * because certificates keep their names.
     */
    static List<String> of(
            UpOptions options, List<String> missingImages, List<Extension> extensions) {
        List<String> flags = withoutPorts(options);
        missingImages.forEach(name -> flags.add("--missing-images=" + name));
        flags.add(
                options.apiserverPort() == 0
                        ? "--ephemeral-ports"
                        : "--apiserver-port=" + options.apiserverPort());
        List<Integer> ports = options.etcdClientPorts();
        // The default ports change with the number of members.
        if (!ports.isEmpty()
                && !ports.equals(
                        UpOptions.usual(options.dataDir())
                                .withMembers(ports.size())
                                .etcdClientPorts())) {
            flags.add(
                    "--etcd-client-ports="
                            + String.join(",", ports.stream().map(String::valueOf).toList()));
        }
        for (Extension extension : extensions) {
            flags.addAll(extension.flags());
        }
        return flags;
    }

    /**
     * The flags that repeat a start from any folder; empty if one has a secret, which mustn't be
     * printed.
     *
     * @param all the result of {@link #of}
     */
    static List<String> toRepeat(UpOptions options, List<String> all) {
        List<String> defaults = of(UpOptions.usual(options.dataDir()), List.of(), List.of());
        List<String> flags = new ArrayList<>(all);
        // The default number of nodes depends on how the cluster began.
        flags.removeIf(flag -> defaults.contains(flag) && !flag.startsWith("--nodes="));
        if (options.schedulerPort() == 0 && options.apiserverPort() != 0) {
            flags.removeIf(flag -> flag.startsWith("--apiserver-port="));
            flags.addAll(
                    List.of("--ephemeral-ports", "--apiserver-port=" + options.apiserverPort()));
        }
        if (!options.sans().isEmpty()) {
            flags.add("--san=" + String.join(",", options.sans()));
        }
        flags.replaceAll(StartFlags::fromAnyFolder);
        return flags.stream().allMatch(flag -> UserFlag.masked(flag).equals(flag))
                ? flags
                : List.of();
    }

    private static String fromAnyFolder(String flag) {
        String[] parts = flag.split("=", 3);
        return parts.length == 3
                        && parts[0].endsWith("-arg")
                        && Manifest.namesFile("--" + parts[1].replace("+", "") + "=" + parts[2])
                ? parts[0] + "=" + parts[1] + "=" + new File(parts[2]).getAbsolutePath()
                : flag;
    }

    private static List<String> withoutPorts(UpOptions options) {
        List<String> flags = new ArrayList<>();
        ComponentOptions components = options.components();
        flags.add(components.apiOnly() ? "--api-only" : "--nodes=" + options.nodes());
        flags.add("--check-pods=" + components.checkPods());
        flags.add("--bind-address=" + options.bindAddress());
        flags.add("--storage-media-type=" + options.storageMediaType());
        flags.add("--v=" + options.verbosity());
        for (String program : ComponentOptions.PROGRAMS) {
            for (String arg : components.args(program)) {
                flags.add("--" + program + "-arg=" + arg.replaceFirst("^--?", ""));
            }
        }
        WorkerOptions workers = options.workers();
        flags.add(
                workers.containers() > 0
                        ? "--workers=" + workers.containers()
                        : "--advertise-address=" + workers.host());
        flags.add("--worker-image=" + workers.image());
        flags.add("--isolate-workers=" + workers.isolated());
        flags.add("--external-workers=" + String.join(",", workers.external()));
        flags.add("--addons=" + String.join(",", workers.addons()));
        return flags;
    }

    /** Describes the changed flags; empty if none has changed, or on the first start. */
    static Optional<String> difference(Remembered last, UpOptions options, List<String> flags) {
        if (!last.exists()) {
            return Optional.empty();
        }
        // Older releases recorded the ports that a start took, and not those that it asked for.
        return last.flags().isEmpty()
                ? difference(withoutPorts(last.lastStart()), withoutPorts(options))
                : difference(last.flags(), flags);
    }

    static Optional<String> difference(List<String> last, List<String> now) {
        String dropped = onlyIn(last, now);
        String added = onlyIn(now, last);
        if (dropped.isEmpty() && added.isEmpty()) {
            return Optional.empty();
        }
        String change =
                added.isEmpty()
                        ? "without " + dropped
                        : "with " + added + (dropped.isEmpty() ? "" : ", and without " + dropped);
        return Optional.of("unlike the last start, this one runs " + change);
    }

    private static String onlyIn(List<String> flags, List<String> others) {
        List<String> only = new ArrayList<>(flags);
        only.removeAll(others);
        if (only.isEmpty()) {
            return "";
        }
        only.replaceAll(UserFlag::masked);
        return ShellSyntax.current().line(only);
    }
}
