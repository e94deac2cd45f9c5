package io.jarnetes.kubeclient.informers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.http.Body;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.node.ObjectNode;

@Timeout(120)
class StreamedListsTest {
    private final BlockingQueue<HttpExchange> requests = new LinkedBlockingQueue<>();
    private final CompactTrees trees = new CompactTrees(new PartTable());
    private final HttpServer server;
    private final ApiClient client;

    StreamedListsTest() throws IOException {
        server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        requests::add);
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        client = ApiClient.connect(new KubeConfig(url, null, null, null, null, false), "test/v1");
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private static String item(String name) {
        return "{'metadata':{'name':'" + name + "','resourceVersion':'1'}}";
    }

    private static String page(String name, String next) {
        return "{'items':[%s],'metadata':{'resourceVersion':'7','continue':'%s'}}"
                .formatted(item(name), next);
    }

    /** Leaves the response open. */
    private HttpExchange answer(String query, String body) throws Exception {
        HttpExchange exchange = requests.take();
        assertThat(exchange.getRequestURI().getQuery()).contains(query);
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write(json(body));
        exchange.getResponseBody().flush();
        return exchange;
    }

    private <T> FutureTask<T> list(ApiClient.BodyReader<T> reader) {
        FutureTask<T> task = new FutureTask<>(() -> client.list("/pods?all", "*/*", reader));
        Thread.startVirtualThread(task);
        return task;
    }

    @Test
    void anItemIsReadBeforeTheRestArrives() throws Exception {
        BlockingQueue<ObjectNode> items = new LinkedBlockingQueue<>();
        var list = list(body -> ListItems.read(body, trees, items::add));
        try (HttpExchange open = answer("all", "{'items':[" + item("a") + ",")) {
            assertThat(Trees.name(items.take())).isEqualTo("a");
            open.getResponseBody().write(json("null],'metadata':{'resourceVersion':'7'}}"));
        }
        assertThat(Trees.text(list.get(), "resourceVersion")).isEqualTo("7");
    }

    @Test
    void aListThatStallsFails() throws Exception {
        var list =
                list(body -> {
                    ((Body) body).limitSilence(Duration.ofMillis(1));
                    return ListItems.read(body, trees, _ -> {});
                });
        try (var _ = answer("all", "{'items':[")) {
            assertThatThrownBy(list::get)
                    .hasCauseInstanceOf(ApiException.class)
                    .hasMessageContaining("stalled");
        }
    }

    @Test
    void noBeginningOfAListCountsAsAList() {
        byte[] whole = json(page("secret", ""));
        for (int length = 0; length < whole.length; length++) {
            var cut = new ByteArrayInputStream(whole, 0, length);
            assertThatThrownBy(() -> ListItems.read(cut, trees, _ -> {}))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("secret");
        }
    }

    @Test
    void aListThatWasCutOffIsReadAgainInPagesAndARelistKeepsUnchangedObjects() throws Exception {
        Supervisor supervisor = new Supervisor(Log.none(), _ -> {});
        try (Informer pods =
                new Informer(
                        client,
                        Resource.PODS,
                        "/pods",
                        "x=y",
                        new PartTable(),
                        Log.none(),
                        supervisor)) {
            pods.start();
            answer("resourceVersion=0&x=y", "{'items':[" + item("cut")).close();
            answer("resourceVersion=&limit=5000&x=y", page("a", "next")).close();
            answer("continue=next&limit=5000&x=y", page("b", "")).close();
            pods.awaitSynced();
            assertThat(pods.list()).extracting(KubeObject::name).containsExactly("a", "b");
            KubeObject unchanged = pods.get("b").orElseThrow();

            answer("resourceVersion=7", "{'type':'ERROR','object':{'code':410}}\n");
            answer("resourceVersion=&limit", page("b", "")).close();
            answer("watch=1", "");
            assertThat(pods.list()).singleElement().isSameAs(unchanged);
        }
    }

    private Informer ofMetadata(MetadataMemory memory) {
        Supervisor supervisor = new Supervisor(Log.none(), _ -> {});
        return Informer.ofMetadata(
                        client,
                        Resource.PODS,
                        "/pods",
                        memory,
                        new PartTable(),
                        Log.none(),
                        supervisor)
                .start();
    }

    private static String events(String type, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> "{'type':'%s','object':%s}\n".formatted(type, item("p" + i)))
                .collect(Collectors.joining());
    }

    @Test
    void watchesAndListsOfMetadataShareOneLimit() throws Exception {
        MetadataMemory memory = new MetadataMemory(1_500_000);
        try (Informer flooded = ofMetadata(memory)) {
            answer("resourceVersion=0", page("a", "")).close();
            // Objects that have come and gone don't count.
            String turnover = (events("ADDED", 0, 1000) + events("DELETED", 0, 1000)).repeat(3);
            HttpExchange watch = answer("watch=1", turnover + events("ADDED", 5000, 5001));
            Eventually.until("the last event", () -> flooded.get("p5000").isPresent());
            try (watch) {
                watch.getResponseBody().write(json(events("ADDED", 0, 1700)));
            } catch (IOException _) {
                // The informer may hang up before the last events are written.
            }
            HttpExchange relist = answer("resourceVersion=&limit", "");
            assertThat(flooded.size()).isBetween(1000, 1699);

            try (Informer other = ofMetadata(memory)) {
                String two = "{'items':[%s,%s]}".formatted(item("a"), item("b"));
                answer("resourceVersion=0", two).close();
                // The first list was refused, but a small one still fits.
                answer("resourceVersion=&limit", page("a", "")).close();
                other.awaitSynced();
                assertThat(other.size()).isOne();
            }

            // Once objects are deleted, the flooded informer follows again.
            try (relist) {
                relist.getResponseBody()
                        .write(json("{'items':[%s,%s]}".formatted(item("b"), item("c"))));
            }
            Eventually.until("the new list", () -> flooded.size() == 2);
        }
    }

    @Test
    void aListOfTooManyItemsOrValuesFails() {
        for (String items :
                List.of("{},".repeat(20_000) + "{}", "{'a':[" + "{},".repeat(100_000) + "{}]}")) {
            InputStream body = new ByteArrayInputStream(json("{'items':[" + items + "]}"));
            CompactTrees limited = new CompactTrees(new PartTable(), 1 << 20);
            assertThatThrownBy(() -> ListItems.read(body, limited, _ -> {}))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("more memory than the heap allows");
        }
    }
}
