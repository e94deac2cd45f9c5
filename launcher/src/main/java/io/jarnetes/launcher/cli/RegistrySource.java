package io.jarnetes.launcher.cli;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.registry.Printable;
import io.jarnetes.backup.salvage.ReportText;
import io.jarnetes.backup.salvage.SalvagedStore;
import io.jarnetes.backup.snapshot.Backups;
import io.jarnetes.backup.snapshot.EncryptionKeys;
import io.jarnetes.backup.values.Value;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Load;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.console.Source;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.Security;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the etcd that {@code registry} and {@code console} read, and the encryption keys. The first
 * of these counts: {@code --endpoints}, {@code --data-dir}, etcdctl's environment variables, the
 * default data directory.
 */
public final class RegistrySource extends FlagGroup {

    private static final String ENCRYPTION = Value.ENCRYPTION_FLAG;

    private static final String VARIABLES = "ETCDCTL_";

    /** How long an etcd elsewhere may take to answer; the same as etcdctl's limit. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);

    final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");
    private final Flag<List<String>> endpoints =
            flags.strings(
                    "endpoints",
                    List.of(),
                    "Client URLs of another etcd. This flag and those for TLS and users work as"
                            + " in etcdctl, with their variables, such as ETCDCTL_ENDPOINTS.");
    private final Flag<String> authorities =
            flags.string("cacert", "", "Certificate authorities that signed etcd's certificates.");
    private final Flag<String> certificate =
            flags.string("cert", "", "Client certificate for etcd.");
    private final Flag<String> key = flags.string("key", "", "Private key for --cert.");
    private final Flag<Boolean> skipVerify =
            flags.bool("insecure-skip-tls-verify", false, "Accept any certificate from etcd.");
    private final Flag<String> user = flags.string("user", "", "A user of etcd, as NAME:PASSWORD.");
    private final Flag<String> password = flags.string("password", "", "The password of --user.");
    private final Flag<Duration> timeout =
            flags.duration(
                    "command-timeout",
                    Duration.ZERO,
                    "How long to wait for each answer of etcd; without it 5s, or 30s for a data"
                            + " directory, and longer on a busy machine.");
    private final Flag<String> encryption =
            flags.string(
                    ENCRYPTION,
                    "",
                    "The API server's encryption configuration, to decrypt values; not needed"
                            + " for a data directory of `up`.");
    private final Flag<Boolean> salvage =
            flags.bool(
                    "salvage",
                    false,
                    "Read what is intact in a damaged backup, and look for compacted values in its"
                            + " free pages and WAL. Doubtful values are marked, and those that can't"
                            + " be decoded fail no list.");

    public RegistrySource(OwnFlags flags) {
        super(flags);
    }

    /** Opens a backup. With {@code --salvage}, it reports the result on standard error. */
    public Backup open(Path path, Invocation invocation) {
        Backup backup =
                Backups.open(
                        path,
                        salvage.get() ? Backup.Damage.SALVAGE : Backup.Damage.REFUSE,
                        invocation);
        if (salvage.get() && backup.store() instanceof SalvagedStore salvaged) {
            String name = path.toString().equals("-") ? "standard input" : path.toString();
            invocation.err().println(Printable.line("Salvaged " + name + ":"));
            ReportText.of(salvaged)
                    .forEach(line -> invocation.err().println("  " + Printable.line(line)));
        }
        return backup;
    }

    Flag<String> prefixFlag() {
        return flags.string(
                "etcd-prefix",
                "",
                "The API server's --etcd-prefix; needed if etcd holds several clusters.");
    }

    Flag<String> snapshotFlag() {
        return flags.string(
                "snapshot",
                "",
                "A backup to read instead of a running etcd: a snapshot, or a stopped member's db file"
                        + " or data directory; also in gzip, tar or zip. - is standard input.");
    }

    /** Whether a flag names a cluster. */
    public boolean isNamed() {
        return endpoints.changed() || dataDir.changed();
    }

