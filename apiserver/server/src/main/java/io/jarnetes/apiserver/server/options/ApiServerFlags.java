package io.jarnetes.apiserver.server.options;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.schema.ResourceDefinition;
import io.jarnetes.apiserver.server.admission.plugins.AdmissionPlugins;
import io.jarnetes.apiserver.server.health.ComponentPorts;
import io.jarnetes.apiserver.server.http.HttpServer;
import io.jarnetes.apiserver.server.registry.builtin.Declarations;
import io.jarnetes.base.ResourceLines;
import io.jarnetes.base.compatibility.EffectiveVersion;
import io.jarnetes.base.compatibility.VersionFlags;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.FlagUsage;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.flags.IgnoredFlags;
import io.jarnetes.base.flags.MissingFlags;
import io.jarnetes.base.flags.SharedFlags;
import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** {@code kube-apiserver}'s flags, and the configuration that they make. */
public final class ApiServerFlags {

    static final int LAST_PORT = 65_535;
    private static final List<String> RECONCILERS = List.of("master-count", "lease", "none");

    private final Flags flags = new Flags(FlagSyntax.PFLAG);

    private final MissingFlags missing = new MissingFlags(flags);
    private final SharedFlags shared = new SharedFlags(flags, missing);
    private final List<String> idle = new ArrayList<>(shared.ignored());

    private final Flag<String> bindAddress = flags.string("bind-address", "0.0.0.0", "");
    private final Flag<Integer> securePort = flags.integer("secure-port", 6443, "");
    private final Flag<String> advertiseAddress = flags.string("advertise-address", "", "");
    private final Flag<String> externalHostname = flags.string("external-hostname", "", "");
    private final Flag<String> certDir = flags.string("cert-dir", "/var/run/kubernetes", "");
    private final Flag<String> tlsCertFile = flags.string("tls-cert-file", "", "");
    private final Flag<String> tlsKeyFile = flags.string("tls-private-key-file", "", "");

    private final EtcdFlags etcd = new EtcdFlags(flags);

    private final AuthenticationFlags authentication = new AuthenticationFlags(flags);

    private final ServiceAccountFlags serviceAccounts = new ServiceAccountFlags(flags);

    private final AuthorizationFlags authorization = new AuthorizationFlags(flags);
    private final Flag<List<String>> onlyPlugins = list("admission-control");
    private final Flag<List<String>> enablePlugins = list("enable-admission-plugins");
    private final Flag<List<String>> disablePlugins = list("disable-admission-plugins");
    private final Flag<String> pluginConfiguration =
            flags.string("admission-control-config-file", "", "");
    private final Flag<Integer> notReady =
            flags.integer("default-not-ready-toleration-seconds", 300, "");
    private final Flag<Integer> unreachable =
            flags.integer("default-unreachable-toleration-seconds", 300, "");

    private final Flag<String> serviceRange = flags.string("service-cluster-ip-range", "", "");
    private final Flag<String> nodePorts =
            flags.string("service-node-port-range", "30000-32767", "");
    private final Flag<Integer> kubernetesNodePort =
            flags.integer("kubernetes-service-node-port", 0, "");
    private final Flag<Boolean> allowPrivileged = flags.bool("allow-privileged", false, "");
    private final Flag<Map<String, String>> runtimeConfig =
            flags.map("runtime-config", Map.of(), "");

    private final RequestFlags requests = new RequestFlags(flags);
    private final AuditFlags audit = new AuditFlags(flags);
    private final KubeletFlags kubelets = new KubeletFlags(flags);
    private final TlsFlags tls = new TlsFlags(flags);
    private final Flag<Boolean> noHttp2 = flags.bool("disable-http2-serving", false, "");
    private final Flag<Integer> maxStreams =
            flags.integer("http2-max-streams-per-connection", 0, "");
    private final Flag<Boolean> sharedPort = flags.bool("permit-port-sharing", false, "");
    private final Flag<Boolean> plainLoopback = flags.bool("permit-plain-loopback", false, "");
    private final Flag<String> endpointReconciler =
            flags.string("endpoint-reconciler-type", "lease", "");
    private final VersionFlags versions = new VersionFlags(flags);
    private final Flag<Boolean> laterVersions =
            flags.bool("emulation-forward-compatible", false, "");
    private final Flag<Boolean> laterIfNamed =
            flags.bool("runtime-config-emulation-forward-compatible", false, "");

    private final Flag<Integer> verbosity = flags.integer("v", 0, "");
    private final Flag<Boolean> help = flags.bool("help", false, "");
    private final Flag<String> version = flags.string("version", "", "");

