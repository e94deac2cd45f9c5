package io.jarnetes.cluster.components;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The components of one control plane: starts them, keeps them running, and stops them in order.
 */
public final class Components implements AutoCloseable {

    private static final String API_SERVER = "kube-apiserver";

    /**
     * Without etcd's quorum, the API server needs over 10 s: it first tries to leave its Service's
     * endpoints, and then waits for requests that hang.
     */
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);

    private static final Duration LOOK = Duration.ofMillis(100);

    private final List<Supervised> all = new CopyOnWriteArrayList<>();
    private final Function<CommandLines.Line, Component> launch;
    private final Duration firstPause;
    private final Object publishing = new Object();
    private final Consumer<String> notices;
    private final Consumer<List<ComponentEntry>> changes;
    private final CompletableFuture<Failure> failed = new CompletableFuture<>();
    private volatile @Nullable BiPredicate<String, Failure> endsTheStart;
    private volatile boolean launched;
    private volatile boolean wasReady;
    private volatile boolean closed;

    /**
     * Starts nothing yet.
     *
     * @param launch begins a new run of a component
     * @param notices gets a sentence whenever a component ends, restarts or doesn't stop
     * @param changes gets all statuses whenever one has changed, one call at a time
     */
    public Components(
            List<CommandLines.Line> lines,
            Function<CommandLines.Line, Component> launch,
            Consumer<String> notices,
            Consumer<List<ComponentEntry>> changes) {
        this(lines, launch, notices, changes, BackOff.FIRST);
    }

    Components(
            List<CommandLines.Line> lines,
            Function<CommandLines.Line, Component> launch,
            Consumer<String> notices,
            Consumer<List<ComponentEntry>> changes,
            Duration firstPause) {
        this.notices = notices;
        this.changes = changes;
        this.launch = launch;
        this.firstPause = firstPause;
        lines.forEach(line -> all.add(supervise(line)));
    }

    private Supervised supervise(CommandLines.Line line) {
        return new Supervised(
                line.component(), () -> launch.apply(line), new BackOff(firstPause), new Events());
    }

    /** Adds a member of etcd, without starting it, unless one of that name is known. */
    public synchronized void add(CommandLines.Line member) {
        List<String> names = all.stream().map(Supervised::name).toList();
        if (!names.contains(member.component())) {
            all.add(names.indexOf(API_SERVER), supervise(member));
        }
    }

    /** Stops a member that etcd's cluster no longer has, if one of that name is known. */
    public synchronized void remove(String name) {
        if (stop(all, name::equals)) {
            all.stream().filter(each -> each.name().equals(name)).forEach(Supervised::removed);
        }
    }

    /**
     * Lets the others go on when a component fails, so that a person can repair it.
     *
     * @param endsTheStart takes a component's name and error. Until the control plane is ready, it
     *     chooses the failures that still complete {@link #failed}
     */
    public void surviveFailures(BiPredicate<String, Failure> endsTheStart) {
        this.endsTheStart = endsTheStart;
    }

    private boolean survives(String name, Failure failure) {
        BiPredicate<String, Failure> ends = endsTheStart;
        return ends != null && (wasReady || !ends.test(name, failure));
    }

    private final class Events implements Supervised.Listener {

        @Override
        public boolean retries(String name, Failure failure) {
            return wasReady || survives(name, failure);
        }

        @Override
        public void changed() {
            publish();
        }

        @Override
        public void notice(String sentence) {
            notices.accept(sentence);
        }

        @Override
        public void failed(String name, Failure failure, String sentence) {
            if (survives(name, failure)) {
                notices.accept(sentence);
            } else {
                failed.complete(failure.worded(sentence));
            }
        }
    }

    /** Reports all statuses, unless the components are all starting or stopping. */
    public void publish() {
        synchronized (publishing) {
            if (isOperating()) {
                changes.accept(all.stream().map(Supervised::entry).toList());
            }
        }
    }

    public synchronized void startAll() {
        all.stream()
                .filter(each -> each.status().state() != State.REMOVED)
                .forEach(Supervised::startOrFail);
        launched = true;
        publish();
    }

    /** From now on, a component that refuses to start is tried again, too. */
    public void ready() {
        wasReady = true;
    }

    /** Completes when a component has ended and can't recover. */
    public CompletableFuture<Failure> failed() {
        return failed;
    }

    public List<ComponentStatus> statuses() {
        return all.stream().map(Supervised::status).toList();
    }

    /** Whether all were started, and the control plane doesn't stop yet. */
    public boolean isOperating() {
        return launched && !closed;
    }

    public boolean runs(String name) {
        return statuses().stream()
                .anyMatch(status -> status.name().equals(name) && status.state() == State.RUNNING);
    }

    public boolean anyMemberRuns() {
        return statuses().stream()
                .anyMatch(status ->
                        MemberSlot.isName(status.name()) && status.state() == State.RUNNING);
    }

    /** The components that wait for their restart, except members: etcd only needs a majority. */
    public List<String> waiting() {
        return statuses().stream()
                .filter(status -> status.state() == State.WAITING)
                .map(ComponentStatus::name)
                .filter(name -> !MemberSlot.isName(name))
                .toList();
    }

    /**
     * Stops these components in order, does the work, and starts them all, even if it fails.
     *
     * @throws UserException without doing the work if one of them doesn't stop
     */
    public synchronized void restart(List<String> names, Runnable work) {
        List<Supervised> chosen = names.stream().map(this::find).toList();
        try {
            if (!stopInOrder(chosen)) {
                throw new UserException(
                        "a component was asked to stop, but still runs; see the logs");
            }
            work.run();
        } finally {
            chosen.forEach(Supervised::startOrFail);
        }
    }

    /** Restarts those of these components that run. */
    public synchronized void restartRunning(List<String> names) {
        restart(names.stream().filter(this::runs).toList(), () -> {});
    }

    /** The last logged error of a running component whose name has this prefix. */
    public Optional<String> lastError(String prefix) {
        return all.stream()
                .filter(each -> each.name().startsWith(prefix))
                .map(Supervised::lastError)
                .filter(error -> !error.isEmpty())
                .findFirst();
    }

    /** Starts a component, unless it runs. */
    public synchronized void start(String name) {
        Supervised component = find(name);
        boolean ran = component.status().state() == State.RUNNING;
        if (!component.start()) {
            throw new UserException(name + " is still stopping; start it when it has stopped");
        }
        if (!ran) {
            notices.accept("started " + name);
        }
    }

    /** Stops a component, and waits until it has ended. */
    public synchronized void stop(String name) {
        Supervised component = find(name);
        State before = component.status().state();
        component.stop();
        if (!awaitEnd(component, new ProgressTimeout(STOP_LIMIT))) {
            throw new UserException(name + " was asked to stop, but still runs; see its log");
        }
        if (before != component.status().state()) {
            notices.accept("stopped " + name);
        }
    }

    synchronized void stopSilently(List<String> names) {
        if (!names.isEmpty()) {
            stop(all, names::contains);
        }
    }

    private Supervised find(String name) {
        if (closed) {
            throw new UserException("the control plane has stopped");
        }
        for (Supervised component : all) {
            if (component.name().equals(name)) {
                return component;
            }
        }
        List<String> names = all.stream().map(Supervised::name).toList();
        throw new UserException(
                "there is no component \"%s\"; the components are %s"
                        .formatted(name, String.join(", ", names)));
    }

    @Override
    public synchronized void close() {
        closed = true;
        stopInOrder(all);
    }

    /**
     * Stops all clients of the API server at the same time, then the API server, then etcd's
     * members. Returns whether all have ended.
     */
    private boolean stopInOrder(List<Supervised> chosen) {
        chosen.forEach(Supervised::retire);
        boolean ended = stop(chosen, name -> !MemberSlot.isName(name) && !name.equals(API_SERVER));
        ended &= stop(chosen, name -> name.equals(API_SERVER));
        ended &= stop(chosen, MemberSlot::isName);
        return ended;
    }

    private boolean stop(List<Supervised> chosen, Predicate<String> which) {
        List<Supervised> group = chosen.stream().filter(each -> which.test(each.name())).toList();
        group.forEach(Supervised::stop);
        ProgressTimeout timeout = new ProgressTimeout(STOP_LIMIT);
        boolean ended = true;
        for (Supervised component : group) {
            if (!awaitEnd(component, timeout)) {
                ended = false;
                notices.accept(
                        "time ran out after %d s, waiting for %s to stop; going on without it"
                                .formatted(timeout.waited().toSeconds(), component.name()));
            }
        }
        return ended;
    }

    private static boolean awaitEnd(Supervised component, ProgressTimeout timeout) {
        try {
            while (!component.awaitEnd(LOOK)) {
                if (timeout.exhausted()) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
