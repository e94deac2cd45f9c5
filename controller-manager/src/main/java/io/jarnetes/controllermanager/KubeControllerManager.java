package io.jarnetes.controllermanager;

import io.jarnetes.base.Activity;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.flags.MissingFlags;
import io.jarnetes.base.log.Log;
import io.jarnetes.controllermanager.framework.Settings;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.component.ComponentFlags;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The program {@code kube-controller-manager}, with upstream's flags and exit statuses. */
public final class KubeControllerManager implements Program {

    private static final String NAME = "kube-controller-manager";
    private static final int SECURE_PORT = 10257;

    /** Names of signers, by the common prefix of the flags that set their CA. */
    private static final Map<String, String> SIGNERS =
            Map.of(
                    "cluster-signing-kube-apiserver-client",
                    "kubernetes.io/kube-apiserver-client",
                    "cluster-signing-kubelet-client",
                    "kubernetes.io/kube-apiserver-client-kubelet",
                    "cluster-signing-kubelet-serving",
                    "kubernetes.io/kubelet-serving",
                    "cluster-signing-legacy-unknown",
                    "kubernetes.io/legacy-unknown");

    private final CompletableFuture<?> headStart;
    private volatile Supplier<List<Activity>> activities = List::of;

    public KubeControllerManager() {
        this(CompletableFuture.completedFuture(null));
    }