    public ApiServerFlags() {
        flags.shorthand('v', verbosity);
        flags.shorthand('h', help);
        ResourceLines.of(ApiServerFlags.class, "flags.txt").forEach(this::other);
    }

    private Flag<List<String>> list(String name) {
        return flags.strings(name, List.of(), "");
    }

    private void other(String line) {
        String[] words = line.split(" ", 2);
        if (words.length > 1) {
            missing.declare(words[0], words[1]);
        } else {
            idle.add(IgnoredFlags.declare(flags, words[0]).name());
        }
    }

    /**
     * A sentence for each given flag that does less here than in upstream. Call {@link #config}
     * first.
     */
    public List<String> warnings() {
        EffectiveVersion effective = versions.version();
        List<String> warnings = new ArrayList<>();
        if (effective.isOlder()) {
            warnings.add(
                    "--emulated-version=%s changes only the served resources, /version and CEL's libraries; fields, validation, default roles and controllers stay those of %s"
                            .formatted(effective.text(), EffectiveVersion.DEFAULT.text()));
        }
        warnings.addAll(checkGates());
        for (ResourceDefinition each : runtimeConfig().served().all()) {
            if (each.isStored() && !Declarations.of(each).validated()) {
                warnings.add(
                        "%s of %s isn't validated: objects that upstream refuses may be stored"
                                .formatted(each.kind(), each.groupVersion()));
            }
        }
        warnings.addAll(IgnoredFlags.warnings(flags, idle));
        if (endpointReconciler.get().equals("master-count")) {
            warnings.add(IgnoredFlags.warning(endpointReconciler.name(), endpointReconciler.get()));
        }
        return warnings;
    }

    private List<String> checkGates() {
        return versions.checkGates(() -> GatedApis.of(runtimeConfig()));
    }

    private RuntimeConfig runtimeConfig() {
        return new RuntimeConfig(
                runtimeConfig.get(), versions.version(), laterVersions.get(), laterIfNamed.get());
    }

    /**
     * @throws FlagException with upstream's text
     */
    public void parse(List<String> args) throws FlagException {
        // --version takes an optional value, which the flag library does not know.
        flags.parse(args.stream().map(a -> a.equals("--version") ? "--version=true" : a).toList());
    }

    /** The arguments that aren't flags; this program accepts none. */
    public List<String> positional() {
        return flags.positional();
    }

    public boolean helpAsked() {
        return help.get();
    }

    public boolean versionAsked() {
        return !version.get().isEmpty() && !version.get().equals("false");
    }

    public int verbosity() {
        return verbosity.get();
    }

    public boolean jsonLogs() {
        return shared.jsonLogs();
    }

    /** The help text with all flags. */
    public String usage() {
        Map<String, String> texts = new HashMap<>();
        for (String line : ResourceLines.of(ApiServerFlags.class, "usage.txt")) {
            int space = line.indexOf(' ');
            texts.put(line.substring(0, space), line.substring(space + 1));
        }
        return FlagUsage.of(
                flags,
                flag -> !missing.contains(flag),
                flag -> texts.getOrDefault(flag.name(), "Accepted, without effect"));
    }

    public boolean alwaysAllowWithAnonymous() {
        return authentication.anonymous() && authorization.modes().contains("AlwaysAllow");
    }

    public boolean noServiceRange() {
        return serviceRange.get().isEmpty();
    }

