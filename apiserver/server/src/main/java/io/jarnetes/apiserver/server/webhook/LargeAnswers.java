package io.jarnetes.apiserver.server.webhook;

import io.jarnetes.apiserver.formats.errors.ApiException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Allows only one unusually large answer of a webhook at a time. The limits of one answer don't
 * protect the heap, because hundreds of requests may call a webhook at once.
 */
public final class LargeAnswers {

    /** The turns that this thread's write has taken. */
    private static final ScopedValue<Set<Semaphore>> OF_WRITE = ScopedValue.newInstance();

    private final Semaphore turn = new Semaphore(1, true);

    /** Runs a write, which keeps its turn to the end, because a patch lives on in the object. */
    public static void keptDuring(Runnable write) {
        run(Set.of(), write);
    }

    private static void run(Set<Semaphore> lent, Runnable work) {
        Set<Semaphore> taken = new HashSet<>(lent);
        try {
            ScopedValue.where(OF_WRITE, taken).run(work);
        } finally {
            taken.removeAll(lent);
            taken.forEach(Semaphore::release);
        }
    }

    /** Lets work on another thread use the turn that this thread's write already has. */
    public static Runnable inherited(Runnable work) {
        Set<Semaphore> held = Set.copyOf(OF_WRITE.orElse(Set.of()));
        return () -> run(held, work);
    }

    /** One call's claim to the turn. Used by one thread. */
    final class Turn implements AutoCloseable {

        private final Set<Semaphore> own = new HashSet<>();

        /**
         * Waits for the turn, unless this call or its write has it.
         *
         * @throws ApiException 429, so that no failure policy lets the request pass unchecked
         */
        void take(Duration patience) {
            Set<Semaphore> taken = OF_WRITE.orElse(own);
            try {
                if (taken.contains(turn)) {
                    return;
                }
                if (turn.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
                    taken.add(turn);
                    return;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw ApiException.tooManyRequests(
                    "the server's memory for large answers of webhooks is in use, please try again later",
                    1);
        }

        @Override
        public void close() {
            own.forEach(Semaphore::release);
        }
    }
}
