package io.jarnetes.tests.kubernetes.faults;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** The control plane of the guide's section "Several machines", with authentication in etcd. */
final class Installation {
    static final String LOGIN = "root:secret";

    private static final String ETCD =
            """
            --name ME --data-dir etcd-ME --initial-cluster PEERS
            --listen-peer-urls https://ME:2380 --initial-advertise-peer-urls https://ME:2380
            --listen-client-urls https://ME:2379 --advertise-client-urls https://ME:2379
            --client-cert-auth --trusted-ca-file pki/etcd/ca.crt
            --cert-file pki/etcd/server.crt --key-file pki/etcd/server.key
            --peer-client-cert-auth --peer-trusted-ca-file pki/etcd/ca.crt
            --peer-cert-file pki/etcd/peer.crt --peer-key-file pki/etcd/peer.key
            """;

    /** The ranges are small, so that the servers often choose the same address or port. */
    private static final String API_SERVER =
            """
            --advertise-address ME --etcd-servers MEMBERS --etcd-cafile pki/etcd/ca.crt
            --etcd-certfile pki/apiserver-etcd-client.crt
            --etcd-keyfile pki/apiserver-etcd-client.key --client-ca-file pki/ca.crt
            --tls-cert-file pki/kube-api-server.crt --tls-private-key-file pki/kube-api-server.key
            --service-account-issuer https://kubernetes.default.svc.cluster.local
            --service-account-key-file pki/service-accounts.crt
            --service-account-signing-key-file pki/service-accounts.key
            --encryption-provider-config pki/encryption-config.yaml --authorization-mode Node,RBAC
            --service-cluster-ip-range 10.0.0.0/27 --service-node-port-range 30000-30023
            """;

    private static final String CONTROLLER_MANAGER =
            """
            --kubeconfig pki/kube-controller-manager.kubeconfig --use-service-account-credentials
            --root-ca-file pki/ca.crt --service-account-private-key-file pki/service-accounts.key
            --cluster-signing-cert-file pki/ca.crt --cluster-signing-key-file pki/ca.key
            """;

    private static final String SCHEDULER = "--kubeconfig pki/kube-scheduler.kubeconfig";

    private static final String NODES =
            """
            --address ME --kubeconfig pki/node-0.kubeconfig --kubeconfig pki/node-1.kubeconfig
            --volumes-kubeconfig pki/admin.kubeconfig
            """;

    /** An API server, with an administrator's client outside of the machines. */
    record Server(Machine machine, ApiClient client) {}

    private final List<Machine> machines = Machine.three();
    private final Map<Machine, Program> members = new LinkedHashMap<>();
    private final List<Program> components = new ArrayList<>();
    private final List<Server> servers = new ArrayList<>();
    private final Programs programs;
    private final Path data;
    private final Path logs;

    /** Starts the programs, and waits until the members and the API servers are ready. */
    Installation(Programs programs, int apiServers, Path data, Path logs) throws IOException {
        this.programs = programs;
        this.data = data;
        this.logs = logs;
        String pki = "init --out pki --server https://127.0.0.1:6443 --san " + forAll("%s");
        Program init = start("pki", programs.command("pki", pki), _ -> {});
        assertThat(init.await()).as(init.output()).isZero();
        // A member has no reason to end, so it stays down, and the next check of health fails.
        machines.forEach(each -> members.put(each, start(each, "etcd", ETCD, _ -> {})));
        awaitHealth();
        enableAuthentication();
        KubeConfig admin = KubeConfig.load(data.resolve("pki/admin.kubeconfig"));
        for (Machine machine : machines.subList(0, apiServers)) {
            startComponent(machine, "kube-apiserver", API_SERVER);
            KubeConfig config = admin.withServer("https://" + machine.address() + ":6443");
            ApiClient client = ApiClient.connect(config, "faults");
            servers.add(new Server(machine, client.withTimeout(Duration.ofSeconds(10))));
        }
        awaitHealth();
        for (Server server : servers) {
            startComponent(server.machine(), "kube-controller-manager", CONTROLLER_MANAGER);
            startComponent(server.machine(), "kube-scheduler", SCHEDULER);
        }
        startComponent(machines.getFirst(), "node", NODES);
        Timeline.note("started with " + apiServers + " API servers");
    }

    /** These end if they lose their Lease or start without etcd, and systemd would restart them. */
    private void startComponent(Machine machine, String program, String flags) {
        components.add(start(machine, program, flags, Program::restart));
    }

    private Program start(Machine machine, String program, String flags, Consumer<Program> onEnd) {
        String filled =
                flags.replace("MEMBERS", endpoints())
                        .replace("PEERS", forAll("%1$s=https://%1$s:2380"))
                        .replace("ME", machine.address());
        List<String> command = machine.enter(programs.command(program, filled));
        return start(machine + "-" + program, command, onEnd);
    }

    /** Starts a program outside of the machines, in the folder that has {@code pki}. */
    Program start(String name, List<String> command, Consumer<Program> onOwnEnd) {
        return new Program(name, command, data, logs, onOwnEnd);
    }

    private String forAll(String format) {
        return machines.stream()
                .map(each -> format.formatted(each.address()))
                .collect(joining(","));
    }

    private String endpoints() {
        return forAll("https://%s:2379");
    }

    private void enableAuthentication() {
        for (String user :
                List.of("root", "kube-apiserver-etcd-client", "kube-etcd-healthcheck-client")) {
            etcdctl("user add " + (user.equals("root") ? LOGIN : user + " --no-password"));
            etcdctl("user grant-role " + user + " root");
        }
        etcdctl("auth enable");
    }

    /** The flags with which an etcdctl reaches all members. */
    String etcdctlFlags() {
        return """
        --endpoints %s --dial-timeout 30s --cacert pki/etcd/ca.crt \
        --cert pki/etcd/healthcheck-client.crt --key pki/etcd/healthcheck-client.key\
        """
                .formatted(endpoints());
    }

    /** Runs upstream's etcdctl, which must succeed, and returns its output. */
    String etcdctl(String arguments) {
        return shell("etcdctl " + etcdctlFlags() + " --command-timeout 15s " + arguments);
    }

    /** Runs a command line in the folder that has {@code pki}. */
    String shell(String line) {
        return Tools.of(Map.of()).ok("cd '" + data + "' && { " + line + "; }");
    }

    void awaitHealth() {
        members.values().forEach(each -> assertThat(each.runs()).as("%s runs", each).isTrue());
        Eventually.until("healthy members", () -> !etcdctl("endpoint health").isEmpty());
        for (Server server : servers) {
            Eventually.until(
                    "the API server on " + server.machine(),
                    () -> server.client().text("/readyz").equals("ok"));
        }
    }

    /** The machine whose member leads. */
    Machine leader() {
        return Eventually.value("a leader", this::askForLeader);
    }

    private Machine askForLeader() {
        JsonNode all = Json.parse("{\"all\":" + etcdctl("endpoint status -w json") + "}");
        for (int i = 0; i < machines.size(); i++) {
            JsonNode status = all.path("all").path(i).path("Status");
            if (status.path("leader").equals(status.at("/header/member_id"))) {
                return machines.get(i);
            }
        }
        throw new AssertionError("no member leads: " + all);
    }

    List<Machine> machines() {
        return machines;
    }

    Program member(Machine machine) {
        return Objects.requireNonNull(members.get(machine));
    }

    /** All programs but the members. */
    List<Program> components() {
        return components;
    }

    List<Server> servers() {
        return servers;
    }

    Path logs() {
        return logs;
    }
}
