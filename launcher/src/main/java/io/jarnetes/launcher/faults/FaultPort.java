package io.jarnetes.launcher.faults;

import io.jarnetes.base.Load;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.console.Console;
import io.jarnetes.launcher.directory.PrivateFile;
import io.jarnetes.launcher.text.Sentence;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How {@code jarnetes member} reaches {@code up}: a free port on loopback and a secret, which are
 * both in a private file of the data directory. It is apart from the console, so that the command
 * also works where that is read-only or off.
 */
public final class FaultPort implements AutoCloseable {
    private static final String FILE = "jarnetes.control";

    /** Longer than the control plane waits for several members to stop. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(90);

    private final String authorization = "Bearer " + Console.newToken();
    private final MemberFaults faults;
    private final Path file;
    private final WebServer server;

    public FaultPort(MemberFaults faults, Path dir, Log log) throws IOException {
        this.faults = faults;
        file = dir.resolve(FILE);
        server =
                new WebServer(
                        new InetSocketAddress("127.0.0.1", 0),
                        () -> null,
                        Thread::startVirtualThread,
                        this::handle,
                        log);
        try {
            PrivateFile.write(file, server.port() + "\n" + authorization + "\n");
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    /** The body has the action, and then the members, each on a line. */
    private void handle(WebRequest request, ResponseWriter response) {
        if (!MessageDigest.isEqual(bytes(authorization), bytes(request.header("Authorization")))) {
            response.sendText(
                    401, ResponseWriter.PLAIN_TEXT, "the secret in " + FILE + " is needed");
            return;
        }
        List<String> words =
                List.of(new String(request.body(), StandardCharsets.UTF_8).split("\n", -1));
        try {
            MemberAction action =
                    MemberAction.of(words.getFirst())
                            .orElseThrow(() -> new IllegalArgumentException("unknown action"));
            List<String> members = words.size() == 1 ? List.of("") : words.subList(1, words.size());
            members.forEach(member -> faults.check(action, member));
            members.forEach(member -> faults.act(action, member));
            response.sendText(200, ResponseWriter.PLAIN_TEXT, "");
        } catch (IllegalArgumentException e) {
            response.sendText(400, ResponseWriter.PLAIN_TEXT, String.valueOf(e.getMessage()));
        }
    }

    /** The other side, in the process of the command. */
    static void send(Path dir, MemberAction action, List<String> members) {
        String body =
                Stream.concat(Stream.of(action.word()), members.stream())
                        .collect(Collectors.joining("\n"));
        try (UrlClient client = new UrlClient(null)) {
            List<String> lines = Files.readAllLines(dir.resolve(FILE));
            if (lines.size() != 2 || !lines.getFirst().matches("[0-9]{1,5}")) {
                throw new UserException(dir.resolve(FILE) + " is damaged; start `up` again");
            }
            URI url = URI.create("http://127.0.0.1:" + lines.getFirst() + "/");
            WholeResponse answer =
                    client.send(
                            "POST",
                            url,
                            Map.of("Authorization", lines.getLast()),
                            bytes(body),
                            Load.stretch(ANSWER_LIMIT));
            if (answer.status() != 200) {
                throw new UserException(answer.text(StandardCharsets.UTF_8));
            }
        } catch (NoSuchFileException e) {
            throw new UserException(
                    "the control plane on %s takes no faults; those of tests do so only with `up --temporary --console=on`"
                            .formatted(dir),
                    e);
        } catch (IOException e) {
            throw new UserException("the control plane can't be reached: " + Sentence.of(e), e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        server.close();
        Files.deleteIfExists(file);
    }
}
