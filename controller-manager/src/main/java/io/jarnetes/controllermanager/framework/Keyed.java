package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.ReconcileLoop;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * A controller that is a function of a single key. It declares which informers wake it and for
 * which keys. Nothing is reconciled before all informers of its context are synced.
 */
public final class Keyed implements Controller {

    private final ReconcileLoop<String> loop;
    private final Pace pace = new Pace();

    /** Keys whose last reconcile a full server has refused, with the delay that it asked for. */
    private final Map<String, Duration> refused = new ConcurrentHashMap<>();

    /**
     * @param reconcile takes {@code namespace/name}
     */
    public Keyed(
            ControllerContext context,
            String name,
            int workers,
            ReconcileLoop.Reconciler<String> reconcile) {
        this.loop = context.loop(name, workers, key -> run(reconcile, key));
    }

    /** With a number of workers that a flag sets. */
    public Keyed(
            ControllerContext context,
            String name,
            Tunable<Integer> workers,
            ReconcileLoop.Reconciler<String> reconcile) {
        this(context, name, context.settings().get(workers), reconcile);
    }

    /**
     * Reconciles an object's own key whenever the object changes. A new status waits for more
     * changes: it is mostly our own write, which would start the next reconcile at once.
     */
    public Keyed watch(Informer informer) {
        informer.handle(
                new Informer.Handler() {
                    @Override
                    public void added(KubeObject object) {
                        add(object.key());
                    }

                    @Override
                    public void updated(KubeObject before, KubeObject after) {
                        if (before.generation() == after.generation()) {
                            addPaced(after.key());
                        } else {
                            add(after.key());
                        }
                    }

                    @Override
                    public void deleted(KubeObject object) {
                        add(object.key());
                    }
                });
        return this;
    }

    /**
     * Reconciles the keys that a changed object concerns; keys that read many objects wait for more
     * changes.
     */
    public Keyed watch(Informer informer, Function<KubeObject, Collection<String>> concerned) {
        informer.handle(
                Informer.Handler.of(object -> concerned.apply(object).forEach(this::addPaced)));
        return this;
    }

    /** As {@link #watch(Informer, Function)}, and also the keys that an update has left behind. */
    public Keyed watchBoth(Informer informer, Function<KubeObject, Collection<String>> concerned) {
        informer.handle(
                new Informer.Handler() {
                    @Override
                    public void added(KubeObject object) {
                        concerned.apply(object).forEach(Keyed.this::addPaced);
                    }

                    @Override
                    public void updated(KubeObject before, KubeObject after) {
                        added(before);
                        added(after);
                    }

                    @Override
                    public void deleted(KubeObject object) {
                        added(object);
                    }
                });
        return this;
    }

    /**
     * @param size how many objects were read for the key, which determines its {@link Pace}
     */
    public void read(String key, int size) {
        pace.read(key, size);
    }

    /**
     * Adds a key that reads many objects, after a change of one of them: changes that come close
     * together cause one reconcile. A key that a full server has refused waits for its retry.
     */
    public void addPaced(String key) {
        addPaced(key, Duration.ZERO);
    }

    /**
     * @param batch the shortest time to wait for more changes
     */
    public void addPaced(String key, Duration batch) {
        loop.addAfter(key, batch.plus(refused.getOrDefault(key, pace.pause(key))));
    }

    private void run(ReconcileLoop.Reconciler<String> reconcile, String key) {
        try {
            reconcile.reconcile(key);
        } catch (ApiException e) {
            if (e.forbiddenForNow()) {
                refused.put(key, e.retryAfter());
            } else {
                endRefusal(key);
            }
            throw e;
        }
        endRefusal(key);
    }

    private void endRefusal(String key) {
        if (refused.remove(key) != null) {
            // Changes during this reconcile were still given the long delay.
            addPaced(key);
        }
    }

    public Keyed start() {
        loop.start();
        return this;
    }

    public void add(String key) {
        loop.add(key);
    }

    public void addAfter(String key, Duration delay) {
        loop.addAfter(key, delay);
    }

    @Override
    public void close() {
        loop.close();
    }
}
