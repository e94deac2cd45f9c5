package io.jarnetes.kubemodel.objects.networking;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.ServicePort;
import java.util.List;

/** A Service. */
public final class Service extends KubeObject {

    public Service(KubeObject object) {
        super(object);
    }

    public static List<Service> all(List<? extends KubeObject> objects) {
        return objects.stream().map(Service::new).toList();
    }

    /** Whether the selector is there at all, even if it is empty. */
    public boolean hasSelector() {
        return present("spec", "selector");
    }

    /** Whether it selects pods: it has a selector and isn't an ExternalName Service. */
    public boolean selectsPods() {
        return !at("spec", "selector").isEmpty() && !type().equals("ExternalName");
    }

    public LabelSelector selector() {
        return LabelSelector.ofLabels(at("spec", "selector"));
    }

    public String type() {
        return text("spec", "type");
    }

    /** Its address in the primary family; see {@link #headless}. */
    public String clusterIp() {
        return text("spec", "clusterIP");
    }

    /** Whether it has no address of its own, so that clients get those of its pods. */
    public boolean headless() {
        return clusterIp().equals("None") || clusterIp().isEmpty();
    }

    public List<ServicePort> ports() {
        return Trees.all(at("spec", "ports"), ServicePort::new);
    }

    /** Whether clients also get the addresses of pods that are not ready. */
    public boolean publishNotReadyAddresses() {
        return flag("spec", "publishNotReadyAddresses");
    }

    /** IPv4, IPv6 or both, the preferred one first. */
    public List<String> ipFamilies() {
        return Trees.texts(tree(), "spec", "ipFamilies");
    }

    /** Such as PreferSameZone; empty if any endpoint will do. */
    public String trafficDistribution() {
        return text("spec", "trafficDistribution");
    }
}
