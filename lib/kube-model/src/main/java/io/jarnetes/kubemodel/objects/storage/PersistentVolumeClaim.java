package io.jarnetes.kubemodel.objects.storage;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Quantity;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A claim for a volume. */
public final class PersistentVolumeClaim extends Storage {

    public PersistentVolumeClaim(KubeObject object) {
        super(object);
    }

    public static List<PersistentVolumeClaim> all(List<? extends KubeObject> objects) {
        return objects.stream().map(PersistentVolumeClaim::new).toList();
    }

    /** The volume that it is bound to, or is to be bound to; empty for none. */
    public String volumeName() {
        return text("spec", "volumeName");
    }

    /** The size that it asks for, in bytes. */
    public Quantity requested() {
        return Quantity.at(tree(), "spec", "resources", "requests", "storage");
    }

    /** The size that it was given, in bytes. */
    public Quantity granted() {
        return Quantity.at(tree(), "status", "capacity", "storage");
    }

    public boolean hasSelector() {
        return present("spec", "selector");
    }

    /** Whether its selector, if there is one, matches the volume. */
    public boolean selects(KubeObject volume) {
        JsonNode selector = at("spec", "selector");
        return !hasSelector() || LabelSelector.of(selector).matches(volume);
    }

    /** The VolumeAttributesClasses that it asks for, has now, and is being changed to. */
    public List<String> volumeAttributesClassNames() {
        return Stream.of(
                        volumeAttributesClassName(),
                        text("status", "currentVolumeAttributesClassName"),
                        text("status", "modifyVolumeStatus", "targetVolumeAttributesClassName"))
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
