package io.jarnetes.pki;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each rewrite of a kubeconfig leaves the entries that people have added as they are. */
class KubeconfigTest {

    private static final String SERVER = "https://127.0.0.1:6443";
    private static final String OTHER_PORT = "https://127.0.0.1:7443";

    private static final String SORTED =
            """
            # Ann's notes \uD83D\uDE00
            apiVersion: v1
            clusters:
            - cluster:
                server: https://127.0.0.1:6443
              name: another
            - cluster:
                certificate-authority-data: $CA
                server: $SERVER # ours
              name: kubernetes-the-hard-way
            contexts:
            - context:
                cluster: kubernetes-the-hard-way
                user: abe
              name: abe
            current-context: abe
            kind: Config
            users:
            - name: abe
              user:
                client-key-data: YWJl
            - name: admin
              user:
                client-certificate-data: $CERT
                client-key-data: $KEY
            """;

    private static final String JSON =
            """
            {"clusters": [{"name": "kubernetes-the-hard-way",
            \t"cluster": {"server": "$SERVER", "certificate-authority-data": "$CA"}}],
             "contexts": [{"name": "abe", "context": {"cluster": "kubernetes-the-hard-way"}}],
             "users": [{"name": "abe", "user": {"token": "0123"}}, {"name": "admin",
               "user": {"client-certificate-data": "$CERT", "client-key-data": "$KEY"}}]}
            """;

    @TempDir Path dir;

    private PkiDirectory pki() {
        return new PkiDirectory(dir, Clock.systemUTC(), new SecureRandom());
    }

    @BeforeEach
    void create() {
        pki().issue(PkiOptions.workshop(), List.of(Profiles.admin()));
    }

    private String filled(String layout, String server) {
        Kubeconfig.Content content = pki().kubeconfigs().content(Profiles.admin(), server);
        return layout.replace("$SERVER", server)
                .replace("$CA", base64(content.authority()))
                .replace("$CERT", base64(content.login().getOrDefault(Kubeconfig.CERTIFICATE, "")))
                .replace("$KEY", base64(content.login().getOrDefault(Kubeconfig.KEY, "")));
    }

    private static String base64(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8));
    }

    private void replaceKey(String server) {
        pki().replaceKeys(Profiles.admin(), PkiOptions.workshop(), Algorithm.ECDSA_P256.generate());
        assertThat(new PkiCheck(pki(), server, true).faults(List.of(Profiles.admin()))).isEmpty();
    }

    static List<String> layouts() {
        return List.of(
                SORTED,
                SORTED.replace("\n", "\r\n"),
                SORTED.replace("kubernetes-the-hard-way", "lab").replace("admin", "boss"),
                JSON);
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void onlyOurValuesChange(String layout) throws IOException {
        Path admin = Files.writeString(pki().kubeconfig("admin"), filled(layout, SERVER));
        Path remote =
                Files.writeString(pki().kubeconfig("remote"), filled(layout, "https://lab:1"));
        assertThat(pki().kubeconfigs().pointAt(Profiles.admin(), OTHER_PORT)).contains(SERVER);
        replaceKey(OTHER_PORT);
        assertThat(Files.readString(admin)).isEqualTo(filled(layout, OTHER_PORT));
        assertThat(Files.readString(remote)).isEqualTo(filled(layout, "https://lab:1"));
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void aDeletedUserIsAddedBesideTheOthers(String layout) throws IOException {
        String text = filled(layout.replace("admin", "zoe").replace("$CERT", "em9l"), SERVER);
        Path file = Files.writeString(pki().kubeconfig("admin"), text);
        KubeconfigEntries before = new Kubeconfig(file).entries();
        replaceKey(SERVER);
        KubeconfigEntries after = new Kubeconfig(file).entries();
        assertThat(after.users()).hasSize(3).containsAllEntriesOf(before.users());
        assertThat(after).usingRecursiveComparison().ignoringFields("users").isEqualTo(before);
        assertThat(Files.readString(dir.resolve("replaced/admin.kubeconfig.1"))).isEqualTo(text);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
    void aLinkStaysALink() throws IOException {
        Path moved = Files.move(pki().kubeconfig("admin"), dir.resolve("config"));
        Files.createSymbolicLink(pki().kubeconfig("admin"), moved);
        pki().writeKubeconfig(Profiles.admin(), OTHER_PORT);
        assertThat(moved).content().contains(OTHER_PORT);
    }
}
