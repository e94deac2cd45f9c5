package io.jarnetes.kubeclient.component;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.KubernetesBuild;
import io.jarnetes.base.StartException;
import io.jarnetes.base.compatibility.EffectiveVersion;
import io.jarnetes.base.compatibility.VersionFlags;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.FlagUsage;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.flags.IgnoredFlags;
import io.jarnetes.base.flags.MissingFlags;
import io.jarnetes.base.flags.SharedFlags;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.ProtocolFlags;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The flags that kube-controller-manager and kube-scheduler have in common: serving, delegated
 * authentication, leader election, logs. Upstream's other flags are ignored if they only tune, and
 * refused if they ask for other behaviour.
 */
public final class ComponentFlags {

    /**
     * The upstream version that all programs report and behave like, as {@code --version} prints
     * it.
     */
    public static final String VERSION = KubernetesBuild.VERSION;

    private static final int COLUMNS = 100;
    private static final List<String> VERSION_FLAGS =
            List.of(VersionFlags.EMULATED, VersionFlags.MIN_COMPATIBILITY, VersionFlags.GATES);

    private final String program;
    private final SortedSet<String> ignored = new TreeSet<>(VERSION_FLAGS);
    private final Map<String, List<Flag<?>>> groups = new LinkedHashMap<>();
    private final Flags flags = new Flags(FlagSyntax.PFLAG);
    private final Flag<String> kubeconfig = string("kubeconfig", "", "Path to kubeconfig file");
    private final Flag<String> master =
            string("master", "", "The address of the Kubernetes API server");
    private final Flag<String> bindAddress =
            string("bind-address", "0.0.0.0", "The IP to serve on");
    private static final int LAST_PORT = 65_535;

    private final Flag<Integer> securePort;
    private final Flag<String> certificate =
            string(
                    "tls-cert-file",
                    "",
                    "Serving certificate; if empty, a self-signed one is generated");
    private final Flag<String> key =
            string("tls-private-key-file", "", "Private key for --tls-cert-file");
    private final Flag<String> frontProxy = string("requestheader-client-ca-file", "", "");
    private final ProtocolFlags protocol = new ProtocolFlags(flags);
    private final DelegationFlags delegation = new DelegationFlags(flags);
    private final VersionFlags versions = new VersionFlags(flags);
    private final ElectionFlags election;
    private final MissingFlags missing = new MissingFlags(flags);
    private final SharedFlags shared = new SharedFlags(flags, missing);
    private final Flag<Integer> verbosity =
            flags.integer("v", 0, "number for the log level verbosity");
    private final Flag<String> version =
            string("version", "", "prints version information and quits");
    private final Flag<Boolean> help = flags.bool("help", false, "help");

    /**
     * @param program such as {@code kube-scheduler}
     */
    public ComponentFlags(String program, int port) {
        this.program = program;
        this.securePort = flags.integer("secure-port", port, "The port to serve HTTPS on");
        this.election = new ElectionFlags(flags, program);
        flags.shorthand('v', verbosity);
        flags.shorthand('h', help);
        group("Connection", List.of(kubeconfig, master));
        group("Leader election", election.all());
        group("Serving", List.of(bindAddress, securePort, certificate, key));
        group("Serving", protocol.all());
        group("Serving", delegation.all());
        group("Logging", List.of(shared.format(), verbosity));
        withoutEffect();
    }

    private Flag<String> string(String name, String initial, String usage) {
        return flags.string(name, initial, usage);
    }

    private void withoutEffect() {
        ignored.addAll(shared.ignored());
        // kubeadm passes the flags for a front proxy. Trusting none only refuses more requests.
        ignored.add(frontProxy.name());
        ignore(
                "requestheader-allowed-names[]",
                "requestheader-extra-headers-prefix[]=x-remote-extra-",
                "requestheader-group-headers[]=x-remote-group",
                "requestheader-uid-headers[]",
                "requestheader-username-headers[]=x-remote-user",
                "kube-api-content-type=application/vnd.kubernetes.protobuf",
                "http2-max-streams-per-connection=0",
                "profiling=true",
                "disable-http2-serving=false",
                "permit-address-sharing=false");
        refuse("cert-dir", "only --tls-cert-file names a certificate");
        refuse("tls-sni-cert-key[]", "only --tls-cert-file names a certificate");
        refuse("permit-port-sharing=false", "each program needs a --secure-port of its own");
        refuse(
                "unsupported-kube-api-over-localhost=false",
                "only --kubeconfig and --master name the API server");
    }

