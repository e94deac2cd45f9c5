package io.jarnetes.cluster.control;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Load;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.RecordJson;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.client.WholeResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The other side of a {@link ControlPort}, in the process of a command. */
public final class ControlClient {

    /** Longer than the control plane waits for its components to stop and to get ready. */
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(10);

    private final String host;
    private final ClusterState.Access access;
    private final CompletableFuture<Void> stop;

    private ControlClient(String host, ClusterState.Access access, CompletableFuture<Void> stop) {
        this.host = host;
        this.access = access;
        this.stop = stop;
    }

    /**
     * @param command the caller's name, for messages
     * @throws UserException if no control plane runs, or it can't be reached from here
     */
    public static ControlClient of(Path dir, Policy policy, Invocation invocation, String command) {
        ClusterState state =
                StateFile.live(dir).orElseThrow(() -> new UserException(policy.nothingRuns(dir)));
        if (!state.access().isOpen()) {
            throw new UserException(
                    "the control plane on " + dir + " is just starting or stopping; try again");
        }
        String variable = policy.container().hostVariable();
        String host =
                state.process().elsewhere() ? invocation.env().get(variable) : ClusterSpec.LOOPBACK;
        if (host == null) {
            throw new UserException(
                    "the control plane on %s runs in a container: use the tools shell, or `docker exec CONTAINER jarnetes %s %s`"
                            .formatted(
                                    dir, command, ShellSyntax.current().line(invocation.args())));
        }
        return new ControlClient(host, state.access(), invocation.stop());
    }

    /** Returns what {@link Control#execute} has returned. */
    public String send(Request request) {
        CompletableFuture<String> answer =
                CompletableFuture.supplyAsync(() -> post(request), Thread::startVirtualThread);
        try {
            CompletableFuture.anyOf(stop, answer).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof UserException refusal ? refusal : e;
        }
        if (stop.isDone()) {
            throw new UserException("interrupted, but the control plane goes on with it");
        }
        return answer.join();
    }

    private String post(Request request) {
        try (UrlClient client = new UrlClient(List.of())) {
            WholeResponse answer =
                    client.send(
                            "POST",
                            URI.create(Hosts.url("http", host, access.controlPort()) + "/"),
                            Map.of("Authorization", "Bearer " + access.controlSecret()),
                            RecordJson.MAPPER.writeValueAsBytes(request),
                            Load.stretch(ANSWER_LIMIT));
            String text = answer.text(StandardCharsets.UTF_8);
            if (answer.status() != 200) {
                throw new UserException(text);
            }
            return text;
        } catch (IOException e) {
            throw UserException.because("the control plane can't be reached", e);
        }
    }
}
