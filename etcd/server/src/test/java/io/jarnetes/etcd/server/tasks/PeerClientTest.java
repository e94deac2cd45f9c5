package io.jarnetes.etcd.server.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.tests.support.TestPorts;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PeerClientTest {
    @AutoClose private final EtcdRuntime runtime = EtcdRuntime.create(1);
    private final PeerClient questions =
            new PeerClient(new PeerHttpClient(runtime.peerLoops(), () -> null));

    @Test
    void aJoiningMemberWaitsForASlowPeerButNotForAnAbsentOne() throws Exception {
        CompletableFuture<Void> awake = new CompletableFuture<>();
        HttpServer peer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        peer.createContext(
                "/members",
                exchange -> {
                    awake.join();
                    exchange.sendResponseHeaders(200, 2);
                    exchange.getResponseBody().write(new byte[] {'[', ']'});
                    exchange.close();
                });
        peer.start();
        List<String> urls = List.of("http://127.0.0.1:" + peer.getAddress().getPort());
        try {
            FutureTask<Boolean> found =
                    new FutureTask<>(() -> questions.findPatiently(urls) != null);
            Thread.ofPlatform().daemon().start(found);
            assertThat(questions.find(urls)).isNull();
            awake.complete(null);
            assertThat(found.get()).isTrue();
        } finally {
            awake.complete(null);
            peer.stop(0);
        }
        assertThat(questions.findPatiently(urls)).isNull();
    }

    @Test
    void allUrlsAreTriedAndRenewalsShareConnections() throws Exception {
        Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();
        HttpServer peer = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        peer.createContext(
                "/",
                exchange -> {
                    connections.add(exchange.getRemoteAddress());
                    exchange.sendResponseHeaders(200, 2);
                    exchange.getResponseBody().write(new byte[] {'{', '}'});
                    exchange.close();
                });
        peer.start();
        List<String> urls =
                List.of(
                        "http://127.0.0.1:" + TestPorts.take(1).getFirst(),
                        "http://127.0.0.1:" + peer.getAddress().getPort());
        try {
            Member leader = new Member(1, "leader", urls, List.of(), false);
            var answers =
                    Stream.generate(() ->
                                    questions.askAboutLease(
                                            leader, "/leases", Map.of(), new byte[0]))
                            .limit(100)
                            .toList();
            assertThat(answers).allMatch(answer -> answer.join().status() == 200);
            assertThat(connections).hasSizeLessThanOrEqualTo(PeerHttpClient.MAX_KEPT_CONNECTIONS);
            assertThat(
                            questions
                                    .hash(new Member(2, "other", urls, List.of(), false), 1, 1)
                                    .join()
                                    .answered())
                    .isTrue();
            assertThat(questions.find(urls)).as("an answer that is no list of members").isNull();
        } finally {
            peer.stop(0);
        }
    }
}
