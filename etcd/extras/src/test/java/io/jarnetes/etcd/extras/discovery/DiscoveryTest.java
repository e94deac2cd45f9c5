package io.jarnetes.etcd.extras.discovery;

import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.tests.support.Eventually;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first members of new clusters find each other through another etcd. */
class DiscoveryTest {
    @TempDir Path dir;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Server> running = new ArrayList<>();
    private final Map<String, URI> clients = new HashMap<>();
    private URI service;

    @BeforeEach
    void startService() throws Exception {
        Place place = Place.free(dir.resolve("service"));
        service = place.client();
        running.add(
                Server.launch(
                                OURS.with(new EtcdExtras()),
                                place,
                                "--cluster-compatibility=3.5",
                                "--enable-v2")
                        .awaitServing());
    }

    @AfterEach
    void close() {
        http.shutdownNow();
        running.reversed().forEach(Server::close);
    }

    private String call(String method, URI url, String type, String body) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(url)
                        .header("Content-Type", type)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private Server start(String name, String... how) throws Exception {
        Place place = Place.free(dir.resolve(name)).discovering(name);
        Server program = Server.launch(OURS.with(new EtcdExtras()), place, how);
        running.add(program);
        clients.put(name, place.client());
        return program;
    }

    /** Two members find each other; a third one comes too late. */
    private void assertThatTwoMeet(String... how) throws Exception {
        Server first = start("one", how);
        Server second = start("two", how);
        first.awaitServing();
        second.awaitServing();
        String members =
                call(
                        "POST",
                        Objects.requireNonNull(clients.get("two"))
                                .resolve("/v3/cluster/member/list"),
                        "application/json",
                        "{}");
        assertThat(members).contains("\"name\":\"one\"", "\"name\":\"two\"");
        Server late = start("late", how);
        assertThat(late.awaitEnd()).isEqualTo(1);
        assertThat(late.log()).contains("discovery: cluster is full");
    }

    @Test
    void membersFindEachOtherThroughApiV3() throws Exception {
        call(
                "POST",
                service.resolve("/v3/kv/put"),
                "application/json",
                "{\"key\":\"%s\",\"value\":\"%s\"}"
                        .formatted(base64("/_etcd/registry/t/_config/size"), base64("2")));
        assertThatTwoMeet("--discovery-token=t", "--discovery-endpoints=" + service);
    }

    @Test
    void membersFindEachOtherThroughApiV2() throws Exception {
        URI directory = service.resolve("/v2/keys/discovery/t");
        call(
                "PUT",
                URI.create(directory + "/_config/size"),
                "application/x-www-form-urlencoded",
                "value=2");
        assertThatTwoMeet("--discovery=" + directory);
    }

    @Test
    void anUnknownTokenIsRefused() throws Exception {
        Server lost = start("lost", "--discovery-token=none", "--discovery-endpoints=" + service);
        assertThat(lost.awaitEnd()).isEqualTo(1);
        assertThat(lost.log()).contains("discovery: size key not found");
    }

    @Test
    void aWaitingMemberCanBeStopped() throws Exception {
        URI directory = service.resolve("/v2/keys/discovery/alone");
        call(
                "PUT",
                URI.create(directory + "/_config/size"),
                "application/x-www-form-urlencoded",
                "value=2");
        Server alone = start("alone", "--discovery=" + directory);
        Eventually.until(
                "the member to wait for others", () -> alone.log().contains("waiting for peers"));
        alone.close();
        assertThat(alone.awaitEnd()).isZero();
    }
}
