package io.jarnetes.etcd.access.reader;

import io.jarnetes.base.Load;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.CurrentMember;
import io.jarnetes.etcd.access.reader.StoreReader.Position;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Ends the search for the {@link CurrentMember} early if there can be none. It goes by what the
 * members say, not by the time alone, so a slow cluster isn't taken for one without a quorum.
 */
public final class Leaderless {

    /** Two looks that are this far apart outlast an ordinary election. */
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

    private record Answer(String endpoint, Position position) {}

    private Leaderless() {}

    /**
     * Waits for the search, and cancels it if no member that answers has a leader.
     *
     * @return the endpoint of the one that knows most then; empty if the search has its own result
     */
    public static Optional<String> instead(CompletableFuture<?> search, ClientConfig config) {
        if (config.login() != null) {
            // A login needs a quorum itself.
            search.handle((_, _) -> true).join();
            return Optional.empty();
        }
        boolean seenBefore = false;
        while (true) {
            search.handle((_, _) -> true)
                    .completeOnTimeout(false, LOOK_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            if (search.state() == Future.State.SUCCESS) {
                return Optional.empty();
            }
            CompletableFuture<Optional<String>> look =
                    CompletableFuture.supplyAsync(() -> look(config), Thread::startVirtualThread);
            // A silent member mustn't delay a search that succeeds meanwhile.
            var _ = search.thenRun(() -> look.complete(Optional.empty()));
            Optional<String> newest = look.join();
            if (search.isCompletedExceptionally()) {
                return newest;
            }
            if (newest.isPresent() && seenBefore && search.cancel(false)) {
                return newest;
            }
            seenBefore = newest.isPresent();
        }
    }

    private static Optional<String> look(ClientConfig config) {
        Duration limit = Load.stretch(LOOK_INTERVAL);
        List<CompletableFuture<Optional<Answer>>> questions =
                config.endpoints().stream()
                        .map(url ->
                                CompletableFuture.supplyAsync(
                                        () -> ask(config, url, limit), Thread::startVirtualThread))
                        .toList();
        List<Answer> answers = questions.stream().flatMap(each -> each.join().stream()).toList();
        return answers.stream().anyMatch(answer -> answer.position().hasLeader())
                ? Optional.empty()
                : answers.stream()
                        .max(Comparator.comparingLong(answer -> answer.position().revision()))
                        .map(Answer::endpoint);
    }

    private static Optional<Answer> ask(ClientConfig config, String url, Duration limit) {
        try (Client member = PolledMember.connect(config.withEndpoints(List.of(url)))) {
            return Optional.of(new Answer(url, PolledMember.position(member, limit)));
        } catch (ClientException e) {
            // The search reports why a member doesn't answer.
            return Optional.empty();
        }
    }
}
