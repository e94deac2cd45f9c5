package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Sends the writes to one object to both servers, and judges their answers. */
final class Player {

    /** The servers write the status of these kinds themselves, and this condition last. */
    static final Map<String, String> OWN_CONDITIONS =
            Map.of(
                    "APIService", "Available",
                    "CustomResourceDefinition", "Established",
                    "FlowSchema", "Dangling");

    private final ManifestServers pairs;
    private final KnownDifferences known;

    /** The numbers of the objects that these writes have left; 0 if a server refused one. */
    private final Map<List<Write>, Integer> prepared = new HashMap<>();

    private int objects;

    Player(ManifestServers pairs, KnownDifferences known) {
        this.pairs = pairs;
        this.known = known;
    }

    /**
     * If the last write is a dry run, the others only prepare its object, which is kept for further
     * dry runs. Otherwise all are judged, until the servers have different objects.
     *
     * @return nothing if the preparation was refused
     */
    List<Judgement> play(List<Write> writes) throws IOException, InterruptedException {
        if (writes.getLast().isDry()) {
            int number = prepare(List.copyOf(writes.subList(0, writes.size() - 1)));
            return number == 0 ? List.of() : List.of(judge(writes.getLast(), number));
        }
        int number = ++objects;
        List<Judgement> judgements = new ArrayList<>();
        for (Write write : writes) {
            judgements.add(judge(write, number));
            if (judgements.getLast().diverged()) {
                break;
            }
        }
        return judgements;
    }

    private int prepare(List<Write> writes) throws IOException, InterruptedException {
        Integer earlier = prepared.get(writes);
        if (earlier != null) {
            return earlier;
        }
        int number = ++objects;
        for (Write write : writes) {
            if (!send(write, number).all(reply -> reply.status() < 300)) {
                return 0;
            }
            awaitOwnCondition(write, number);
        }
        prepared.put(writes, number);
        return number;
    }

    private void awaitOwnCondition(Write write, int number) {
        String type = OWN_CONDITIONS.get(write.manifest().kind());
        if (type != null) {
            String path = names(write, number).apply(write.objectPath());
            ServerPair servers = pairs.of(write.manifest());
            Eventually.until(
                    type + " of " + path,
                    () -> servers.send("GET", path, "").all(reply -> has(reply, type)));
        }
    }

    private static boolean has(Reply reply, String type) {
        return Trees.items(reply.json(), "status", "conditions").stream()
                .filter(each -> !Trees.text(each, "reason").equals("Installing"))
                .anyMatch(each -> Trees.text(each, "type").equals(type));
    }

    private Judgement judge(Write write, int number) throws IOException, InterruptedException {
        Both<Outcome> answers = send(write, number).map(Outcome::of);
        Judgement judgement = Judgement.of(write, answers, known);
        if (write.isDry() || !answers.same() || !answers.ours().isAccepted()) {
            return judgement;
        }
        // What is read back can differ from the answer to the write.
        String path = names(write, number).apply(write.objectPath());
        Both<Reply> read = pairs.of(write.manifest()).send("GET", path, "");
        return Judgement.of(write, read.map(Outcome::of), known);
    }

    Both<Reply> send(Write write, int number) throws IOException, InterruptedException {
        ServerPair servers = pairs.of(write.manifest());
        Reply upstream;
        try {
            upstream = write.send(servers.clients().upstream(), names(write, number));
        } catch (HttpTimeoutException | ConnectException e) {
            throw e;
        } catch (IOException e) {
            // A panic outside of upstream's storage layer resets the stream.
            upstream = new Reply(500, "", Map.of(), "{\"message\":\"no answer\"}");
        }
        return new Both<>(upstream, write.send(servers.clients().ours(), names(write, number)));
    }

    private static UnaryOperator<String> names(Write write, int number) {
        return text ->
                text.replace("NAME", "object" + number)
                        .replace("NUMBER", Integer.toHexString(number))
                        .replace("SPACE", write.manifest().namespace());
    }
}