    /**
     * @param headStart see {@link ControllerManagerConfig}
     */
    public KubeControllerManager(CompletableFuture<?> headStart) {
        this.headStart = headStart;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Activity> activities() {
        return activities.get();
    }

    @Override
    public int run(Invocation invocation) throws Exception {
        Options options = new Options();
        Optional<Integer> end = options.common.parse(invocation);
        if (end.isPresent()) {
            return end.get();
        }
        Log log = options.common.log(invocation);
        try {
            options.checkSelection();
            invocation.warn(log, options.common.check());
            return run(options.config(invocation.env(), headStart, log), log, invocation);
        } catch (IOException e) {
            return invocation.commandFailed(log, e, e.getMessage());
        }
    }

    /**
     * Returns 1 when the Lease is lost or a controller can't go on, 0 when the program was asked to
     * stop.
     */
    private int run(ControllerManagerConfig config, Log log, Invocation invocation)
            throws IOException {
        try (ControllerManager manager = ControllerManager.start(config, invocation.time(), log)) {
            activities = manager.supervisor()::activities;
            return manager.awaitExit(invocation);
        }
    }

    /** The flags and the configuration that follows from them. */
    static final class Options {

        final ComponentFlags common = new ComponentFlags(NAME, SECURE_PORT);
        private final Flags flags = common.flags();
        final Flag<List<String>> controllers =
                flags.strings("controllers", List.of("*"), "A list of controllers to enable");
        private final Flag<Boolean> credentials =
                flags.bool(
                        "use-service-account-credentials",
                        false,
                        "Run each controller with its own service account");
        private final Flag<String> rootCa =
                file(
                        "root-ca-file",
                        "CA certificate by which pods recognize the API server; the kubeconfig's by default");
        private final Flag<String> serviceAccountKey =
                file(
                        "service-account-private-key-file",
                        "Private key that signs the tokens in Secrets of service accounts");
        private final Flag<String> signingCertificate =
                file("cluster-signing-cert-file", "CA certificate that signs certificate requests");
        private final Flag<String> signingKey =
                file("cluster-signing-key-file", "Private key for --cluster-signing-cert-file");
        private final Flag<Duration> signingDuration =
                flags.duration(
                        "cluster-signing-duration",
                        Duration.ofDays(365),
                        "The max length of duration signed certificates will be given");
        private final Flag<Duration> grace =
                flags.duration(
                        "node-monitor-grace-period",
                        Duration.ofSeconds(50),
                        "How long a node may be unresponsive before it is marked unhealthy");
        private final Flag<Integer> terminated =
                flags.integer(
                        "terminated-pod-gc-threshold", 12_500, "Number of terminated pods to keep");

        private final Map<String, Flag<?>> tuned = new LinkedHashMap<>();
        private final Map<String, Flag<String>> signers = new LinkedHashMap<>();

        Options() {
            for (Tunable<?> tunable : Tunable.ALL) {
                tuned.put(tunable.flag(), declare(tunable));
            }
            SIGNERS.forEach((flag, signer) -> {
                String certificate = flag + "-cert-file";
                String key = flag + "-key-file";
                signers.put(certificate, file(certificate, "CA certificate of signer " + signer));
                signers.put(key, file(key, "Private key for --" + certificate));
            });
            common.group("Controller", List.of(controllers, credentials, grace, terminated));
            common.group("Controller", tuned.values());
            common.group(
                    "Certificate and key",
                    List.of(
                            rootCa,
                            serviceAccountKey,
                            signingCertificate,
                            signingKey,
                            signingDuration));
            common.group("Certificate and key", signers.values());
            ignoreOthers();
        }

        private Flag<?> declare(Tunable<?> tunable) {
            String name = tunable.flag();
            return switch (tunable.initial()) {
                case Integer number -> flags.integer(name, number, tunable.usage());
                case Double number -> flags.number(name, number, tunable.usage());
                case Duration duration -> flags.duration(name, duration, tunable.usage());
                case String text -> flags.string(name, text, tunable.usage());
                case Boolean bool -> flags.bool(name, bool, tunable.usage());
                default ->
                        throw new IllegalArgumentException("unsupported type of flag: " + tunable);
            };
        }

        private void ignoreOthers() {
            common.ignore(
                    "kube-api-qps=20.0",
                    "kube-api-burst=30",
                    "authentication-tolerate-lookup-failure=false",
                    "contention-profiling=false",
                    "cloud-config",
                    "cloud-provider",
                    "cluster-name=kubernetes",
                    "controller-shutdown-timeout=10s",
                    "external-cloud-volume-plugin",
                    "min-resync-period=12h",
                    "route-reconciliation-period=10s",
                    "attach-detach-reconcile-sync-period=1m",
                    "mirroring-endpointslice-updates-batch-period=0s",
                    "flex-volume-plugin-dir=/usr/libexec/kubernetes/kubelet-plugins/volume/exec/",
                    "pv-recycler-increment-timeout-nfs=30",
                    "pv-recycler-minimum-timeout-hostpath=60",
                    "pv-recycler-minimum-timeout-nfs=300",
                    "pv-recycler-timeout-increment-hostpath=30",
                    "concurrent-device-taint-eviction-syncs=8",
                    "concurrent-resourceclaim-syncs=50",
                    "configure-cloud-routes=true",
                    "disable-attach-detach-reconcile-sync=false",
                    "disable-force-detach-on-timeout=false");
            String migration = "there is no cloud controller manager to migrate to";
            common.refuse("enable-leader-migration=false", migration);
            common.refuse("leader-migration-config", migration);
            common.refuse(
                    "legacy-service-account-token-clean-up-period=8760h",
                    "unused tokens are never cleaned up");
            common.refuse("pv-recycler-pod-template-filepath-hostpath", "PVs aren't recycled");
            common.refuse("pv-recycler-pod-template-filepath-nfs", "PVs aren't recycled");
            common.refuse(
                    "enable-hostpath-provisioner=false", "only external provisioners create PVs");
        }

        /** Refuses controllers and cloud providers that can't run. */
        void checkSelection() throws IOException {
            Set<String> unknown = Catalog.unknown(controllers.get());
            if (!unknown.isEmpty()) {
                throw new IOException(
                        "\""
                                + unknown.iterator().next()
                                + "\" is not in the list of known controllers");
            }
            for (String name : controllers.get()) {
                if (Catalog.MISSING.contains(name)) {
                    throw new IOException(
                            MissingFlags.refusal(
                                    controllers.name(), name, "it lacks this controller"));
                }
            }
            Object cloud = Objects.requireNonNull(flags.find("cloud-provider")).get();
            if (!cloud.equals("") && !cloud.equals("external")) {
                throw new IOException(
                        "cloud provider \"%s\" was specified, but built-in cloud providers are disabled. Please set --cloud-provider=external and migrate to an external cloud provider"
                                .formatted(cloud));
            }
        }

        private Flag<String> file(String name, String usage) {
            return flags.string(name, "", usage + " (PEM)");
        }

        ControllerManagerConfig config(
                Map<String, String> env, CompletableFuture<?> headStart, Log log)
                throws IOException {
            KubeConfig kubeConfig = common.kubeConfig("", env, log);
            String authority = ComponentFlags.readOptional(rootCa.get());
            return new ControllerManagerConfig(
                    kubeConfig,
                    common.leaderElection(Map.of()),
                    controllers.get(),
                    credentials.get(),
                    common.serving(log),
                    new Settings(
                            authority != null ? authority : kubeConfig.authority(),
                            ComponentFlags.existing(signingCertificate.get()),
                            ComponentFlags.existing(signingKey.get()),
                            signingDuration.get(),
                            ComponentFlags.readOptional(serviceAccountKey.get()),
                            grace.get(),
                            terminated.get(),
                            tuned(),
                            signers()),
                    headStart);
        }

        private Map<String, Object> tuned() throws IOException {
            Map<String, Object> values = new HashMap<>();
            for (Flag<?> flag : tuned.values()) {
                if (flag.name().contains("concurrent-") && flag.get().equals(0)) {
                    throw new IOException("--" + flag.name() + " 0: must be at least 1");
                }
                values.put(flag.name(), flag.get());
            }
            return values;
        }

        private Map<String, Settings.Authority> signers() throws IOException {
            Map<String, Settings.Authority> authorities = new HashMap<>();
            for (Map.Entry<String, String> signer : SIGNERS.entrySet()) {
                Path certificate = authority(signer.getKey() + "-cert-file");
                Path key = authority(signer.getKey() + "-key-file");
                if ((certificate == null) != (key == null)) {
                    throw new IOException(
                            "--%s-cert-file and --%s-key-file must be given together"
                                    .formatted(signer.getKey(), signer.getKey()));
                }
                if (certificate != null && key != null) {
                    authorities.put(signer.getValue(), new Settings.Authority(certificate, key));
                }
            }
            return authorities;
        }

        private @Nullable Path authority(String flag) throws IOException {
            return ComponentFlags.existing(Objects.requireNonNull(signers.get(flag)).get());
        }
    }
}