    /** Declares a flag of upstream that accepts only its default; see {@link MissingFlags}. */
    public void refuse(String setting, String reason) {
        missing.declare(setting, reason);
    }

    /** Accepts and ignores flags of upstream, written as for {@link IgnoredFlags#declare}. */
    public void ignore(String... settings) {
        for (String setting : settings) {
            ignored.add(IgnoredFlags.declare(flags, setting).name());
        }
    }

    /** Puts flags under a heading of {@code --help}, which shows groups in this order. */
    public void group(String title, Collection<? extends Flag<?>> members) {
        groups.computeIfAbsent(title, key -> new ArrayList<>()).addAll(members);
    }

    /** The set of flags, to which a program adds its own. */
    public Flags flags() {
        return flags;
    }

    /**
     * Parses the arguments. Handles {@code --version}, {@code --help} and mistakes itself.
     *
     * @return the exit status to end with, or empty to go on
     */
    public Optional<Integer> parse(Invocation invocation) {
        try {
            flags.parse(
                    invocation.args().stream()
                            .map(word -> word.equals("--version") ? "--version=true" : word)
                            .toList());
        } catch (FlagException e) {
            invocation.err().print(usage() + "\n");
            invocation.refuse("Error: ", e);
            return Optional.of(1);
        }
        if (version.changed() && !version.get().equals("false")) {
            invocation.out().println("Kubernetes " + VERSION);
            return Optional.of(0);
        }
        if (help.get()) {
            invocation.out().print(usage());
            return Optional.of(0);
        }
        if (!flags.positional().isEmpty()) {
            String words = "[\"" + String.join("\" \"", flags.positional()) + "\"]";
            invocation
                    .err()
                    .println(
                            "Error: \"" + program + "\" does not take any arguments, got " + words);
            return Optional.of(1);
        }
        return Optional.empty();
    }

    /**
     * The flags that have an effect, group by group; then the names of those that are only
     * accepted.
     */
    private String usage() {
        StringBuilder text = new StringBuilder("Usage:\n  " + program + " [flags]\n");
        Set<Flag<?>> shown = new HashSet<>();
        groups.forEach((title, members) -> {
            shown.addAll(members);
            text.append('\n').append(title).append(" flags:\n");
            text.append(FlagUsage.of(flags, members::contains));
        });
        String others =
                FlagUsage.of(
                        flags,
                        flag ->
                                !shown.contains(flag)
                                        && !ignored.contains(flag.name())
                                        && !missing.contains(flag));
        if (!others.isEmpty()) {
            text.append("\nOther flags:\n").append(others);
        }
        return text.append('\n').append(ignoredFlags()).toString();
    }

    private String ignoredFlags() {
        StringBuilder text = new StringBuilder();
        String line = "These flags of upstream's " + program + " are accepted and have no effect:";
        for (String name : ignored) {
            if (line.length() + name.length() + 3 > COLUMNS) {
                text.append(line).append('\n');
                line = "--" + name;
            } else {
                line += " --" + name;
            }
        }
        return text.append(line).append('\n').toString();
    }

    /** Opens the log. */
    public KlogLog log(Invocation invocation) {
        boolean json = shared.jsonLogs();
        return new KlogLog(
                json ? invocation.out() : invocation.err(),
                json,
                verbosity.get(),
                program + ".java:1");
    }