    /** What {@code --data-dir} names, if no cluster runs there. */
    public @Nullable Path stoppedDirectory() {
        boolean stopped =
                dataDir.changed()
                        && !endpoints.changed()
                        && !DirectoryLock.isHeld(OwnFlags.directory(dataDir));
        return stopped ? Path.of(dataDir.get()) : null;
    }

    /** For a command that reads only backups. */
    public void refuseEtcdFlags() {
        refuseEtcdFlags("--snapshot");
    }

    public void refuseEtcdFlags(String other) {
        for (Flag<?> flag :
                List.of(
                        endpoints,
                        authorities,
                        certificate,
                        key,
                        skipVerify,
                        user,
                        password,
                        timeout)) {
            if (flag.changed()) {
                throw new UserException(
                        "--"
                                + flag.name()
                                + " is for a running etcd, and can't be used with "
                                + other);
            }
        }
    }

    /**
     * Finds a backup's encryption keys. It tries, in this order: the flag, {@code --data-dir}, the
     * backup itself, a data directory that contains the backup, the default data directory, and the
     * folders of the files that etcdctl's variables name.
     */
    public StoredValues valuesOf(Backup backup, Map<String, String> env) {
        Path keys = Remembered.read(OwnFlags.directory(dataDir)).encryptionConfig();
        if (backup.source().equals(stoppedDirectory())
                || !dataDir.changed() && backup.encryption() != null) {
            keys = backup.encryption();
        } else if (!dataDir.changed() && encryption.get().isEmpty()) {
            Path usual =
                    Files.isReadable(keys)
                            ? keys
                            : beside(value(authorities, env), env.getOrDefault("KUBECONFIG", ""));
            keys = EncryptionKeys.around(backup).orElse(usual);
        }
        return EtcdAccess.decryptedBy(given(encryption, keys));
    }

    /** What the console shows of a running etcd. */
    Source forConsole(EtcdAccess found, StoredValues values, Map<String, String> env) {
        String connect =
                isElsewhere(env)
                        ? ""
                        : Prompt.inAnyFolder(
                                        OwnFlags.directory(dataDir),
                                        CommandName.of(env),
                                        ShellSyntax.current())
                                .connect();
        return Source.etcd(found.etcd(), values, registryFlags(), etcdctlFlags(), connect);
    }

    /** What the console shows of the backup that was opened at this path. */
    Source forConsole(String path, Backup backup, StoredValues values) {
        return Source.snapshot(path, backup.store(), values, registryFlags(Path.of(path)));
    }

    /** The given flags that lead etcdctl to the same etcd, without the password. */
    private List<String> etcdctlFlags() {
        List<String> words = files(List.of(authorities, certificate, key));
        if (skipVerify.get()) {
            words.add("--" + skipVerify.name());
        }
        if (endpoints.changed()) {
            words.addFirst("--endpoints=" + String.join(",", endpoints.get()));
        }
        if (user.changed()) {
            words.add("--user=" + user.get().split(":", 2)[0]);
        }
        return words;
    }

    /** The same for {@code jarnetes registry}. */
    private List<String> registryFlags() {
        List<String> words = etcdctlFlags();
        words.addAll(files(List.of(dataDir, encryption)));
        return words;
    }

    /**
     * The flags that lead {@code jarnetes registry} to a backup; none for a pipe, which is used up.
     */
    private List<String> registryFlags(Path backup) {
        if (!Files.isRegularFile(backup) && !Files.isDirectory(backup)) {
            return List.of();
        }
        List<String> words = registryFlags();
        words.addFirst("--snapshot=" + backup.toAbsolutePath().normalize());
        if (salvage.get()) {
            words.add("--salvage");
        }
        return words;
    }

    /** The page's reader may be in any folder. */
    private static List<String> files(List<Flag<String>> flags) {
        return flags.stream()
                .filter(flag -> flag.changed() && !flag.get().isEmpty())
                .map(flag ->
                        "--" + flag.name() + "=" + Path.of(flag.get()).toAbsolutePath().normalize())
                .collect(Collectors.toCollection(ArrayList::new));
    }

