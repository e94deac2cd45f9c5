package io.jarnetes.testhost;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.base.Program;
import io.jarnetes.cluster.components.Activities;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.pki.PkiDirectory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Reaches the programs of the control plane, and waits for them.
 *
 * @param programs kept current by the caller, with the latest start last
 */
record Running(List<Program> programs, CommandLines lines, PkiDirectory pki) {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration REACTION_LIMIT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(5);

    /** The latest run of a program. An earlier one stays in the list for a moment after its end. */
    <T extends Program> Optional<T> latest(Class<T> type) {
        return programs.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .reduce((_, later) -> later);
    }

    Optional<Storage> storage() {
        return latest(KubeApiserver.class).flatMap(KubeApiserver::storage);
    }

    /** A new connection as the administrator, which the caller closes. */
    ApiProbe api() {
        return ApiProbe.administrator(lines.apiserverUrl(), pki, ApiProbe.STARTING);
    }

    /** See {@link KubeApiserver#catchUp}. */
    void catchUp() {
        latest(KubeApiserver.class).ifPresent(KubeApiserver::catchUp);
    }

    /** Waits until the API server's and the controllers' informers have listed again. */
    void awaitWatches() {
        catchUp();
        new Activities(programs, LIMIT).reconnect();
    }

    void endBackOffs() {
        new Activities(programs, LIMIT).endBackOffs();
    }

    /** Lets the controllers react. It is no error if a test's operator keeps them busy. */
    void awaitReactions() {
        new ProgressTimeout(REACTION_LIMIT).await(POLL, new Activities(programs, LIMIT)::atRest);
    }

    static void await(String what, BooleanSupplier condition) {
        if (!new ProgressTimeout(LIMIT).await(POLL, condition)) {
            throw new UserException("time ran out waiting for " + what + "; see the logs");
        }
    }

    /** Whether the object of a request exists; throws after any other failure. */
    static boolean found(Answer answer) {
        return found(answer, "a request to the API server failed");
    }

    static boolean found(Answer answer, String failure) {
        if (!answer.ok() && answer.code() != 404) {
            throw new UserException(failure + ": " + answer.text());
        }
        return answer.ok();
    }
}
