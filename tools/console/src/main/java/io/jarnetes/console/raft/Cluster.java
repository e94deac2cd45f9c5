package io.jarnetes.console.raft;

import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.reader.MemberReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The members of any etcd, as they describe themselves to a client. */
public final class Cluster implements AutoCloseable {
    private static final int MAX_MEMBERS = 32;
    private static final long FRESH_NANOS = Duration.ofMillis(500).toNanos();
    private static final long STALE_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * @param id 0 for an endpoint of a cluster that has never answered
     * @param name unique; the ID where the member's own name is missing or ambiguous
     * @param started false for a member that was only added
     * @param status null if it doesn't answer
     * @param refuses whether it answers, but only with the error
     */
    public record Member(
            long id,
            String name,
            @Nullable String endpoint,
            boolean started,
            boolean learner,
            MemberReader.@Nullable Status status,
            @Nullable String error,
            boolean refuses) {

        /** Whether it has started once, but has no endpoint that may be asked. */
        boolean isUnasked() {
            return endpoint == null && started;
        }
    }

    private volatile ClientConfig config;
    private final Map<String, EndpointPoll> polls = new ConcurrentHashMap<>();
    private volatile List<MemberReader.Listed> listed = List.of();

    private CompletableFuture<?> refresh = CompletableFuture.completedFuture(null);
    private volatile Recent recent = new Recent(List.of(), System.nanoTime() - STALE_NANOS);

    private record Recent(List<Member> members, long nanos) {}

    public Cluster(ClientConfig config) {
        this.config = config;
    }

    public synchronized void useEndpoints(List<String> urls) {
        config = config.withEndpoints(urls);
    }

    /**
     * Ordered by name.
     *
     * @param patient whether to wait for slow members, instead of using their previous answers
     */
    public List<Member> members(boolean patient) {
        List<EndpointPoll.Answer> answers = new ArrayList<>(ask(config.endpoints(), patient));
        answers.stream()
                .filter(answer -> answer.status() != null)
                .max(
                        Comparator.comparingLong(
                                answer -> Objects.requireNonNull(answer.status()).applied()))
                .ifPresent(
                        newest -> listed = newest.members().stream().limit(MAX_MEMBERS).toList());
        List<MemberReader.Listed> all = listed;
        answers.addAll(ask(advertised(all, answers), patient));
        closeAllBut(answers.stream().map(EndpointPoll.Answer::endpoint).toList());
        if (all.isEmpty()) {
            return answers.stream()
                    .map(a ->
                            new Member(
                                    0,
                                    a.endpoint(),
                                    a.endpoint(),
                                    true,
                                    false,
                                    null,
                                    a.error(),
                                    a.refuses()))
                    .toList();
        }
        return all.stream()
                .map(one -> member(one, name(one, all), answers))
                .sorted(Comparator.comparing(Member::name))
                .toList();
    }

    /** The last result, without waiting; empty if there is no recent one. It asks for the next. */
    synchronized List<Member> recent() {
        Recent last = recent;
        long age = System.nanoTime() - last.nanos();
        if (age >= FRESH_NANOS && refresh.isDone()) {
            refresh =
                    CompletableFuture.runAsync(
                            () -> recent = new Recent(members(false), System.nanoTime()),
                            Thread::startVirtualThread);
        }
        return age < STALE_NANOS ? last.members() : List.of();
    }

    private List<EndpointPoll.Answer> ask(List<String> endpoints, boolean patient) {
        List<CompletableFuture<EndpointPoll.Answer>> questions =
                endpoints.stream()
                        .distinct()
                        .map(url ->
                                polls.computeIfAbsent(url, _ -> new EndpointPoll(config, url))
                                        .ask(patient))
                        .toList();
        return questions.stream().map(CompletableFuture::join).toList();
    }

    /**
     * The URLs of members that no endpoint leads to. A password goes only where the user has said.
     */
    private List<String> advertised(
            List<MemberReader.Listed> all, List<EndpointPoll.Answer> answers) {
        if (config.login() != null) {
            return List.of();
        }
        return all.stream()
                .filter(one -> answers.stream().noneMatch(answer -> answer.id() == one.id()))
                .flatMap(one -> one.clientUrls().stream().limit(1))
                .filter(url -> !config.endpoints().contains(url))
                .toList();
    }

    private static String name(MemberReader.Listed one, List<MemberReader.Listed> all) {
        boolean unique = all.stream().filter(other -> other.name().equals(one.name())).count() == 1;
        return unique && !one.name().isEmpty() ? one.name() : Long.toHexString(one.id());
    }

    private static Member member(
            MemberReader.Listed one, String name, List<EndpointPoll.Answer> answers) {
        for (EndpointPoll.Answer answer : answers) {
            if (answer.id() == one.id()
                    || (answer.id() == 0 && one.clientUrls().contains(answer.endpoint()))) {
                return new Member(
                        one.id(),
                        name,
                        answer.endpoint(),
                        true,
                        one.learner(),
                        answer.status(),
                        answer.error(),
                        answer.refuses());
            }
        }
        String why =
                one.clientUrls().isEmpty()
                        ? "it has never started"
                        : "none of --endpoints leads to it";
        return new Member(
                one.id(), name, null, !one.clientUrls().isEmpty(), one.learner(), null, why, false);
    }

    /** The caller closes it. */
    public MemberReader connect(String endpoint) {
        return EndpointPoll.connect(config, endpoint);
    }

    private void closeAllBut(List<String> kept) {
        polls.forEach((url, poll) -> {
            if (!kept.contains(url) && polls.remove(url, poll)) {
                poll.close();
            }
        });
    }

    @Override
    public synchronized void close() {
        // A refresh that is under way opens connections again, and no other may begin.
        var _ = refresh.whenComplete((_, _) -> closeAllBut(List.of()));
        refresh = new CompletableFuture<>();
        closeAllBut(List.of());
    }
}
