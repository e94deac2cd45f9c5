package io.jarnetes.cluster.members;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Components;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Restarts the other components when etcd has started on replaced data. Its revision may have gone
 * back, and their caches would then wait for ever, or keep objects that no longer exist.
 */
final class StaleClients {

    private static final String NOTICE =
            "etcd's data may have gone back, so `up` restarts the other components, whose caches may be newer; on a real cluster you must do that yourself";

    private final CommandLines lines;
    private final Components components;
    private final Consumer<String> notices;
    private boolean stale;
    private volatile CompletableFuture<Optional<String>> restart = new CompletableFuture<>();

    StaleClients(CommandLines lines, Components components, Consumer<String> notices) {
        this.lines = lines;
        this.components = components;
        this.notices = notices;
    }

    /** The running clients. Real workers aren't among them, because their Pods would stop. */
    List<String> running() {
        return lines.all().stream()
                .map(CommandLines.Line::component)
                .filter(name -> !MemberSlot.isName(name) && components.runs(name))
                .toList();
    }

    /**
     * Call this for each run of a member. The restart waits for a majority of members, without
     * which the API server couldn't start again.
     */
    synchronized void starting(String member, boolean replaced) {
        // A majority that runs already has kept its data.
        stale |= replaced && !lines.majorityRuns(components::runs);
        stale &= !running().isEmpty();
        if (stale && lines.majorityRuns(name -> name.equals(member) || components.runs(name))) {
            stale = false;
            // The caller holds the member's lock, under which nothing may start or stop.
            restart =
                    CompletableFuture.supplyAsync(
                            this::restartNow,
                            task -> Thread.ofPlatform().name("stale-clients").daemon().start(task));
        }
    }

    private Optional<String> restartNow() {
        String notice = announce();
        try {
            components.restartRunning(running());
        } catch (UserException e) {
            notices.accept(Sentence.of(e));
        }
        return Optional.of(notice);
    }

    String announce() {
        String notice =
                lines.spec().workers().enabled()
                        ? NOTICE + ". The workers keep running, so restart their kubelets"
                        : NOTICE;
        notices.accept(notice);
        return notice;
    }

    /** Starts a member, and waits for the restart that this causes. Returns that one's notice. */
    Optional<String> around(Runnable start) {
        CompletableFuture<Optional<String>> earlier = restart;
        start.run();
        return restart.equals(earlier) ? Optional.empty() : restart.join();
    }
}
