package io.jarnetes.tests.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.console.lessons.Check;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.console.raft.Cluster;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.Security;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Judges the console's checks while a lesson is played. The lesson's shell calls this server before
 * and after each block that has a check, and prints the answer, which is empty if all is well.
 */
final class LessonChecks implements AutoCloseable {
    /** The member that this block makes the leader may be the leader already. */
    private static final List<String> MAY_HOLD_BEFORE = List.of("idof()");

    private final ServerSocket server =
            new ServerSocket(TestPorts.take(1).getFirst(), 1, InetAddress.getLoopbackAddress());
    private final List<Check> checks;

    LessonChecks(Path page) throws IOException {
        checks = Check.of(page.getFileName().toString().replace(".md", ""));
        Thread.ofPlatform().daemon().start(this::serve);
    }

    /** The commands of the steps, with the calls added. */
    List<String> commands(List<Lesson.Step> steps) {
        List<String> commands = new ArrayList<>(steps.stream().map(Lesson.Step::command).toList());
        for (int first = 0, last = 0; last < steps.size(); last++) {
            Lesson.Step step = steps.get(last);
            if (last + 1 < steps.size()
                    && steps.get(last + 1).at()
                            == step.at() + step.length() + step.output().size()) {
                continue;
            }
            for (int number = 0; number < checks.size(); number++) {
                Check check = checks.get(number);
                if (steps.subList(first, last + 1).stream()
                        .map(Lesson.Step::command)
                        .anyMatch(check::belongsTo)) {
                    // Before the first block there is no cluster, and asking it would only take
                    // time.
                    if (first > 0 && !MAY_HOLD_BEFORE.contains(check.command())) {
                        commands.set(first, call(number, false) + commands.get(first));
                    }
                    commands.set(last, commands.get(last) + "\n" + call(number, true));
                }
            }
            first = last + 1;
        }
        return commands;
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
        Check check = checks.get(Integer.parseInt(words.getFirst()));
        try (Cluster cluster = new Cluster(config(words.get(2), Path.of(words.get(3))))) {
            Supplier<Optional<String>> why =
                    () -> check.whyNot(cluster, StoredValues.inClear(), Language.ENGLISH);
            if (!Boolean.parseBoolean(words.get(1))) {
                return why.get().isEmpty() ? check + " holds before its block\n" : "";
            }
            Eventually.until(
                    check.toString(),
                    () -> {
                        assertThat(why.get()).isEmpty();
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
