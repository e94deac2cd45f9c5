package io.jarnetes.node;

import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** The events that a kubelet records about its pods. */
record PodEvents(EventRecorder events) {

    void started(Pod pod) {
        for (Container container : pod.initContainers()) {
            started(pod, "spec.initContainers", container);
        }
        for (Container container : pod.containers()) {
            started(pod, "spec.containers", container);
        }
    }

    void started(Pod pod, String list, Container container) {
        String image = "\"" + container.image() + "\"";
        ObjectNode about = EventRecorder.reference(pod, list + "{" + container.name() + "}");
        if (container.imagePullPolicy().equals("Always")) {
            events.record(about, "Normal", "Pulling", "", "Pulling image " + image);
            events.record(
                    about,
                    "Normal",
                    "Pulled",
                    "",
                    "Successfully pulled image "
                            + image
                            + " in 0s (0s including waiting). Image size: 0 bytes.");
        } else {
            events.record(
                    about,
                    "Normal",
                    "Pulled",
                    "",
                    "Container image "
                            + image
                            + " already present on machine and can be accessed by the pod");
        }
        events.record(about, "Normal", "Created", "", "Container created");
        events.record(about, "Normal", "Started", "", "Container started");
    }

    void resized(Pod pod, @Nullable String refusal) {
        if (refusal != null) {
            events.warning(
                    pod,
                    "ResizeDeferred",
                    "Pod resize Deferred: " + PodResize.summary(pod, refusal));
            return;
        }
        String summary = PodResize.summary(pod, "");
        events.normal(pod, "ResizeStarted", "Pod resize started: " + summary);
        events.normal(pod, "ResizeCompleted", "Pod resize completed: " + summary);
    }

    void imagesMissing(Pod pod) {
        imagesMissing(pod, "spec.initContainers", pod.initContainers());
        imagesMissing(pod, "spec.containers", pod.containers());
    }

    private void imagesMissing(Pod pod, String list, List<Container> containers) {
        for (Container container : containers) {
            if (MissingImages.lacks(container)) {
                ObjectNode about =
                        EventRecorder.reference(pod, list + "{" + container.name() + "}");
                events.record(
                        about,
                        "Warning",
                        "Failed",
                        "",
                        "Failed to pull image \""
                                + container.image()
                                + "\": simulated nodes have no images with this tag");
                events.record(about, "Normal", "BackOff", "", MissingImages.backOff(container));
            }
        }
    }
}
