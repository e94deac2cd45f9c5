package io.jarnetes.cluster.components;

import io.jarnetes.apiserver.server.KubeApiserver;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import io.jarnetes.base.Activity;
import io.jarnetes.base.Program;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.Tasks;
import io.jarnetes.kubeclient.informers.Informer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The informers, queues and tasks of the controllers, scheduler and nodes in this process. They say
 * exactly when they are done, which no time of silence in etcd does.
 *
 * @param limit of each wait, after which it fails with a {@link UserException}
 */
public record Activities(List<Program> running, Duration limit) {

    private static final Duration POLL = Duration.ofNanos(500_000);

    /** A watch that is opened later has missed the announcement, so it is repeated this often. */
    private static final int POLLS_PER_ANNOUNCEMENT = 100;

    private static final Duration PAUSE_ATTEMPT = Duration.ofSeconds(1);

    /** Resumes the queues when it is closed. */
    public record Pause(List<Activity> paused) implements AutoCloseable {
        @Override
        public void close() {
            paused.forEach(Activity::resume);
        }
    }

    /** Waits for the reconciles that are running, and lets no other begin. */
    public Pause pause() {
        Pause pause = new Pause(new ArrayList<>());
        ProgressTimeout timeout = new ProgressTimeout(limit);
        try {
            for (Activity activity : all()) {
                while (!activity.pause(PAUSE_ATTEMPT)) {
                    waitFor(activity.state().name(), timeout, Duration.ZERO);
                }
                pause.paused().add(activity);
            }
            return pause;
        } catch (InterruptedException e) {
            pause.close();
            Thread.currentThread().interrupt();
            throw new UserException("interrupted while waiting for the controllers", e);
        } catch (RuntimeException e) {
            pause.close();
            throw e;
        }
    }

    /** Waits until all informers have handled everything that is in etcd now. */
    public void awaitInformers() {
        ProgressTimeout timeout = new ProgressTimeout(limit);
        Map<String, Long> changes = announceChanges(timeout);
        int polls = 0;
        for (Activity activity : all()) {
            // Without its API server, an informer fails and is no longer behind.
            while (activity instanceof Informer informer && behind(informer, changes)) {
                waitFor(informer.state().name(), timeout, POLL);
                if (++polls % POLLS_PER_ANNOUNCEMENT == 0) {
                    changes = announceChanges(timeout);
                }
            }
        }
    }

    /** Waits until the informers have recovered from the loss of their watches. */
    public void reconnect() {
        endBackOffs();
        awaitInformers();
    }

    /** Lets the informers that have failed try again at once. */
    public void endBackOffs() {
        for (Activity activity : all()) {
            if (activity instanceof Informer informer) {
                informer.reconnect();
            }
        }
    }

    private static boolean behind(Informer informer, Map<String, Long> changes) {
        Resource resource = informer.resource();
        return informer.behind(
                changes.getOrDefault(resource.group() + "/" + resource.plural(), 0L));
    }

    private Map<String, Long> announceChanges(ProgressTimeout timeout) {
        while (true) {
            try {
                return storage().map(Storage::announceChanges).orElse(Map.of());
            } catch (StorageException e) {
                waitFor("kube-apiserver", timeout, POLL.multipliedBy(POLLS_PER_ANNOUNCEMENT));
            }
        }
    }

    /** Whether only a timer, or somebody else's write, can cause another write. */
    public boolean atRest() {
        wakeTasks();
        return busy().isEmpty();
    }

    /** Whether a queue has work, be it only a failed reconcile that waits for its next attempt. */
    public boolean anyQueued() {
        return all().stream()
                .anyMatch(each -> each instanceof ReconcileLoop<?> loop && !loop.idle());
    }

    /** Waits until {@link #atRest}. */
    public void awaitRest() {
        ProgressTimeout timeout = new ProgressTimeout(limit);
        wakeTasks();
        for (Optional<String> busy = busy(); busy.isPresent(); busy = busy()) {
            waitFor(busy.get(), timeout, POLL);
        }
    }

    /**
     * Unlike a queue's key, a sleeping task holds on to its objects. A binding that waits for a
     * volume must find out now that its Pod is gone, or it would report that after the reset.
     */
    private void wakeTasks() {
        all().stream().filter(Tasks.class::isInstance).forEach(Activity::retryNow);
    }

    /**
     * Names something that isn't at rest. If no work ran between two readings, then all writes were
     * in etcd before the informers caught up, and the handlers have queued nothing for them.
     */
    private Optional<String> busy() {
        Map<Activity, Activity.State> before = states();
        Optional<Activity.State> busy =
                before.values().stream().filter(Activity.State::busy).findAny();
        if (busy.isEmpty()) {
            awaitInformers();
            busy =
                    states().entrySet().stream()
                            .filter(now -> !now.getValue().equals(before.get(now.getKey())))
                            .map(Map.Entry::getValue)
                            .findAny();
        }
        return busy.map(Activity.State::name);
    }

    private Map<Activity, Activity.State> states() {
        Map<Activity, Activity.State> states = new HashMap<>();
        for (Activity activity : all()) {
            if (!(activity instanceof Informer)) {
                states.put(activity, activity.state());
            }
        }
        return states;
    }

    /** None while our API server doesn't run: then there is no telling what they have seen. */
    private List<Activity> all() {
        return storage().isEmpty()
                ? List.of()
                : running.stream()
                        .flatMap(program -> program.activities().stream())
                        .filter(Activity::writes)
                        .toList();
    }

    private Optional<Storage> storage() {
        return running.stream()
                .flatMap(program ->
                        program instanceof KubeApiserver server
                                ? server.storage().stream()
                                : Stream.empty())
                .findAny();
    }

    private static void waitFor(String name, ProgressTimeout timeout, Duration pause) {
        if (!timeout.pause(pause)) {
            throw new UserException(
                    "the control plane hasn't come to rest within %d s, because %s is still busy; see the logs"
                            .formatted(timeout.waited().toSeconds(), name));
        }
    }
}
