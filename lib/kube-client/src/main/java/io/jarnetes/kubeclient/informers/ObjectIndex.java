package io.jarnetes.kubeclient.informers;

import io.jarnetes.kubemodel.KubeObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Objects by values computed from them; guarded by the lock of the informer that owns it. */
final class ObjectIndex {

    private final Function<KubeObject, Collection<String>> values;
    private final Map<String, Set<KubeObject>> objects = new HashMap<>();

    ObjectIndex(Function<KubeObject, Collection<String>> values) {
        this.values = values;
    }

    void add(KubeObject object) {
        for (String value : values.apply(object)) {
            objects.computeIfAbsent(value, v -> new LinkedHashSet<>()).add(object);
        }
    }

    /** Takes the same instance that was added. */
    void remove(KubeObject object) {
        for (String value : values.apply(object)) {
            Set<KubeObject> found = objects.get(value);
            if (found != null) {
                found.remove(object);
                if (found.isEmpty()) {
                    objects.remove(value);
                }
            }
        }
    }

    List<KubeObject> get(String value) {
        Set<KubeObject> found = objects.get(value);
        return found == null ? List.of() : List.copyOf(found);
    }
}
