package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.launcher.Commands;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What our commands say about names, keys and paths that they can't use as they are. */
class RegistryAdviceTest extends WithEtcd {

    private static final String RBAC = "rbac.authorization.k8s.io/v1 ClusterRole";

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aNameStaysOneWordInASuggestedCommand() throws Exception {
        store("clusterroles/$(id);x", RBAC, "", "");
        etcdctl("", "del /registry/clusterroles/$(id);x");
        assertThatThrownBy(() -> registry("get clusterrole/$(id);x"))
                .hasMessageContaining("registry get '/registry/clusterroles/$(id);x' --rev");
        assertThatThrownBy(() -> registry("get clusterrole/$(id);x --rev=1"))
                .hasMessageContaining("registry history '/registry/clusterroles/$(id);x'`");
    }

    @Test
    void theRootHasAllKeys() throws Exception {
        put("/bootstrap/abc", "x");
        put("loose", "x");
        assertThat(registry("ls /")).contains("/bootstrap/abc", "loose");
    }

    @Test
    void aKeyOfK3sKeepsItsWholeName() throws Exception {
        put(
                "/registry/secrets/default/k3s",
                "k8s:enc:aescbc:v1:aescbckey-2026-03-01T10:11:12Z:ab:cd");
        assertThatThrownBy(() -> registry("get secret/k3s"))
                .hasMessageContaining("key \"aescbckey-2026-03-01T10:11:12Z\", which is missing");
    }

    @Test
    void anArchiveOfKeysIsCalledOne() throws Exception {
        Path archive = dir.resolve("resources.tar.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(archive))) {
            out.write(1);
        }
        assertThatThrownBy(() -> registry("ls", "--encryption-provider-config=" + archive))
                .hasMessageContaining("resources.tar.gz is an archive; unpack it");
    }

    @Test
    void aPlainSecretSaysSoAndADeletionHasItsLikelyAuthor() throws Exception {
        store("secrets/default/plain", "v1 Secret", ",'managedFields':[{'manager':'helm'}]", "");
        assertThat(registry("get secret/plain")).contains("JSON, not encrypted");
        etcdctl("", "del /registry/secrets/default/plain");
        assertThat(String.join("\n", table("history secret/plain")))
                .containsSubsequence("created helm", "deleted client (inferred)");
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void upRefusesAPathThatKubectlWouldSplit() {
        Path data = dir.resolve("lab-10:30");
        assertThatThrownBy(() -> Commands.run(new UpCommand(), "--data-dir=" + data))
                .hasMessageContaining("has a \":\", which neither KUBECONFIG nor the PATH allows");
        assertThat(data).doesNotExist();
    }

    @Test
    void aTypeMayHaveItsVersionAndAGroupMayLookLikeOne() throws Exception {
        store(
                "apiextensions.k8s.io/customresourcedefinitions/realms.v1.example.com",
                "apiextensions.k8s.io/v1 CustomResourceDefinition",
                "",
                ",'spec':{'group':'v1.example.com','names':{'plural':'realms','kind':'Realm'}}");
        store("v1.example.com/realms/one", "v1.example.com/v1 Realm", "", "");
        assertThat(registry("ls realms.v1.example.com")).contains("realms/one");
        assertThat(registry("ls realms.v1.v1.example.com")).contains("realms/one");
    }
}
