package io.jarnetes.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Permissions;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages each kind of file in each way. The check must name it, and the repair must lose nothing.
 */
class PkiRepairTest {

    private static final String SERVER = "https://127.0.0.1:6443";
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final PkiOptions OPTIONS =
            new PkiOptions(
                    Algorithm.ECDSA_P256,
                    Duration.ofDays(10),
                    List.of(),
                    List.of(),
                    SERVER,
                    SERVER);
    private static final List<Profile> PROFILES =
            List.of(
                    Profiles.kubeScheduler(),
                    Profiles.node("node-0"),
                    Profiles.kubeApiServer(List.of()),
                    Profiles.serviceAccounts(),
                    Profiles.etcdPeer(List.of()));

    @TempDir Path dir;
    private final List<String> said = new ArrayList<>();
    private int hours;

    private PkiDirectory pki(Path folder) {
        return new PkiDirectory(
                folder,
                Clock.fixed(NOW.plus(Duration.ofHours(hours)), ZoneOffset.UTC),
                new SecureRandom());
    }

    @BeforeEach
    void create() {
        pki(dir).issue(OPTIONS, PROFILES);
    }

    private String faults(boolean thorough) {
        return new PkiCheck(pki(dir), SERVER, thorough)
                .faults(PROFILES).stream()
                        .map(PkiCheck.Fault::text)
                        .collect(Collectors.joining("\n"));
    }

    private Map<String, String> contents() throws IOException {
        return new PkiFolder(dir).contents();
    }

    private void repair() throws IOException {
        Map<String, String> before = contents();
        new PkiRepair(pki(dir), OPTIONS, said::add).repairAll(PROFILES);
        assertThat(faults(true)).isEmpty();
        assertThat(contents().values()).containsAll(before.values());
    }

    private void copy(Path from, String to) throws IOException {
        Files.copy(from, dir.resolve(to), StandardCopyOption.REPLACE_EXISTING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ca.crt",
                "ca.key",
                "etcd/ca.crt",
                "node-0.crt",
                "etcd/peer.key",
                "service-accounts.crt",
                "service-accounts.key",
                "kube-scheduler.kubeconfig"
            })
    void aDamagedFileIsNamedAndReplaced(String name, @TempDir Path other) throws IOException {
        pki(other).issue(OPTIONS, PROFILES);
        Path file = dir.resolve(name);
        String foreign = Files.readString(other.resolve(name));
        for (String text : List.of("", "top: [secret", foreign.substring(0, 100), foreign)) {
            Files.writeString(file, text);
            assertThat(faults(false)).contains(file.toString()).doesNotContain("[secret");
            repair();
        }
        Files.delete(file);
        assertThat(faults(false)).isEqualTo(file + " is missing");
        repair();
    }

    @Test
    void aFoldersNameDoesntMakeAFaultAnExpiry() {
        PkiCheck check =
                new PkiCheck(
                        pki(dir.resolve("it expired on monday")), "https://127.0.0.1:6443", false);
        assertThat(check.faults(PROFILES)).isNotEmpty().noneMatch(PkiCheck.Fault::expired);
    }

    @ParameterizedTest
    @CsvSource({"-2, is not yet valid", "241, expired on 2030-01-11T00:00:00Z"})
    void wrongDatesAreRepairedWithTheSameKeys(int later, String fault) throws IOException {
        Map<String, String> files = contents();
        hours = later;
        new PkiRepair(pki(dir), OPTIONS, said::add).createMissing(PROFILES);
        assertThat(faults(false)).contains("ca.crt " + fault);
        repair();
        files.keySet().removeIf(name -> !name.endsWith(".key"));
        assertThat(contents()).containsAllEntriesOf(files);
    }

    @ParameterizedTest
    @CsvSource({
        "etcd/peer, kube-api-server, isn't signed by the CA",
        "service-accounts, kube-api-server, isn't for a server",
        "node-0, kube-scheduler, not to system:kube-scheduler",
        "node-0, ca, isn't the certificate of a CA"
    })
    void anotherHoldersPairIsReplacedWithANewKey(String from, String to, String fault)
            throws IOException {
        copy(dir.resolve(from + ".crt"), to + ".crt");
        copy(dir.resolve(from + ".key"), to + ".key");
        assertThat(faults(false)).contains(fault);
        repair();
        assertThat(Files.mismatch(pki(dir).key(from), pki(dir).key(to))).isNotNegative();
        assertThat(Permissions.isPrivate(dir.resolve("replaced/" + to + ".key.1"))).isTrue();
    }

    @Test
    void onlyTheThoroughCheckComputesSignatures() throws Exception {
        Path file = pki(dir).certificate("etcd/peer");
        byte[] der = PemFiles.certificate(file).getEncoded();
        der[der.length - 1] ^= 1;
        Files.writeString(file, Pem.text("CERTIFICATE", der));
        assertThat(faults(false)).isEmpty();
        assertThat(faults(true)).contains("isn't signed by the CA");
        repair();
    }

    @ParameterizedTest
    @CsvSource({
        ":6443, :6444, names the server",
        "context: jarnetes, context: gone, no current context",
        "- name: system, - name: other, no credentials",
        "key-data: L, key-data: ?, can't be read"
    })
    void aComponentsKubeconfigMustWork(String right, String wrong, String fault)
            throws IOException {
        Path file = pki(dir).kubeconfig("kube-scheduler");
        Files.writeString(file, Files.readString(file).replace(right, wrong));
        assertThat(faults(false)).contains(fault);
        repair();
    }

    @Test
    void editsThatWorkAreNoFaults() throws IOException {
        Path file = pki(dir).kubeconfig("node-0");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("127.0.0.1", "localhost")
                        .replaceAll("client-key-data: .*", "client-key: node-0.key"));
        Path keys = pki(dir).certificate("service-accounts");
        Files.writeString(
                keys,
                contents().get("node-0.crt")
                        + Pem.text(
                                "PUBLIC KEY",
                                PemFiles.certificate(keys).getPublicKey().getEncoded()));
        Files.writeString(dir.resolve("jane.crt"), "");
        repair();
        assertThat(said).isEmpty();
    }

    @Test
    void aStartReplacesACaOnlyIfBothFilesAreGone() throws IOException {
        String signing = contents().get("service-accounts.key");
        Files.delete(pki(dir).key("ca"));
        new PkiRepair(pki(dir), OPTIONS, said::add).createMissing(PROFILES);
        assertThat(said).isEmpty();
        Files.delete(pki(dir).certificate("ca"));
        new PkiRepair(pki(dir), OPTIONS, said::add).createMissing(PROFILES);
        assertThat(said).singleElement().asString().contains("made a new CA");
        assertThat(faults(true)).isEmpty();
        assertThat(contents().get("service-accounts.key")).isEqualTo(signing);
    }
}
