package io.jarnetes.challenges.setup;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServerTime;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.controllermanager.KubeControllerManager;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.scheduler.KubeScheduler;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The flags that a challenge may give one program. None of them makes it write a file, listen, call
 * another server or run a command. A flag that a program gains later is refused until it is listed.
 */
record FlagRules(String program) {
    private static final String DIR = "${dir}";
    static final String ETCD_SERVERS = "etcd-servers";
    private static final String WORD = "[\\w*,.=/+-]{1,500}";
    private static final String PATH = Pattern.quote(DIR + "/") + FileNames.PKI;
    private static final String PEER_URL = "\\$\\{peer-url:etcd-\\d}";
    private static final String PEER_URLS = PEER_URL + "(," + PEER_URL + "){0,6}";
    private static final String ELECTION =
            "leader-elect leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period";

    static final Map<String, List<String>> SETTINGS =
            Map.of(
                    "etcd",
                            words(
                                    """
                                    auto-compaction-mode auto-compaction-retention client-cert-auth election-timeout
                                    heartbeat-interval log-level max-learners max-request-bytes max-txn-ops
                                    peer-cert-allowed-cn peer-client-cert-auth quota-backend-bytes snapshot-count
                                    strict-reconfig-check
                                    """),
                    "kube-apiserver",
                            words(
                                    """
                                    allow-privileged anonymous-auth authorization-mode default-not-ready-toleration-seconds
                                    default-unreachable-toleration-seconds disable-admission-plugins
                                    enable-admission-plugins encryption-provider-config-automatic-reload
                                    etcd-compaction-interval etcd-prefix event-ttl feature-gates request-timeout
                                    runtime-config service-cluster-ip-range service-node-port-range storage-media-type v
                                    """),
                    "kube-controller-manager",
                            words(
                                    """
                                    cluster-signing-duration controllers enable-garbage-collector
                                    horizontal-pod-autoscaler-sync-period node-eviction-rate node-monitor-grace-period
                                    node-monitor-period terminated-pod-gc-threshold use-service-account-credentials v
                                    """
                                            + ELECTION),
                    "kube-scheduler", words("v " + ELECTION));

