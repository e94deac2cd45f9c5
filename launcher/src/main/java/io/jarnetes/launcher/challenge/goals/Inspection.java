package io.jarnetes.launcher.challenge.goals;

import io.jarnetes.base.Load;
import io.jarnetes.etcd.ctl.client.ClientException;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.StoppedException;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ComponentStatus;
import io.jarnetes.launcher.challenge.format.Text;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.directory.StatusFile;
import io.jarnetes.launcher.keys.ClusterPki;
import io.jarnetes.launcher.manifests.Manifests;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.launcher.timeout.ProgressTimeout;
import io.jarnetes.pki.PkiException;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.node.ObjectNode;

/**
 * One evaluation, with its threads and connections. Checks run in parallel and share all answers,
 * so that a silent server is waited for only once.
 */
final class Inspection implements AutoCloseable {

    static final String API_SERVER = "kube-apiserver";

    /** For a server's first answer. It begins anew while others answer, and grows with the load. */
    private static final Duration SILENCE_LIMIT = Duration.ofSeconds(2);

    /** For a server that has shown that it works, and so is at worst slow. */
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(10);

    private static final long LOOK_MILLIS = 20;

    final Path dir;
    final Baseline baseline;
    final Remembered remembered;
    final ClusterPki pki;
    final Manifests manifests;
    final Duration limit = Load.stretch(REQUEST_LIMIT);

    private final List<ComponentStatus> statuses;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, Future<?>> shared = new ConcurrentHashMap<>();
    private final List<ApiProbe> probes = new CopyOnWriteArrayList<>();
    private final AtomicLong firstAnswers = new AtomicLong();

    private Inspection(Path dir, Baseline baseline) {
        this.dir = dir;
        this.baseline = baseline;
        this.remembered = Remembered.read(dir);
        this.pki =
                new ClusterPki(
                        Manifests.followed(remembered.lastStart()),
                        CommandLines.ofLastStart(dir, remembered));
        this.manifests = new Manifests(dir);
        this.statuses = StatusFile.read(dir);
    }

    /** For each rule, why it doesn't hold. */
    static List<Optional<Text>> judge(Path dir, Baseline baseline, List<? extends Rule> rules) {
        try (Inspection cluster = new Inspection(dir.toAbsolutePath().normalize(), baseline)) {
            return cluster.begin(rules).stream()
                    .map(each -> result(each).map(unmet -> unmet.reason))
                    .toList();
        }
    }

    List<Future<Optional<Unmet>>> begin(List<? extends Rule> rules) {
        return rules.stream().map(rule -> threads.submit(() -> failure(rule))).toList();
    }

