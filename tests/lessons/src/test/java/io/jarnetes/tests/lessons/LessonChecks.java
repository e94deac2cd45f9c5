package io.jarnetes.tests.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.writes.Describer;
import io.jarnetes.backup.writes.Requests;
import io.jarnetes.base.log.Log;
import io.jarnetes.console.lessons.Check;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.console.raft.Cluster;
import io.jarnetes.console.store.Follower;
import io.jarnetes.console.store.Mirror;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.Security;
import io.jarnetes.etcd.access.reader.ClusterReader;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.labs.CheckedSteps;
import io.jarnetes.tests.support.labs.Lesson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Judges the console's checks while a lesson is played. The lesson's shell calls this server before
 * each command, when no later check may hold, and after each block that has a check. It prints the
 * answer, which is empty if all is well.
 */
final class LessonChecks implements AutoCloseable {

    private final ServerSocket server =
            new ServerSocket(TestPorts.take(1).getFirst(), 1, InetAddress.getLoopbackAddress());
    private final List<Check> checks;

    LessonChecks(Path page) throws IOException {
        checks = Check.of(page.getFileName().toString().replace(".md", ""));
        Thread.ofPlatform().daemon().start(this::serve);
    }

    /** The commands of the steps, with the calls added. */
    List<String> commands(List<Lesson.Step> steps) {
        return CheckedSteps.commands(
                steps,
                checks.stream().<Predicate<String>>map(check -> check::belongsTo).toList(),
                this::call);
    }

    private String call(int number, boolean holds) {
        return "(exec 3<> /dev/tcp/127.0.0.1/%d; printf '%%s\\n' %d %b \"$ETCDCTL_ENDPOINTS\" \"$PWD\" >&3; cat <&3)\n"
                .formatted(server.getLocalPort(), number, holds);
    }

    private void serve() {
        while (!server.isClosed()) {
            try (Socket shell = server.accept()) {
                BufferedReader in =
                        new BufferedReader(
                                new InputStreamReader(
                                        shell.getInputStream(), StandardCharsets.UTF_8));
                shell.getOutputStream()
                        .write(
                                answer(in.lines().limit(4).toList())
                                        .getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // The lesson is over.
            }
        }
    }

    private String answer(List<String> words) {
        int number = Integer.parseInt(words.getFirst());
        Check check = checks.get(number);
        ClientConfig config = config(words.get(2), Path.of(words.get(3)));
        Mirror mirror = new Mirror(Requests.NONE);
        StoredValues values = StoredValues.inClear();
        try (Cluster cluster = new Cluster(config);
                ClusterReader store = new ClusterReader(config);
                Follower _ =
                        new Follower(store, new Describer(store, values), mirror, Log.none())) {
            Function<Check, Optional<String>> why =
                    each -> each.whyNot(cluster, mirror::hasDeletion, values, Language.ENGLISH);
            if (!Boolean.parseBoolean(words.get(1))) {
                // A paused member makes each of them wait.
                return checks.subList(number, checks.size()).stream()
                        .gather(
                                Gatherers.mapConcurrent(
                                        checks.size(),
                                        each ->
                                                why.apply(each).isEmpty()
                                                        ? each + " holds before its block\n"
                                                        : ""))
                        .collect(Collectors.joining());
            }
            Eventually.until(
                    check.toString(),
                    () -> {
                        assertThat(why.apply(check)).isEmpty();
                        return true;
                    });
            return "";
        } catch (RuntimeException | AssertionError e) {
            return e + ": " + e.getCause() + "\n";
        }
    }

    /** Members use TLS if their data lie beside certificates. */
    private static ClientConfig config(String endpoints, Path folder) {
        Path pki =
                folder.resolve(
                        Files.exists(folder.resolve("etcd1"))
                                ? "certs/etcd"
                                : "jarnetes-data/pki/etcd");
        boolean tls = Files.exists(pki);
        Security security =
                new Security(
                        pki + "/healthcheck-client.crt",
                        pki + "/healthcheck-client.key",
                        pki + "/ca.crt",
                        false,
                        "");
        List<String> urls =
                List.of((tls ? endpoints.replace("http:", "https:") : endpoints).split(","));
        Duration limit = Duration.ofMinutes(1);
        return new ClientConfig(urls, limit, limit, limit, 0, 0, tls ? security : null, null);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
