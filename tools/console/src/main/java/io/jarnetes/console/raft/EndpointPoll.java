package io.jarnetes.console.raft;

import io.jarnetes.base.Load;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.reader.MemberReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Asks one endpoint for its state, one question at a time for all tabs. */
final class EndpointPoll implements AutoCloseable {
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

    /** How long after its start a question may delay a page, which then gets the answer before. */
    private static final long WAIT_NANOS = Duration.ofMillis(200).toNanos();

    /**
     * After this a member is shown as silent, although a busy machine gives it longer to answer.
     */
    private static final long SILENT_NANOS = Duration.ofMillis(1500).toNanos();

    /** An answer that is older is never shown. */
    private static final long STALE_NANOS = Duration.ofSeconds(5).toNanos();

    /**
     * @param id the member that has last answered here; 0 if none ever has
     * @param refuses whether the error is the member's own answer, as to a user who isn't root
     */
    record Answer(
            String endpoint,
            long id,
            MemberReader.@Nullable Status status,
            List<MemberReader.Listed> members,
            @Nullable String error,
            boolean refuses) {}

    private final ClientConfig config;
    private final String endpoint;
    private CompletableFuture<Answer> question;
    private Answer last;
    private long askedNanos = System.nanoTime() - STALE_NANOS;
    private long answeredNanos = askedNanos;
    private @Nullable MemberReader reader;
    private boolean closed;

    EndpointPoll(ClientConfig config, String endpoint) {
        this.config = config;
        this.endpoint = endpoint;
        last = new Answer(endpoint, 0, null, List.of(), null, false);
        question = CompletableFuture.completedFuture(last);
    }

    /**
     * @param patient whether to wait for a silent member until its time is up
     */
    synchronized CompletableFuture<Answer> ask(boolean patient) {
        long now = System.nanoTime();
        if (question.isDone() && !closed) {
            askedNanos = now;
            question = CompletableFuture.supplyAsync(this::read, Thread::startVirtualThread);
        }
        if (patient) {
            return question;
        }
        long waited = now - askedNanos;
        if (waited < SILENT_NANOS && askedNanos - answeredNanos < STALE_NANOS) {
            return question.copy()
                    .completeOnTimeout(last, WAIT_NANOS - waited, TimeUnit.NANOSECONDS);
        }
        Answer silent = new Answer(endpoint, last.id(), null, List.of(), "no answer", false);
        return question.copy()
                .completeOnTimeout(silent, SILENT_NANOS - waited, TimeUnit.NANOSECONDS);
    }

    private Answer read() {
        MemberReader open = takeReader();
        try {
            open = open == null ? connect(config, endpoint) : open;
            MemberReader.Status status = open.status();
            return finish(
                    open, new Answer(endpoint, status.id(), status, open.members(), null, false));
        } catch (RuntimeException e) {
            // A new client finds a member that comes back at once; the old one would back off.
            if (open != null) {
                open.close();
            }
            return failed(e);
        }
    }

    static MemberReader connect(ClientConfig config, String endpoint) {
        MemberReader made = new MemberReader(config, endpoint, Load.stretch(ANSWER_LIMIT));
        made.failFast();
        return made;
    }

    private synchronized @Nullable MemberReader takeReader() {
        MemberReader taken = reader;
        reader = null;
        return taken;
    }

    private synchronized Answer failed(RuntimeException e) {
        String why = e instanceof ClientException failure ? failure.explanation() : e.getMessage();
        boolean refuses = e instanceof ClientException failure && failure.isRefusal();
        return finish(null, new Answer(endpoint, last.id(), null, List.of(), why, refuses));
    }

    private synchronized Answer finish(@Nullable MemberReader open, Answer answer) {
        reader = open;
        last = answer;
        answeredNanos = System.nanoTime();
        if (closed) {
            close();
        }
        return answer;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (reader != null) {
            reader.close();
        }
    }
}
