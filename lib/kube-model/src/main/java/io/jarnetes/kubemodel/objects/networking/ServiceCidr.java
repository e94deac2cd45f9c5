package io.jarnetes.kubemodel.objects.networking;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.util.List;

/** A range that Services get their addresses from. */
public final class ServiceCidr extends KubeObject {

    public ServiceCidr(KubeObject object) {
        super(object);
    }

    /** The ranges, one for each IP family. */
    public List<String> cidrs() {
        return Trees.texts(tree(), "spec", "cidrs");
    }
}
