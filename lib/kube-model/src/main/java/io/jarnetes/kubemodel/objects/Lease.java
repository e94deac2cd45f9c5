package io.jarnetes.kubemodel.objects;

import io.jarnetes.kubemodel.KubeObject;

/** A Lease: it names who is elected, or shows that a node is alive. */
public final class Lease extends KubeObject {

    /** The namespace with the Leases of nodes. */
    public static final String NODE_NAMESPACE = "kube-node-lease";

    public Lease(KubeObject object) {
        super(object);
    }

    /** Who holds it; empty while nobody does. */
    public String holder() {
        return text("spec", "holderIdentity");
    }

    /** How long it is valid after a renewal. */
    public int durationSeconds() {
        return number(0, "spec", "leaseDurationSeconds");
    }

    /** How often it has changed hands. */
    public int transitions() {
        return number(0, "spec", "leaseTransitions");
    }

    /** When it was last renewed, as the API writes it. */
    public String renewTime() {
        return text("spec", "renewTime");
    }
}
