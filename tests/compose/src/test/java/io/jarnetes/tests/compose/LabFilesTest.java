package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Rules for the labs and the pages that can be checked without Docker. */
class LabFilesTest {

    private static final Path TOP = Checkout.root();
    private static final Path LABS = TOP.resolve("compose");

    /** Doesn't descend into the data of labs that have run here. */
    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder, folder.equals(LABS) ? 2 : 3)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }

    private static List<Path> composeFiles() throws IOException {
        List<Path> files = new ArrayList<>(files(LABS, ".yaml"));
        try (Stream<Path> workshop = Files.walk(LABS.resolve("etcd-playground"), 2)) {
            workshop.filter(file -> file.toString().endsWith(".yaml")).forEach(files::add);
        }
        return files;
    }

    /** They are copies because a checkout on Windows has no symbolic links. */
    @ParameterizedTest
    @CsvSource({"00-etcd, 00-prerequsites", "01-etcd-cluster, 01-cluster"})
    void theWorkshopsFoldersAreTheSameLabs(String lab, String workshop) throws IOException {
        Path copy = LABS.resolve("etcd-playground/" + workshop + "/docker-compose.yaml");
        assertThat(Files.readString(copy).replace("context: ../../..", "context: ../.."))
                .isEqualTo(Files.readString(LABS.resolve(lab + "/compose.yaml")));
    }

    /** No variable opens the console's port to other machines. */
    @Test
    void portsArePublishedOnLoopback() throws IOException {
        List<String> published = new ArrayList<>();
        for (Path file : composeFiles()) {
            boolean ports = false;
            for (String line : Files.readAllLines(file)) {
                if (ports && line.strip().startsWith("- ")) {
                    published.add(line.strip());
                } else {
                    ports = line.strip().startsWith("ports:");
                }
            }
        }
        assertThat(published)
                .hasSizeGreaterThan(20)
                .allMatch(line ->
                        line.startsWith("- 127.0.0.1:")
                                || (line.startsWith("- ${LAB_ADDRESS:-127.0.0.1}:")
                                        && !line.endsWith(":7380")));
        assertThat(LABS.resolve("12-exam/compose.yaml")).content().doesNotContain("LAB_ADDRESS");
    }

    /** Docker's default log grows without end. Services that end at once need no bound. */
    @Test
    void theLogsOfServersHaveABound() throws IOException, YamlException {
        List<String> bounded = new ArrayList<>();
        for (Path file : composeFiles()) {
            JsonNode services = Yaml.read(Files.readAllBytes(file)).tree().path("services");
            services.forEachEntry((name, service) -> {
                if (service.has("image") && service.has("container_name")) {
                    assertThat(service.path("logging").path("options").has("max-size"))
                            .as("%s in %s", name, file)
                            .isTrue();
                    bounded.add(name);
                }
            });
        }
        assertThat(bounded).contains("etcd-1", "kube-scheduler", "grafana", "jarnetes");
    }

    /** The services of all labs, by file and name. */
    private static Map<String, JsonNode> services() throws IOException, YamlException {
        List<Path> files = composeFiles();
        files.add(TOP.resolve("compose.yaml"));
        Map<String, JsonNode> services = new TreeMap<>();
        for (Path file : files) {
            Yaml.read(Files.readAllBytes(file))
                    .tree()
                    .path("services")
                    .forEachEntry((name, service) -> services.put(file + " " + name, service));
        }
        assertThat(services).hasSizeGreaterThan(50);
        return services;
    }

    @Test
    void oneVariableChoosesAllOurImages() throws IOException, YamlException {
        services()
                .forEach((name, service) -> {
                    if (service.path("image").toString().contains("jarnetes")) {
                        assertThat(service.path("image").asString())
                                .as(name)
                                .isIn(
                                        "${JARNETES_IMAGE:-jarnetes}",
                                        "${JARNETES_IMAGE:-jarnetes}-worker");
                        assertThat(service.path("pull_policy").asString())
                                .as(name)
                                .isEqualTo("never");
                    }
                    if (service.has("build")) {
                        assertThat(service.at("/build/args").toString())
                                .as(name)
                                .contains("JARNETES_IMAGE");
                    }
                });
    }

    @Test
    void kubectlMayChangeItsKubeconfig() throws IOException, YamlException {
        services()
                .forEach((name, service) -> {
                    if (service.path("environment").has("KUBECONFIG")) {
                        assertThat(service.path("volumes").toString())
                                .as(name)
                                .doesNotContain(":ro");
                    }
                });
    }

    /** PowerShell and cmd can't run {@code . jarnetes.env}. */
    @Test
    void theGuidesAssumeNoParticularShell() throws IOException, YamlException {
        assertThat(services().values())
                .map(service -> service.at("/environment/NOTE").asString(""))
                .filteredOn(note -> note.contains("jarnetes.env"))
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(note -> note.contains("kubectl --kubeconfig "));
    }

    /** Prometheus drops a job whose certificates are missing at its start. */
    @Test
    void prometheusWaitsForItsCertificates() throws IOException, YamlException {
        Path file = LABS.resolve("07-monitoring/compose.yaml");
        JsonNode services = Yaml.read(Files.readAllBytes(file)).tree().path("services");
        assertThat(services.at("/prometheus/depends_on/certs/condition").asString())
                .isEqualTo("service_completed_successfully");
        assertThat(services.at("/prometheus/volumes").toString())
                .contains(services.at("/certs/volumes/0").asString() + ":ro");
    }

    /** An interactive zsh takes {@code #} and the words after it for arguments. */
    @Test
    void commandsToPasteHaveNoComments() throws IOException {
        List<Path> pages = new ArrayList<>(files(TOP.resolve("docs"), ".md"));
        pages.add(TOP.resolve("README.md"));
        pages.add(TOP.resolve("CONTRIBUTING.md"));
        List<String> commented = new ArrayList<>();
        for (Path page : pages) {
            String block = null;
            for (String line : Files.readAllLines(page)) {
                if (line.startsWith("```")) {
                    block = block == null ? line.substring(3) : null;
                } else if (block != null
                        && (block.matches("|sh|bash") || line.startsWith("$ "))
                        && line.matches("(.*\\s)?# .*")) {
                    commented.add(page + ": " + line);
                }
            }
        }
        assertThat(commented).isEmpty();
    }

    /** Docker's classic builder has no mounts and no heredocs, and Podman ignores SHELL. */
    @ParameterizedTest
    @CsvSource({"Dockerfile", "compose/worker/Dockerfile"})
    void everyBuilderKnowsTheInstructions(String file) throws IOException {
        assertThat(Files.readAllLines(TOP.resolve(file)))
                .noneMatch(line -> line.matches("SHELL.*|(RUN|COPY|ADD) (--(?!from=).*|.*<<.*)"));
    }

    /**
     * An engine with SELinux denies folders of the host, and Podman drops an image's health check.
     */
    @Test
    void theLabsAssumeNoParticularEngine() throws IOException, YamlException {
        List<String> checked = new ArrayList<>();
        for (Path file :
                Stream.concat(composeFiles().stream(), Stream.of(TOP.resolve("compose.yaml")))
                        .toList()) {
            JsonNode services = Yaml.read(Files.readAllBytes(file)).tree().path("services");
            services.forEachEntry((name, service) -> {
                if (service.has("image")
                        && service.path("volumes").toString().matches(".*\"[.$].*")) {
                    assertThat(service.path("security_opt").toString())
                            .as("%s in %s", name, file)
                            .contains("label=disable");
                    checked.add(name);
                }
                service.path("depends_on")
                        .forEachEntry((other, how) -> {
                            if (how.toString().contains("service_healthy")) {
                                assertThat(services.path(other).has("healthcheck"))
                                        .as("%s in %s", other, file)
                                        .isTrue();
                                checked.add("health of " + other);
                            }
                        });
            });
        }
        assertThat(checked).contains("tools", "start-over", "grafana", "health of worker-1");
    }
}