    /** Fails with the first rule in the list that doesn't hold. */
    void requireAll(List<Rule> rules) {
        for (Future<Optional<Unmet>> each : begin(rules)) {
            Optional<Unmet> failure = result(each);
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }

    Optional<Unmet> failure(Rule rule) {
        try {
            rule.require(this);
            return Optional.empty();
        } catch (Unmet e) {
            return Optional.of(e);
        } catch (ApiException e) {
            return Optional.of(Shortfall.NO_API.unknown());
        } catch (ClientException e) {
            return Optional.of(Shortfall.UNREADABLE.unknown("etcd"));
        } catch (UserException | TlsException | PkiException e) {
            return Optional.of(Shortfall.NO_ACCESS.unknown());
        }
    }

    /** Does the work only for the first caller with this key. */
    @SuppressWarnings("unchecked") // Each key is used with one type.
    <T> T once(String key, Callable<T> work) {
        return result((Future<T>) shared.computeIfAbsent(key, _ -> threads.submit(work)));
    }

    /** Like {@link #once}, but soon gives up on a server that is silent. */
    <T> T promptly(String key, Unmet silent, Callable<T> request) {
        return once(
                key,
                () -> {
                    Future<T> answer = threads.submit(request);
                    ProgressTimeout timeout = new ProgressTimeout(SILENCE_LIMIT, firstAnswers::get);
                    while (!isDone(answer)) {
                        if (timeout.exhausted()) {
                            throw silent;
                        }
                    }
                    T result = result(answer);
                    firstAnswers.incrementAndGet();
                    return result;
                });
    }

    private static boolean isDone(Future<?> work) throws InterruptedException {
        try {
            work.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return work.isDone();
        }
    }

    /** The result of whichever work succeeds first. */
    <T> Optional<T> first(List<Callable<T>> work) {
        try {
            return work.isEmpty() ? Optional.empty() : Optional.of(threads.invokeAny(work));
        } catch (ExecutionException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }

    static <T> T result(Future<T> work) {
        try {
            return work.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("a check has failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoppedException();
        }
    }

    ApiProbe closeLater(ApiProbe probe) {
        probes.add(probe);
        return probe;
    }

    /** False for a component that is stopped, has failed, or waits for its restart. */
    boolean runs(String component) {
        return statuses.stream()
                .noneMatch(status ->
                        status.name().equals(component)
                                && status.state() != ComponentStatus.State.RUNNING);
    }

    boolean majorityRuns() {
        return pki.lines().majorityRuns(this::runs);
    }

    private ClusterApi connection() {
        return once(
                "connection",
                () -> {
                    ClusterApi api = ClusterApi.open(dir, limit);
                    probes.add(api.probe);
                    return api;
                });
    }

    /** See {@link ClusterApi#uid}. */
    String uid() {
        if (!runs(API_SERVER) || !majorityRuns()) {
            throw Shortfall.NO_API.unknown();
        }
        return promptly("uid", Shortfall.NO_API.unknown(), connection()::uid);
    }

    /** Fails unless the API server reaches a quorum, because some answers come from its caches. */
    ApiProbe api() {
        var _ = uid();
        return connection().probe;
    }

    Answer get(String path) {
        return once(path, () -> api().ask(path));
    }

    /** A request that the API server answers without etcd. */
    Answer getWithoutEtcd(String path) {
        ApiProbe api = connection().probe;
        Answer answer = promptly(path, Shortfall.NO_API.unknown(), () -> api.ask(path));
        if (!answer.ok()) {
            throw Shortfall.NO_API.unknown();
        }
        return answer;
    }

    Resource resource(String kind) {
        return Kinds.find(kind, this::definitions)
                .orElseThrow(() -> Shortfall.UNKNOWN_KIND.unknown(kind));
    }

    /** Whether the set-up created this kind's CRD, and it has since been deleted. */
    boolean wasUninstalled(String kind) {
        return Kinds.BUILT_IN.named(kind).isEmpty()
                && baseline.kinds()
                        .named(kind)
                        .filter(former ->
                                definitions().stream()
                                        .map(Trees::name)
                                        .noneMatch(former.groupResource()::equals))
                        .isPresent();
    }

    private List<ObjectNode> definitions() {
        return items(ClusterApi.DEFINITIONS, "customresourcedefinitions");
    }

    List<KubeObject> list(Resource resource, String namespace, String query) {
        return items(resource.path(namespace) + query, resource.plural()).stream()
                .map(KubeObject::of)
                .toList();
    }

    private List<ObjectNode> items(String path, String name) {
        Answer answer = get(path);
        if (!answer.ok()) {
            throw Shortfall.UNREADABLE.unknown(name);
        }
        return answer.items();
    }

    Optional<KubeObject> find(ObjectRef object) {
        if (wasUninstalled(object.kind())) {
            return Optional.empty();
        }
        Answer answer = get(object.path(resource(object.kind())));
        // An API that is switched off also answers with 404, but doesn't name the object.
        if (answer.code() == 404
                && Trees.text(answer.json(), "details", "name").equals(object.name())) {
            return Optional.empty();
        }
        if (!answer.ok()) {
            throw Shortfall.UNREADABLE.unknown(object);
        }
        return Optional.of(KubeObject.of(answer.json()));
    }

    /** An object whose content is judged. Deleting it meets neither a check nor its opposite. */
    KubeObject object(ObjectRef object) {
        return find(object).orElseThrow(() -> Shortfall.MISSING.unknown(object));
    }

    @Override
    public void close() {
        // The threads end first, so that none of them opens another connection.
        threads.shutdownNow();
        threads.close();
        probes.forEach(ApiProbe::close);
    }
}
