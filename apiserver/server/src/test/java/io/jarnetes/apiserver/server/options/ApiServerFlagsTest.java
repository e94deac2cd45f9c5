package io.jarnetes.apiserver.server.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.TestIdentity;
import io.jarnetes.apiserver.server.authentication.jwt.JwtSettings;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.text.flags.FlagException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiServerFlagsTest {

    private static ApiServerConfig config(String... more) throws FlagException {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "--etcd-servers=http://127.0.0.1:1",
                                "--service-account-issuer=https://issuer",
                                "--service-account-signing-key-file=/k"));
        words.addAll(List.of(more));
        ApiServerFlags flags = new ApiServerFlags();
        flags.parse(words);
        return flags.config();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    feature-gates=Foo=true                     | unrecognized feature gate: Foo
                    feature-gates=WatchList                    | missing bool value for WatchList
                    feature-gates=WatchList=on                 | invalid value of WatchList=on, err: strconv.ParseBool: parsing "on": invalid syntax
                    feature-gates=HostnameOverride=false       | cannot set feature gate HostnameOverride to false, feature is locked to true
                    feature-gates=x:WatchList=true             | component not registered: x
                    goaway-chance=0.5                          | --goaway-chance can not be less than 0 or greater than 0.02
                    request-timeout=-1s                        | --request-timeout can not be negative value
                    livez-grace-period=-1s                     | --livez-grace-period can not be a negative value
                    tls-min-version=TLS1.2                     | unknown tls version "TLS1.2"
                    tls-cipher-suites=FOO                      | Cipher suite FOO not supported or doesn't exist
                    encryption-provider-config-automatic-reload | --encryption-provider-config-automatic-reload must be set with --encryption-provider-config
                    kubernetes-service-node-port=99999         | [--kubernetes-service-node-port 99999 must be between 0 and 65535, inclusive. If 0, the Kubernetes master service will be of type ClusterIP, kubernetes service node port range 30000-32767 doesn't contain 99999]
                    admission-control=x                        | admission-control plugin "x" is unknown
                    authorization-mode=Webhook                 | authorization-mode Webhook's authorization config file not passed
                    authorization-mode=ABAC                    | authorization-mode ABAC's authorization policy file not passed
                    authorization-mode=RBAC,RBAC               | authorization-mode ["RBAC" "RBAC"] has mode specified more than once
                    authorization-mode=Foo                     | authorization-mode "Foo" is not a valid mode
                    authorization-policy-file=x                | cannot specify --authorization-policy-file without mode ABAC
                    authorization-webhook-config-file=x        | cannot specify --authorization-webhook-config-file without mode Webhook
                    oidc-username-claim=email                  | oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set
                    oidc-signing-algs=HS256                    | [oidc-issuer-url and oidc-client-id must be specified together when any oidc-* flags are set, oidc: unsupported signing alg: "HS256"]
                    """)
    void invalidFlagsGetUpstreamsErrors(String flag, String error) {
        assertThatThrownBy(() -> config("--" + flag)).hasMessage(error);
    }

    @Test
    void corsOriginsMustBeAnchored() {
        assertThatThrownBy(() -> config("--cors-allowed-origins=example.com"))
                .hasMessageStartingWith(
                        "--cors-allowed-origins has an invalid regular expression: regular"
                                + " expression does not pin to start/end of host in the origin"
                                + " header, help: List of allowed origins");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --audit-log-path=x --audit-log-mode=x                 | invalid audit log mode x, allowed modes are "batch,blocking,blocking-strict"
                    --audit-log-path=x --audit-log-version=y              | invalid group version, allowed versions are ["audit.k8s.io/v1"]
                    --audit-log-path=x --audit-log-mode=batch --audit-log-batch-buffer-size=0 | invalid audit batch log buffer size 0, must be a positive number
                    --audit-log-path=x --audit-log-truncate-enabled --audit-log-truncate-max-event-size=0 | invalid audit truncate log max event size 0, must be a positive number
                    --audit-webhook-config-file=x --audit-webhook-batch-max-size=0 | invalid audit batch webhook max batch size 0, must be a positive number
                    --audit-webhook-batch-max-size=0                      | -
                    """)
    void auditFlagsAreCheckedOnlyWithTheirTarget(String flags, String error) throws FlagException {
        if (error.equals("-")) {
            assertThat(config(flags.split(" ")).audit().webhook()).isNull();
        } else {
            assertThatThrownBy(() -> config(flags.split(" "))).hasMessage(error);
        }
    }

    @Test
    void oidcFlagsConfigureAnIssuer() throws FlagException {
        ApiServerConfig config =
                config(
                        "--oidc-issuer-url=https://x",
                        "--oidc-client-id=kube",
                        "--oidc-required-claim=hd=a,b",
                        "--oidc-groups-claim=groups");
        JwtSettings issuer = config.authentication().issuers().getFirst();
        assertThat(issuer.issuer().audiences()).containsExactly("kube");
        assertThat(issuer.username().prefix()).isEqualTo("https://x#");
        assertThat(issuer.groups().prefix()).isEmpty();
        assertThat(issuer.claimRules().getFirst().requiredValue()).isEqualTo("a,b");
        assertThatThrownBy(() -> config("--oidc-client-id=x", "--authentication-config=x"))
                .hasMessage("authentication-config file and oidc-* flags are mutually exclusive");
    }

    @Test
    void theDeprecatedFlagListsAllEnabledPlugins() throws FlagException {
        ApiServerConfig.Admission admission =
                config("--admission-control=NamespaceLifecycle,NodeRestriction").admission();
        assertThat(admission.enabled()).containsExactly("NamespaceLifecycle", "NodeRestriction");
        assertThat(admission.disabled())
                .contains("LimitRanger", "ResourceQuota")
                .doesNotContain("NodeRestriction");
    }

    @Test
    void flagsSetTheConfiguration() throws FlagException {
        ApiServerConfig config =
                config(
                        "--feature-gates=WatchList=true,kube:AllAlpha=false",
                        "--etcd-compaction-interval=0",
                        "--tls-min-version=VersionTLS13",
                        "--tls-cipher-suites=TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305",
                        "--disable-http2-serving",
                        "--shutdown-delay-duration=3s");
        assertThat(config.etcd().compactionInterval()).isZero();
        assertThat(config.serving().protocols().tls().versions()).containsExactly("TLSv1.3");
        assertThat(config.serving().protocols().tls().cipherSuites())
                .contains("TLS_AES_128_GCM_SHA256", "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");
        assertThat(config.serving().protocols().http2()).isFalse();
        assertThat(config.requests().shutdownDelay()).isEqualTo(Duration.ofSeconds(3));
        assertThat(config().etcd().compactionInterval()).isEqualTo(Duration.ofMinutes(5));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --requestheader-extra-headers-prefix=a,,b | empty value in "requestheader-extra-headers-prefix"
                    --requestheader-uid-headers=Uid | without specifying the standard X-Remote-Uid header
                    --service-account-issuer= | should not be an empty string
                    --service-account-issuer=https://issuer | is already specified
                    --service-account-issuer=https://a:b | was not a valid URL
                    --service-account-jwks-uri=http://keys | requires https scheme
                    --service-account-jwks-uri=https://keys/%zz | must be a valid URL: parse "https://keys/%zz": invalid URL escape
                    --service-account-max-token-expiration=59m | between 1 hour and 2^32 seconds
                    """)
    void unsafeAuthenticationFlagsAreRefused(String flag, String message) {
        assertThatThrownBy(() -> config(flag)).hasMessageContaining(message);
    }

    @Test
    void anAuthorityOfClientsAndProxiesNeedsTheProxiesNames(@TempDir Path dir) throws Exception {
        Path ca =
                Files.writeString(dir.resolve("ca"), TestIdentity.authority(TestIdentity.of("a")));
        String clients = "--client-ca-file=" + ca;
        String proxies = "--requestheader-client-ca-file=" + ca;
        assertThatThrownBy(() -> config(clients, proxies))
                .hasMessageContaining("contain overlapping certificates");
        assertThat(
                        config(clients, proxies, "--requestheader-allowed-names=front")
                                .authentication()
                                .frontProxyCa())
                .isEqualTo(ca);
    }

    @Test
    void defaultsProtect() throws FlagException {
        assertThat(config().authentication().anonymous()).as("with AlwaysAllow").isFalse();
        assertThat(config().audit().limits().maxBytes()).isEqualTo(100 << 20);
        assertThat(config("--service-account-issuer=old").tokens().audiences())
                .containsExactly("https://issuer", "old");
        assertThat(
                        config("--aggregator-reject-forwarding-redirect=false")
                                .authentication()
                                .redirects())
                .isEqualTo(ReverseProxy.Redirects.FORWARD);
    }
}
