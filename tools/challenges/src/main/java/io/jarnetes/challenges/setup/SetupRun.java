package io.jarnetes.challenges.setup;

import io.jarnetes.base.Load;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.challenges.goals.Baseline;
import io.jarnetes.cluster.components.Activities;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the steps of one set-up share: connections, and the ways to wait for the components. */
final class SetupRun implements AutoCloseable {

    private final Stage stage;
    private final Baseline baseline;
    private final Waits waits;
    private final EtcdCalls etcd;
    private final Activities activities;
    private final Map<String, String> encryptionKeys = new HashMap<>();
    private @Nullable Observer api;

    SetupRun(Stage stage, Baseline baseline) {
        this.stage = stage;
        this.baseline = baseline;
        this.waits = new Waits(stage.stop());
        this.etcd = new EtcdCalls(stage, waits);
        this.activities = new Activities(stage.running(), Waits.SHORT_LIMIT);
    }

    Stage stage() {
        return stage;
    }

    Baseline baseline() {
        return baseline;
    }

    Waits waits() {
        return waits;
    }

    EtcdCalls etcd() {
        return etcd;
    }

    /** The secrets of all encryption keys so far, by name, so that a step can bring one back. */
    Map<String, String> encryptionKeys() {
        return encryptionKeys;
    }

    /** Sends requests as the administrator, and repeats them after temporary errors. */
    <T> T call(Function<ApiClient, T> requests) {
        ApiClient open = connect();
        etcd.expectWrites();
        ProgressTimeout timeout = new ProgressTimeout(Waits.LIMIT);
        while (true) {
            try {
                return requests.apply(open);
            } catch (ApiException e) {
                if (!isTemporary(e)
                        || !stage.is("kube-apiserver", State.RUNNING)
                        || !etcd.majorityRuns()
                        || !waits.pause(timeout)) {
                    throw e;
                }
            }
        }
    }

    private ApiClient connect() {
        if (api == null) {
            api = Observer.of(stage.dir(), Load.stretch(Waits.LIMIT));
        }
        try {
            return api.api().client();
        } catch (UserException e) {
            throw UserException.because("the administrator can't connect", e);
        }
    }

    private static boolean isTemporary(ApiException e) {
        return Set.of(0, 429, 503, 504).contains(e.code())
                || UpstreamTexts.isTemporary(String.valueOf(e.getMessage()));
    }

    /** Waits until admission, controllers, scheduler and nodes have seen all writes. */
    void awaitInformers() {
        activities.reconnect();
    }

    /** Ends the components' runs, and waits until the new runs serve or fail. */
    void restart(List<String> names) {
        beforeStopping(names);
        stage.control().components().restart(names, () -> {});
        names.forEach(
                name -> waits.ifPossible(() -> !stage.is(name, State.RUNNING) || hasStarted(name)));
        activities.endBackOffs();
    }

    void beforeStopping(List<String> names) {
        if (names.stream().anyMatch(MemberSlot::isName)) {
            etcd.awaitReplication();
        }
        if (names.contains("kube-apiserver")) {
            closeApi();
        }
    }

    private boolean hasStarted(String name) {
        return switch (name) {
            case "kube-apiserver" ->
                    stage.apiserver().isPresent()
                            ? hasBootstrapped()
                            : stage.control().components().lastError(name).isPresent();
            case "kube-controller-manager" -> answers(stage.lines().ports().controllerManager());
            case "kube-scheduler" -> answers(stage.lines().ports().scheduler());
            default ->
                    stage.control()
                            .members()
                            .probe(name)
                            .filter(member -> member.state().run() == MemberState.Run.STARTING)
                            .isEmpty();
        };
    }

    /** A server that refuses us, or whose certificate we refuse, has come as far as it can. */
    private boolean hasBootstrapped() {
        try (Observer observer = Observer.of(stage.dir(), Waits.LIMIT)) {
            return observer.get(ApiProbe.READY).code() < 500;
        }
    }

    private static boolean answers(int port) {
        try (ApiProbe probe = ApiProbe.selfSigned("https://127.0.0.1:" + port, Waits.SHORT_LIMIT)) {
            return probe.answers();
        }
    }

    private void closeApi() {
        if (api != null) {
            api.close();
            api = null;
        }
    }

    @Override
    public void close() {
        closeApi();
        etcd.close();
    }
}
