package io.jarnetes.challenges.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.challenges.Example;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepsTest {

    private static Folder folder(String yaml) {
        return Example.folder("mine", Map.of("challenge.yaml", yaml, "notes.txt", "text"));
    }

    private static InitialCluster cluster(String yaml) {
        return InitialCluster.parse(folder(yaml).yaml("challenge.yaml"));
    }

    private static void parse(String cluster, String steps) {
        Folder folder = folder("- compact: {}\n- " + steps);
        var _ = Steps.parse(folder.yaml("challenge.yaml"), folder, cluster(cluster));
    }

    private static void assertRefused(String step, String problem) {
        assertThatThrownBy(() -> parse("{}", step))
                .as(step)
                .isInstanceOf(UserException.class)
                .hasMessageStartingWith("mine/challenge.yaml:2: ")
                .hasMessageContaining(problem);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    run: date | run
                    stop: etcd-4 | etcd-3
                    restart: node-2 | node-1
                    lose-data: ../etcd-1 | etcd-3
                    corrupt-data: kube-apiserver | etcd-3
                    fill: {prefix: /x} | quota-backend-bytes
                    fill: {prefix: /x, keys: 0} | keys
                    put: {key: "", value: x} | one line
                    add-member: {url: x} | url
                    snapshot: pki/admin.kubeconfig | files/
                    snapshot: files/../../x.db | files/
                    snapshot: files/NUL.db | files/
                    snapshot: files/x.db:stream | files/
                    give: ../notes.txt | beside challenge.yaml
                    give: missing.txt | no file
                    copy: {from: files/notes.txt, to: pki/admin.kubeconfig} | pki/ or manifests/
                    copy: {from: manifests/etcd.yaml, to: pki/admin.kubeconfig} | in files/
                    copy: {from: pki/ca.crt, to: manifests/etcd.yaml} | pki/ or files/
                    copy: {from: pki/../../x.key, to: files/x.key} | pki/ or manifests/
                    copy: {from: pki/..\\..\\x.key, to: files/x.key} | pki/ or manifests/
                    move: {from: pki/ca.key, to: /ca.key} | pki/ or files/
                    move: {from: pki/ca.key, to: pki/CA.key} | the same file
                    expire: pki/ca.crt | pki/admin.crt
                    encryption-keys: ["a\\n- kms: {}"] | such as key2
                    encryption-keys: [a, a] | different names
                    patch: {object: node/node-0, merge: {status: {}}} | status
                    flag: {component: etcd-1} | set or remove
                    flag: {component: kube-scheduler, set: {v: 1}, remove: [v]} | both
                    flag: {component: kube-apiserver, remove: [tls-cert-file]} | remove --tls-cert-file
                    """)
    void refusesAWrongStepWithItsLine(String step, String problem) {
        assertRefused(step, problem);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd-1, data-dir wal-dir log-outputs config-file listen-metrics-urls discovery proxy",
        "kube-apiserver, bind-address secure-port audit-log-path cert-dir oidc-issuer-url help",
        "kube-controller-manager, master bind-address authentication-kubeconfig",
        "kube-scheduler, config write-config-to secure-port"
    })
    void refusesFlagsThatReachOutside(String component, String flags) {
        for (String flag : flags.split(" ", -1)) {
            assertRefused(
                    "flag: {component: %s, set: {%s: 1}}".formatted(component, flag),
                    "can't set --" + flag);
            assertRefused(
                    "flag: {component: %s, remove: [%s]}".formatted(component, flag),
                    "can't remove --" + flag);
            assertThatThrownBy(() ->
                            cluster(
                                    "flags: {%s: {%s: 1}}"
                                            .formatted(component.replace("-1", ""), flag)))
                    .hasMessageContaining("can't start with --" + flag);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    audit_log_path: x | lower-case letters
                    -audit-log-path: x | lower-case letters
                    audit-log-path=x: x | lower-case letters
                    "v\\ncert-dir": x | lower-case letters
                    v: "1\\ncert-dir=x" | --v must be
                    v: "$(HOME)" | --v must be
                    tls-cert-file: "" | a file in pki/
                    client-ca-file: pki/ca.crt | a file in pki/
                    client-ca-file: "${dir}/pki/../../ca.crt" | a file in pki/
                    service-account-key-file: "${dir}/pki/a.crt,/b.crt" | a file in pki/
                    encryption-provider-config: "${dir}/files/notes.txt" | a file in pki/
                    etcd-servers: "https://etcd.invalid" | URLs of this cluster
                    etcd-servers: "${peer-url:etcd-1}@etcd.invalid" | URLs of this cluster
                    etcd-servers: "$${peer-url:etcd-9}" | URLs of this cluster
                    """)
    void refusesDisguisedFlagsAndValues(String flag, String problem) {
        assertRefused("flag: {component: kube-apiserver, set: {" + flag + "}}", problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"etcd-2", "kube-apiserver", "kube-controller-manager", "kube-scheduler"})
    void acceptsAFlagThatTheComponentWillRefuse(String component) {
        assertThatCode(() ->
                        parse("{}", "flag: {component: " + component + ", set: {bind-addr: x}}"))
                .doesNotThrowAnyException();
    }

    @Test
    void allAllowedFlagsExistAndAreDocumented() throws IOException {
        String reference = Files.readString(Checkout.path("docs/reference/challenges.md"));
        for (var table : List.of(FlagRules.SETTINGS, FlagRules.PATHS)) {
            table.forEach((program, flags) ->
                    assertThat(flags)
                            .noneMatch(new FlagRules(program)::isUnknown)
                            .allMatch(flag -> reference.contains("`" + flag + "`")));
        }
    }

    @Test
    void refusesStepsThatEarlierOnesRuleOut() {
        assertThatThrownBy(() -> parse("{}", "enable-auth: {root-password: x}\n- compact: {}"))
                .hasMessageContaining(":3: compact can't follow enable-auth");
        assertThatThrownBy(() -> parse("members: 2", "lose-data: etcd-1\n- lose-data: etcd-2"))
                .hasMessageContaining(":3: if all members lose their data");
    }

    @Test
    void boundsTheWork() {
        assertThatThrownBy(() -> parse("{}", "compact: {}" + "\n- compact: {}".repeat(99)))
                .hasMessageContaining("at most 100 steps");
        assertThatThrownBy(() -> cluster("nodes: 21")).hasMessageContaining("20");
        assertThatThrownBy(() -> cluster("members: 8")).hasMessageContaining("7");
        for (String quota : List.of("0", "-1", "67108865", "8000000000")) {
            assertThatThrownBy(() ->
                            parse(
                                    "flags: {etcd: {quota-backend-bytes: " + quota + "}}",
                                    "fill: {prefix: /x}"))
                    .hasMessageContaining("at most 67108864");
        }
    }

    @Test
    void theClustersFlagsBecomeOptionsOfUp(@TempDir Path dir) {
        ClusterSpec options =
                cluster("{members: 1, nodes: 0, flags: {etcd: {key-file: '${dir}/pki/a.key'}}}")
                        .over(ClusterSpec.ephemeral(dir));
        assertThat(options.members()).isEqualTo(1);
        assertThat(options.nodes()).isZero();
        assertThat(options.components().args("etcd"))
                .containsExactly("key-file=" + dir.resolve("pki/a.key"));
    }
}
