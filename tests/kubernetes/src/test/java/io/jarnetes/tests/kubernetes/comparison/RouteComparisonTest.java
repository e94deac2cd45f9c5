package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.ServedClient;
import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.comparison.RouteCases.Request;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.node.ObjectNode;

/** Odd paths and methods, from users with few rights: the same status, and the same keys change. */
@Tag("kubernetes")
@Tag("integration")
@ExtendWith(ServerPair.Shared.class)
class RouteComparisonTest {

    private static final int REQUESTS_PER_ROUND = 250;

    private final ServerPair servers;
    private final Differences differences = new Differences("routes");

    RouteComparisonTest(ServerPair servers) throws IOException {
        this.servers = servers;
    }

    @Test
    void generatedRequestsHaveUpstreamsEffect() throws Exception {
        RouteWorld.define(servers);
        for (long seed : Seeds.range(3, 30).toArray()) {
            round(seed);
        }
        differences.assertNone();
    }

    @Test
    void anObjectTooLargeForEtcdLosesItsManagedFields() throws Exception {
        ObjectNode map = Trees.object();
        map.putObject("metadata").put("name", "many-keys");
        for (int i = 0; i < 3_600; i++) {
            map.withObjectProperty("data").put("k".repeat(240) + i, "");
        }
        String path = "/api/v1/namespaces/default/configmaps";
        servers.create(path, map.toString());
        assertThat(
                        servers.stored("configmaps/default/many-keys")
                                .map(each -> each.path("metadata").has("managedFields")))
                .isEqualTo(new Both<>(false, false));
        servers.send("DELETE", path + "/many-keys", "");
    }

    private void round(long seed) throws Exception {
        RouteWorld world = new RouteWorld("route" + seed + "-");
        world.create(servers);
        RouteCases cases = new RouteCases(seed, world);
        long revision = servers.revision();
        Both<SortedMap<String, Long>> before = servers.keys();
        for (int i = 0; i < REQUESTS_PER_ROUND; i++) {
            String what = compareStatus(seed, cases.next());
            long now = servers.revision();
            if (now == revision) {
                continue;
            }
            Both<SortedMap<String, Long>> after = servers.keys();
            Both<List<String>> changed =
                    new Both<>(
                            changes(before.upstream(), after.upstream(), world),
                            changes(before.ours(), after.ours(), world));
            // After a difference, or a change that admission learns of later, nothing is
            // comparable.
            if (!differences.compare(seed, what, changed)
                    || changed.ours().stream().anyMatch(RouteComparisonTest::affectsAdmission)) {
                return;
            }
            before = after;
            revision = now;
        }
    }

    private static boolean affectsAdmission(String change) {
        return change.matches(".* (namespaces/.*(mine|other)|serviceaccounts/.*/default)");
    }

    /** Returns the description of the case. */
    private String compareStatus(long seed, Request request) throws Exception {
        Both<Reply> replies =
                new Both<>(
                        send(servers.clients().upstream(), request),
                        send(servers.clients().ours(), request));
        String what = request + "\n" + replies.map(RouteComparisonTest::message);
        differences.compare(seed, what, replies.map(Reply::status));
        return what;
    }

    private static Reply send(ServedClient client, Request request) throws Exception {
        return client.begin(request.method(), request.target(), request.headers(), request.body());
    }

    private static String message(Reply reply) {
        return reply.body().startsWith("{")
                ? reply.json().path("message").asString("")
                : reply.body().strip();
    }

    /** Only the round's own keys count, because the servers write others by themselves. */
    private static List<String> changes(
            Map<String, Long> before, Map<String, Long> after, RouteWorld world) {
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(key ->
                        key.contains(world.tag())
                                && !Objects.equals(before.get(key), after.get(key)))
                .map(key -> (after.containsKey(key) ? "put " : "deleted ") + key)
                .distinct()
                .sorted()
                .toList();
    }
}
