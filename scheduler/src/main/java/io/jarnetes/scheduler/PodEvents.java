package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.scheduler.framework.Profile;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Records events about pods, each in the name of the profile that has acted. */
final class PodEvents implements Informer.Handler, AutoCloseable {

    private static final int LONGEST_NOTE = 1024;
    private static final String CUT = " ...";

    private final Map<String, EventRecorder> recorders;

    /**
     * @param recorder makes the recorder of a scheduler name
     */
    PodEvents(List<Profile> profiles, Function<String, EventRecorder> recorder) {
        this.recorders =
                profiles.stream()
                        .map(Profile::schedulerName)
                        .collect(Collectors.toMap(name -> name, recorder));
    }

    void scheduled(Pod pod, String node) {
        record(
                pod,
                pod,
                "Normal",
                "Scheduled",
                "Binding",
                "Successfully assigned " + pod.key() + " to " + node);
    }

    void failed(Pod pod, String message) {
        String note =
                message.length() <= LONGEST_NOTE
                        ? message
                        : message.substring(0, LONGEST_NOTE - CUT.length()) + CUT;
        record(pod, pod, "Warning", "FailedScheduling", "Scheduling", note);
    }

    /**
     * @param deleted false if the victim wasn't bound yet, and has only lost its place
     */
    void preempted(Pod victim, Pod preemptor, String node, boolean deleted) {
        String note = "Preempted by pod " + preemptor.uid() + " on node " + node;
        record(
                preemptor,
                victim,
                "Normal",
                "Preempted",
                "Preempting",
                deleted ? note : note + " (in kube-scheduler memory).");
    }

    private void record(
            Pod scheduled,
            KubeObject about,
            String type,
            String reason,
            String action,
            String note) {
        Objects.requireNonNull(recorders.get(scheduled.schedulerName()))
                .record(EventRecorder.reference(about, ""), type, reason, action, note);
    }

    @Override
    public void added(KubeObject pod) {}

    @Override
    public void updated(KubeObject before, KubeObject after) {}

    @Override
    public void deleted(KubeObject pod) {
        // Any profile may have preempted it.
        recorders.values().forEach(recorder -> recorder.forget(pod));
    }

    @Override
    public void close() {
        recorders.values().forEach(EventRecorder::close);
    }
}