    public EtcdAccess find(Map<String, String> env) {
        if (salvage.get()) {
            throw new UserException(
                    "--salvage reads files, not a running etcd: copy a member's data directory now,"
                            + " don't defragment, and read the copy with `jarnetes open COPY --salvage`"
                            + " or `jarnetes registry ls --deleted --snapshot COPY --salvage`");
        }
        if (timeout.changed() && !timeout.get().isPositive()) {
            throw new UserException("--command-timeout must be longer than 0s");
        }
        String named = env.getOrDefault(VARIABLES + "ENDPOINTS", "");
        if (isElsewhere(env)) {
            return elsewhere(
                    endpoints.get().isEmpty() ? List.of(named.split(",")) : endpoints.get(), env);
        }
        Path dir = OwnFlags.directory(dataDir);
        if (!DirectoryLock.isHeld(dir)) {
            throw new UserException(
                    ChallengePolicy.orUsual(dir).nothingRuns(dir)
                            + ", or name another etcd with --endpoints");
        }
        EtcdAccess local = EtcdAccess.of(dir, timeout.get());
        return new EtcdAccess(local.etcd(), given(encryption, local.encryption()));
    }

    private boolean isElsewhere(Map<String, String> env) {
        return !endpoints.get().isEmpty()
                || (!dataDir.changed() && !env.getOrDefault(VARIABLES + "ENDPOINTS", "").isEmpty());
    }

    private EtcdAccess elsewhere(List<String> urls, Map<String, String> env) {
        String trusted = value(authorities, env);
        Security security =
                new Security(
                        value(certificate, env),
                        value(key, env),
                        trusted,
                        skipVerify.get()
                                || Boolean.parseBoolean(
                                        env.get(VARIABLES + "INSECURE_SKIP_TLS_VERIFY")),
                        "");
        boolean tls = !security.equals(new Security("", "", "", false, ""));
        Duration limit = OwnCommand.chosen(timeout, Load.stretch(ANSWER_LIMIT));
        List<String> stripped = urls.stream().map(String::strip).toList();
        return new EtcdAccess(
                new ClientConfig(
                        stripped, limit, limit, limit, 0, 0, tls ? security : null, login(env)),
                given(encryption, beside(trusted, env.getOrDefault("KUBECONFIG", ""))));
    }

    /**
     * Finds the encryption configuration near other files: {@code pki init} and {@code up} put it
     * beside the kubeconfigs, one level above the folder of etcd's authority.
     */
    private static @Nullable Path beside(String authority, String kubeconfigs) {
        List<Path> places = new ArrayList<>();
        if (!authority.isEmpty()) {
            places.add(Path.of(authority).resolveSibling("..").resolve(Swap.KEYS));
        }
        for (String kubeconfig : kubeconfigs.split(File.pathSeparator, -1)) {
            if (!kubeconfig.isEmpty()) {
                places.add(Path.of(kubeconfig).resolveSibling(Swap.KEYS));
            }
        }
        return places.stream()
                .map(RegistrySource::inUse)
                .filter(Files::isReadable)
                .findFirst()
                .orElse(null);
    }

    /** The API server of {@code up} may have been given other keys than those in its folder. */
    private static Path inUse(Path keys) {
        Remembered up = Remembered.read(keys.resolveSibling("..").normalize());
        return up.exists() ? up.encryptionConfig() : keys;
    }

    private static @Nullable Path given(Flag<String> flag, @Nullable Path otherwise) {
        return flag.get().isEmpty() ? otherwise : Path.of(flag.get());
    }

    private static String value(Flag<String> flag, Map<String, String> env) {
        String variable = VARIABLES + flag.name().toUpperCase(Locale.ROOT);
        return flag.changed() ? flag.get() : env.getOrDefault(variable, "");
    }

    private ClientConfig.@Nullable Login login(Map<String, String> env) {
        String name = value(user, env);
        String secret = value(password, env);
        int colon = name.indexOf(':');
        if (name.isEmpty()) {
            return null;
        }
        if (secret.isEmpty() && colon < 0) {
            throw new UserException("--user needs a password: --user NAME:PASSWORD");
        }
        return secret.isEmpty()
                ? new ClientConfig.Login(name.substring(0, colon), name.substring(colon + 1))
                : new ClientConfig.Login(name, secret);
    }
}