    /** Flags that name a file which is only read. */
    static final Map<String, List<String>> PATHS =
            Map.of(
                    "etcd",
                            words(
                                    "cert-file key-file peer-cert-file peer-key-file peer-trusted-ca-file trusted-ca-file"),
                    "kube-apiserver",
                            words(
                                    """
                                    client-ca-file encryption-provider-config etcd-cafile etcd-certfile etcd-keyfile
                                    kubelet-certificate-authority service-account-key-file
                                    service-account-signing-key-file tls-cert-file tls-private-key-file
                                    """),
                    "kube-controller-manager",
                            words(
                                    """
                                    client-ca-file cluster-signing-cert-file cluster-signing-key-file kubeconfig
                                    root-ca-file service-account-private-key-file
                                    """),
                    "kube-scheduler", words("client-ca-file kubeconfig"));

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }

    /** The flags of {@code cluster}, with which the program must be able to start. */
    Map<String, String> forStart(Entry flags) {
        Map<String, String> values = new TreeMap<>();
        flags.map()
                .forEach((name, value) -> {
                    if (!isListed(name)) {
                        throw refusal(value, "start with --" + name);
                    }
                    values.put(name, checked(name, value, List.of()));
                });
        return values;
    }

    /** The flags of a step. They may be misspelt, because the program then ends at once. */
    Map<String, String> forStep(Entry flags, List<String> members) {
        Map<String, String> values = new TreeMap<>();
        flags.map()
                .forEach((name, value) -> {
                    if (!name.matches("[a-z][a-z0-9-]{0,79}")) {
                        throw value.mistake(
                                "a flag's name has lower-case letters, digits and hyphens, and no leading --");
                    }
                    if (!isListed(name) && !isEtcdServers(name) && !isUnknown(name)) {
                        throw refusal(value, "set --" + name);
                    }
                    values.put(name, checked(name, value, members));
                });
        return values;
    }

    /** Checks the name of a flag that a step removes. */
    String removable(Entry entry) {
        String name = entry.text();
        // Without its certificate, the API server would write one into --cert-dir.
        if (!isListed(name) || name.startsWith("tls-")) {
            throw refusal(entry, "remove --" + name);
        }
        return name;
    }

    private UserException refusal(Entry entry, String action) {
        List<String> allowed =
                Stream.of(SETTINGS, PATHS)
                        .flatMap(table -> table.getOrDefault(program, List.of()).stream())
                        .sorted()
                        .toList();
        // The list is longer than a mistake may be.
        return new UserException(
                "%s; it may set these flags of %s: %s"
                        .formatted(
                                entry.mistake("a challenge can't " + action).getMessage(),
                                program,
                                String.join(", ", allowed)));
    }

    private boolean isListed(String name) {
        return isIn(SETTINGS, name) || isIn(PATHS, name);
    }

    private boolean isIn(Map<String, List<String>> table, String name) {
        return table.getOrDefault(program, List.of()).contains(name);
    }

    private boolean isEtcdServers(String name) {
        return program.equals("kube-apiserver") && name.equals(ETCD_SERVERS);
    }

    /** Returns the value with its placeholders, which {@link #resolve} fills in. */
    private String checked(String name, Entry value, List<String> members) {
        Map<String, String> placeholders = new TreeMap<>(Map.of("dir", DIR));
        members.forEach(member -> placeholders.put("peer-url:" + member, peerUrl(member)));
        String text = value.text(placeholders);
        if (isIn(PATHS, name)) {
            require(text.matches(PATH), value, "a file in pki/, such as ${dir}/pki/ca.crt");
        } else if (isEtcdServers(name)) {
            require(
                    Stream.of(text.split(",", -1))
                            .allMatch(url ->
                                    url.matches(PEER_URL) && placeholders.containsValue(url)),
                    value,
                    "URLs of this cluster, such as ${peer-url:etcd-1}");
        } else {
            require(
                    text.matches(isListed(name) ? WORD : String.join("|", WORD, PATH, PEER_URLS)),
                    value,
                    "1 to 500 letters, digits and characters of _*,.=/+-");
        }
        return text;
    }

    private static void require(boolean holds, Entry value, String expected) {
        if (!holds) {
            throw value.mistake("--" + value.key() + " must be " + expected);
        }
    }

    private static String peerUrl(String member) {
        return "${peer-url:" + member + "}";
    }

    static String resolve(String value, Path dir, List<CommandLines.Member> members) {
        if (value.startsWith(DIR)) {
            return dir.resolve(value.substring(DIR.length() + 1)).toString();
        }
        String resolved = value;
        for (CommandLines.Member member : members) {
            resolved = resolved.replace(peerUrl(member.name()), member.peerUrl());
        }
        return resolved;
    }

    /** Asks the program's own parser. The last argument is never valid, so nothing starts. */
    boolean isUnknown(String name) {
        Program parser =
                switch (program) {
                    case "etcd" -> new EtcdProgram();
                    case "kube-apiserver" -> new KubeApiserver();
                    case "kube-scheduler" -> new KubeScheduler();
                    default -> new KubeControllerManager();
                };
        List<Failure> failures = new ArrayList<>();
        PrintStream out =
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        try {
            parser.run(
                    new Invocation(
                            List.of("--" + name + "=", "--?"),
                            Map.of(),
                            out,
                            out,
                            CompletableFuture.completedFuture(null),
                            new ServerTime(),
                            _ -> {},
                            failures::add));
        } catch (Exception e) {
            throw new IllegalStateException(program + " has failed to parse its flags", e);
        }
        return failures.stream()
                .anyMatch(why ->
                        why.kind() == Failure.Kind.FLAG && why.subject().equals("--" + name));
    }
}
