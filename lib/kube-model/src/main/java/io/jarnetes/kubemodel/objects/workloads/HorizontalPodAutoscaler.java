package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.Metric;
import io.jarnetes.kubemodel.parts.ScalingRules;
import java.util.List;

/** A HorizontalPodAutoscaler. */
public final class HorizontalPodAutoscaler extends KubeObject {

    public HorizontalPodAutoscaler(KubeObject object) {
        super(object);
    }

    /** The group and version of what it scales. */
    public String targetApiVersion() {
        return text("spec", "scaleTargetRef", "apiVersion");
    }

    /** The kind of what it scales. */
    public String targetKind() {
        return text("spec", "scaleTargetRef", "kind");
    }

    /** The name of what it scales. */
    public String targetName() {
        return text("spec", "scaleTargetRef", "name");
    }

    public int minReplicas() {
        return number(1, "spec", "minReplicas");
    }

    public int maxReplicas() {
        return number(minReplicas(), "spec", "maxReplicas");
    }

    public List<Metric> metrics() {
        return Trees.all(at("spec", "metrics"), Metric::new);
    }

    public boolean hasBehavior() {
        return present("spec", "behavior");
    }

    public ScalingRules scaleUp() {
        return new ScalingRules(at("spec", "behavior", "scaleUp"));
    }

    public ScalingRules scaleDown() {
        return new ScalingRules(at("spec", "behavior", "scaleDown"));
    }
}