    /**
     * The configuration that the flags make.
     *
     * @throws IllegalArgumentException with all errors, in upstream's words
     */
    public ApiServerConfig config() {
        RuntimeConfigCheck.check(runtimeConfig());
        checkGates();
        List<String> errors = new ArrayList<>(missing.errors());
        errors.addAll(shared.errors());
        checkRequired(errors);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(errors));
        }
        AdmissionPlugins.checkOnly(onlyPlugins.get());
        AdmissionPlugins.check(enablePlugins.get(), disablePlugins.get());
        int first = nodePort(0);
        int last = nodePort(1);
        return new ApiServerConfig(
                serving(),
                etcd.config(),
                authentication.config(authorization.modes().contains("AlwaysAllow")),
                serviceAccounts.config(),
                authorization.config(),
                new ApiServerConfig.Admission(
                        onlyPlugins.changed() ? onlyPlugins.get() : enablePlugins.get(),
                        onlyPlugins.changed()
                                ? AdmissionPlugins.without(onlyPlugins.get())
                                : disablePlugins.get(),
                        Flag.path(pluginConfiguration),
                        notReady.get(),
                        unreachable.get()),
                new ApiServerConfig.Network(
                        noServiceRange()
                                ? List.of("10.0.0.0/24")
                                : List.of(serviceRange.get().split(",")),
                        first,
                        last - first + 1,
                        allowPrivileged.get(),
                        !endpointReconciler.get().equals("none"),
                        kubernetesNodePort.get()),
                runtimeConfig(),
                requests.config(),
                audit.config(),
                kubelets.config(),
                ComponentPorts.USUAL);
    }

    /** The first or last port of {@code --service-node-port-range}, which may be a single port. */
    private int nodePort(int end) {
        String[] ports = nodePorts.get().split("-");
        return Integer.parseInt(ports[Math.min(end, ports.length - 1)].strip());
    }

    private void checkKubernetesNodePort(List<String> errors) {
        int port = kubernetesNodePort.get();
        if (port < 0 || port > LAST_PORT) {
            errors.add(
                    "--kubernetes-service-node-port "
                            + port
                            + " must be between 0 and 65535, inclusive. If 0, the Kubernetes master"
                            + " service will be of type ClusterIP");
        }
        if (port != 0 && (port < nodePort(0) || port > nodePort(1))) {
            errors.add(
                    "kubernetes service node port range "
                            + nodePorts.get()
                            + " doesn't contain "
                            + port);
        }
    }

    /** The Endpoints of the Service "kubernetes" must be able to hold the address. */
    private static void checkEndpointAddress(InetAddress address, List<String> errors) {
        String range;
        if (address.isLoopbackAddress()) {
            range = "loopback range (127.0.0.0/8, ::1/128)";
        } else if (address.isLinkLocalAddress()) {
            range = "link-local range (169.254.0.0/16, fe80::/10)";
        } else if (address.isMCLinkLocal()) {
            range = "link-local multicast range (224.0.0.0/24, ff02::/10)";
        } else {
            return;
        }
        errors.add(
                "cannot use public IP %1$s with endpoint reconciler: <nil>: Invalid value: \"%1$s\": may not be in the %2$s"
                        .formatted(IpAddress.text(address.getAddress()), range));
    }

    private void checkRequired(List<String> errors) {
        checkKubernetesNodePort(errors);
        if (!advertiseAddress.get().isEmpty() && !endpointReconciler.get().equals("none")) {
            checkEndpointAddress(address(advertiseAddress), errors);
        }
        if (onlyPlugins.changed() && (enablePlugins.changed() || disablePlugins.changed())) {
            errors.add(
                    "admission-control and enable-admission-plugins/disable-admission-plugins flags"
                            + " are mutually exclusive");
        }
        etcd.check(errors);
        authentication.check(errors);
        authorization.check(errors);
        requests.check(errors);
        audit.check(errors);
        tls.check(errors);
        kubelets.check(errors);
        if (maxStreams.get() < 0) {
            errors.add("--http2-max-streams-per-connection can not be negative value");
        }
        if (!RECONCILERS.contains(endpointReconciler.get())) {
            errors.add(
                    "unknown reconciler: "
                            + endpointReconciler.get()
                            + ": --endpoint-reconciler-type must be one of "
                            + String.join(", ", RECONCILERS));
        }
        if (securePort.get() < 0 || securePort.get() > LAST_PORT) {
            errors.add(
                    "--secure-port "
                            + securePort.get()
                            + " must be between 1 and 65535, inclusive. It cannot be turned off"
                            + " with 0");
        }
        serviceAccounts.check(errors);
        if (tlsCertFile.get().isEmpty() != tlsKeyFile.get().isEmpty()) {
            errors.add("--tls-cert-file and --tls-private-key-file must be given together");
        }
    }

    private ApiServerConfig.Serving serving() {
        return new ApiServerConfig.Serving(
                address(bindAddress),
                securePort.get(),
                advertiseAddress.get().isEmpty() ? null : address(advertiseAddress),
                externalHostname.get(),
                Flag.path(tlsCertFile),
                Flag.path(tlsKeyFile),
                Flag.path(certDir),
                tls.named(),
                new ApiServerConfig.Protocols(
                        tls.protocol(),
                        !noHttp2.get(),
                        maxStreams.get() == 0 ? HttpServer.Options.MAX_STREAMS : maxStreams.get()),
                sharedPort.get(),
                plainLoopback.get());
    }

    private static InetAddress address(Flag<String> flag) {
        try {
            return InetAddress.ofLiteral(flag.get());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "invalid argument \""
                            + flag.get()
                            + "\" for \"--"
                            + flag.name()
                            + "\" flag: failed to parse IP: \""
                            + flag.get()
                            + "\"",
                    e);
        }
    }
}