    /**
     * Checks the flags that have no effect.
     *
     * @return warnings about those that only tune
     * @throws IOException if upstream refuses a value, or it asks for behaviour that we lack
     */
    public List<String> check() throws IOException {
        List<String> errors = new ArrayList<>(missing.errors());
        errors.addAll(shared.errors());
        if (!errors.isEmpty()) {
            throw new IOException(errors.size() == 1 ? errors.getFirst() : errors.toString());
        }
        try {
            // Upstream stops at a wrong path, which exercises put into kubeadm's manifest.
            if (!frontProxy.get().isEmpty()) {
                var _ = Pem.certificates(Path.of(frontProxy.get()));
            }
            return warnings();
        } catch (TlsException e) {
            throw new IOException(
                    "unable to create request header authentication config: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private List<String> warnings() {
        List<String> plain = new ArrayList<>(ignored);
        plain.removeAll(VERSION_FLAGS);
        List<String> warnings = new ArrayList<>(IgnoredFlags.warnings(flags, plain));
        EffectiveVersion effective = versions.version();
        if (effective.isOlder()) {
            warnings.add(
                    IgnoredFlags.warning(VersionFlags.EMULATED, effective.text())
                            + ": only kube-apiserver emulates versions");
        }
        if (effective.minCompatibility() != effective.emulated() - 1) {
            warnings.add(
                    IgnoredFlags.warning(
                            VersionFlags.MIN_COMPATIBILITY, "1." + effective.minCompatibility()));
        }
        warnings.addAll(versions.checkGates(Map::of));
        return warnings;
    }

    /**
     * @param fromFile a kubeconfig named by a configuration file; the flag takes precedence
     * @param env tells a program in a Pod where the API server is
     * @throws IOException if there is none or it can't be used
     */
    public KubeConfig kubeConfig(String fromFile, Map<String, String> env, Log log)
            throws IOException {
        String file = kubeconfig.get().isEmpty() ? fromFile : kubeconfig.get();
        if (file.isEmpty()) {
            if (!master.get().isEmpty()) {
                return new KubeConfig(master.get(), null, null, null, null, false);
            }
            Optional<KubeConfig> inPod = KubeConfig.inCluster(env, KubeConfig.SERVICE_ACCOUNT);
            if (inPod.isPresent()) {
                return inPod.get();
            }
            throw new IOException(
                    "invalid configuration: neither --kubeconfig nor --master is given: say where"
                            + " the apiserver is and who this program is to it");
        }
        try {
            if (!Files.exists(Path.of(file))) {
                throw new IOException("stat " + file + ": no such file or directory");
            }
            KubeConfig config = KubeConfig.load(Path.of(file), log);
            return master.get().isEmpty() ? config : config.withServer(master.get());
        } catch (IOException e) {
            throw new StartException(
                    new Failure(Failure.Kind.OTHER, file, String.valueOf(e.getMessage()), ""), e);
        }
    }

    /** The serving configuration; null with {@code --secure-port=0}. */
    public @Nullable ServingConfig serving(Log log) throws IOException {
        if (securePort.get() == 0) {
            return null;
        }
        if (securePort.get() < 0 || securePort.get() > LAST_PORT) {
            throw new IOException(
                    "--secure-port "
                            + securePort.get()
                            + " must be between 0 and 65535, inclusive. 0 for turning off secure"
                            + " port");
        }
        List<String> errors = new ArrayList<>();
        protocol.check(errors);
        if (!errors.isEmpty()) {
            throw new IOException(String.join(", ", errors));
        }
        return new ServingConfig(
                bindAddress.get(),
                securePort.get(),
                existing(certificate.get()),
                existing(key.get()),
                protocol.protocol(),
                delegation.delegation(log));
    }

    /**
     * The text of a PEM file that a flag names; null if the flag is empty.
     *
     * @throws IOException with Go's words
     */
    public static @Nullable String readOptional(String file) throws IOException {
        Path path = existing(file);
        return path == null ? null : Pem.read(path);
    }

    /**
     * The file that a flag names; null if the flag is empty.
     *
     * @throws IOException with Go's words
     */
    public static @Nullable Path existing(String file) throws IOException {
        if (!file.isEmpty() && !Files.exists(Path.of(file))) {
            throw new IOException("open " + file + ": no such file or directory");
        }
        return file.isEmpty() ? null : Path.of(file);
    }

    /**
     * The settings for leader election; null where it is off.
     *
     * @param overrides the values of a configuration file: leaderElect, resourceName and so on;
     *     flags take precedence
     */
    public LeaderElector.@Nullable Settings leaderElection(Map<String, String> overrides)
            throws IOException {
        return election.settings(overrides);
    }
}
