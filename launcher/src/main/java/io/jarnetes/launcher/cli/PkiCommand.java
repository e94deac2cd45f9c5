package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.output.Columns;
import io.jarnetes.base.output.Suggestion;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.cluster.keys.KeyRepair;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.pki.Algorithm;
import io.jarnetes.pki.Names;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.PkiRepair;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** {@code jarnetes pki init|inspect|renew|repair|etcd-root}. */
public final class PkiCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage:
              jarnetes pki init --out DIR [--san NAME,...] [--days N] [--algorithm ALGORITHM]
              jarnetes pki inspect DIR
              jarnetes pki renew DIR [--san NAME,...] [--days N] [--new-keys]
              jarnetes pki repair [--data-dir DIR] [--delete-unreadable]
              jarnetes pki etcd-root [--data-dir DIR]
            """;

    /**
     * Enough until the end of the year 9999, the last that X.509 supports, for many years to come.
     */
    private static final int MAX_DAYS = 2_900_000;

    private final Flag<String> out =
            flags.string("out", "", "Directory in which to create the files.");
    private final Flag<List<String>> san =
            flags.strings(
                    "san",
                    List.of(),
                    "Additional DNS names and IP addresses for the certificates of the API server"
                            + " and etcd.");
    private final Flag<Integer> days =
            flags.number(
                    "days",
                    PkiOptions.DEFAULT_DAYS,
                    1,
                    MAX_DAYS,
                    "Number of days that the certificates are valid.");
    private final Flag<String> algorithm =
            flags.string(
                    "algorithm",
                    "ecdsa-p256",
                    "ecdsa-p256, rsa-2048 or rsa-4096; the administrator's key is RSA in any"
                            + " case.");
    private final Flag<List<String>> nodes =
            flags.strings(
                    "nodes",
                    List.of("node-0", "node-1"),
                    "Nodes to create certificates and kubeconfigs for.");
    private final Flag<String> server =
            flags.string(
                    "server",
                    "",
                    "The API server's URL in all kubeconfigs; without it, new ones get https://127.0.0.1:6443 for"
                            + " the administrator and https://kube-apiserver:6443 for the others.");
    private final Flag<Boolean> newKeys = flags.bool("new-keys", false, "Create new keys, too.");
    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");
    private final Flag<Boolean> deleteUnreadable =
            flags.bool(
                    "delete-unreadable",
                    false,
                    "Delete the Secrets and other objects that no known key decrypts.");

    /** The flags of each subcommand. */
    private final Map<String, List<Flag<?>>> allowed =
            Map.of(
                    "init",
                    List.of(out, san, days, algorithm, nodes, server),
                    "inspect",
                    List.of(),
                    "renew",
                    List.of(san, days, algorithm, nodes, server, newKeys),
                    "repair",
                    List.of(dataDir, deleteUnreadable),
                    "etcd-root",
                    List.of(dataDir));

    public PkiCommand() {
        super("pki", USAGE);
    }

    @Override
    public List<String> words() {
        return List.of("init", "inspect", "renew", "repair", "etcd-root");
    }

    @Override
    protected String help(List<String> args) {
        Optional<String> command = args.stream().filter(words()::contains).findFirst();
        if (command.isEmpty()) {
            return super.help(args);
        }
        String usage =
                USAGE.lines()
                        .filter(line -> line.startsWith("  jarnetes pki " + command.get()))
                        .map(String::strip)
                        .collect(Collectors.joining("\n", "Usage: ", "\n"));
        List<Flag<?>> shown = allowed.getOrDefault(command.get(), List.of());
        return shown.isEmpty() ? usage : usage + "\n" + flags.usage(shown::contains);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws IOException {
        if (words.isEmpty()) {
            throw new UserException(
                    "`pki` needs one of init, inspect, renew, repair and etcd-root; `jarnetes pki --help` explains"
                            + " them");
        }
        String command = words.getFirst();
        if (!allowed.containsKey(command)) {
            String close = Suggestion.of(command, words());
            throw new UserException(
                    "unknown command \"%s\"%s"
                            .formatted(
                                    command,
                                    close.isEmpty()
                                            ? ": init, inspect, renew, repair or etcd-root"
                                            : close));
        }
        check(command, words);
        switch (command) {
            case "init" -> init(invocation);
            case "inspect" -> inspect(invocation, Path.of(words.get(1)));
            case "repair" -> repair(invocation);
            case "etcd-root" -> etcdRoot(invocation);
            default -> renew(invocation, Path.of(words.get(1)));
        }
        return 0;
    }

    /** Refuses a wrong number of words, and flags of the other subcommands. */
    private void check(String command, List<String> words) {
        boolean onlyFlags = !command.equals("inspect") && !command.equals("renew");
        if (onlyFlags && words.size() > 1) {
            throw new UserException(
                    "`pki " + command + "` takes flags only, not \"" + words.get(1) + "\"");
        }
        if (!onlyFlags && words.size() != 2) {
            throw new UserException("`pki " + command + "` needs one directory");
        }
        flags.refuseAllBut(
                allowed.getOrDefault(command, List.of()), "`pki " + command + "` has no flag");
    }

    private PkiOptions options() {
        Hosts.checkSans(san.get());
        for (String node : nodes.get()) {
            if (!Hosts.isNodeName(node)) {
                throw new UserException(
                        "--nodes: \"%s\" isn't a valid node name: use lower case letters, digits, '-' and '.'"
                                .formatted(node));
            }
        }
        PkiOptions usual = PkiOptions.workshop();
        return new PkiOptions(
                Algorithm.named(algorithm.get()),
                Duration.ofDays(days.get()),
                san.get(),
                nodes.get(),
                chosen(server, usual.adminServer()),
                chosen(server, usual.componentServer()));
    }

    private void init(Invocation invocation) {
        if (out.get().isEmpty()) {
            throw new UserException("`pki init` needs --out DIR");
        }
        Path dir = Path.of(out.get());
        pki(dir).init(options());
        invocation.out().println("certificates and kubeconfigs are in " + dir);
    }

    private void renew(Invocation invocation, Path dir) {
        List<String> all = nodes.changed() ? nodes.get() : pki(dir).nodes();
        List<Profile> profiles = new ArrayList<>(Profiles.all(all, san.get()));
        profiles.addAll(Profiles.forWorkers());
        PkiDirectory pki = pki(dir);
        List<String> renewed = pki.renew(options(), profiles, newKeys.get());
        for (Profile profile : profiles) {
            if (server.changed() && Files.exists(pki.kubeconfig(profile.name()))) {
                pki.writeKubeconfig(profile, server.get());
            }
        }
        invocation.out().println("renewed: " + String.join(", ", renewed));
    }

    private void repair(Invocation invocation) {
        CommandName name = CommandName.of(invocation.env());
        Path dir = OwnFlags.directory(dataDir);
        new KeyRepair(
                        dir,
                        ChallengePolicy.orUsual(dir),
                        line -> invocation.out().println(name.in(line)))
                .run(deleteUnreadable.get());
    }

    /** etcd uses a certificate's common name as the user name, so root needs no password. */
    private void etcdRoot(Invocation invocation) {
        PkiDirectory pki = pki(OwnFlags.directory(dataDir).resolve("pki"));
        if (!Files.exists(pki.key("etcd/ca"))) {
            throw new UserException(
                    pki.key("etcd/ca") + " is missing; --data-dir must name the directory of `up`");
        }
        Profile root = Profiles.etcdRoot();
        // An existing certificate may have expired, or be from another CA.
        new PkiRepair(pki, options(), _ -> {}).repair(root);
        invocation
                .out()
                .println(
                        "a certificate for etcd's user root is in " + pki.certificate(root.name()));
    }

    private void inspect(Invocation invocation, Path dir) {
        PkiDirectory pki = pki(dir);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("NAME", "DAYS LEFT", "USAGES", "SUBJECT", "SANS"));
        for (PkiDirectory.Entry entry : pki.entries()) {
            X509Certificate certificate = entry.certificate();
            rows.add(
                    List.of(
                            entry.name(),
                            String.valueOf(pki.left(certificate).toDays()),
                            String.join(",", Names.usages(certificate)),
                            certificate.getSubjectX500Principal().getName(),
                            String.join(",", Names.hosts(certificate))));
        }
        invocation.out().print(Columns.text(rows, Terminal.width(invocation)));
    }

    private static PkiDirectory pki(Path dir) {
        return new PkiDirectory(dir, Clock.systemUTC(), new SecureRandom());
    }
}
