package io.jarnetes.controllermanager.autoscaling;

import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Scale;
import java.util.List;

/** What an autoscaler scales, with its pods at one moment. */
record Target(Scale scale, LabelSelector selector, List<Pod> pods) {

    String namespace() {
        return scale.namespace();
    }

    List<Pod> requirePods() throws MetricException {
        if (pods.isEmpty()) {
            throw new MetricException(
                    "no pods returned by selector while calculating replica count");
        }
        return pods;
    }

    long readyPods() throws MetricException {
        try {
            return requirePods().stream().filter(pod -> pod.running() && pod.ready()).count();
        } catch (MetricException e) {
            throw new MetricException("unable to calculate ready pods: ", e);
        }
    }
}
