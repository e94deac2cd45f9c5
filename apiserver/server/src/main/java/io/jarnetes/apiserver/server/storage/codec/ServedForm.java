package io.jarnetes.apiserver.server.storage.codec;

import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.schema.codec.StoredDecoder;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.apiserver.schema.defaults.Defaulting;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns a stored object into the one that clients get. Upstream applies all defaults at each read.
 * We apply them only where a stored object can lack some, which saves that work for most objects.
 */
record ServedForm(TreeCodec codec, Defaulting defaults, VersionConverter converter) {

    /** Upstream sets a Job's labels and a new PVC's phase only when it reads these objects. */
    static final Set<String> NEVER_COMPLETE = Set.of("Job", "PersistentVolumeClaim");

    /** The kinds that have got new defaults without a new version. */
    private static final Set<String> GAINED_DEFAULTS =
            Set.of(
                    "APIService",
                    "CSIDriver",
                    "DaemonSet",
                    "IngressClass",
                    "Namespace",
                    "NetworkPolicy",
                    "PersistentVolume",
                    "PriorityClass",
                    "PriorityLevelConfiguration",
                    "Service",
                    "StatefulSet",
                    "StorageClass");

    static boolean mayLackDefaults(String kind) {
        return NEVER_COMPLETE.contains(kind) || GAINED_DEFAULTS.contains(kind);
    }

    /**
     * @param stored its object may be changed
     * @return a canonical tree without resourceVersion
     */
    ObjectNode of(StoredDecoder.Stored stored, GroupVersionKind to) {
        ObjectNode object = stored.object();
        object.withObjectProperty("metadata").remove("resourceVersion");
        boolean converted = !GroupVersionKind.of(object).equals(to);
        if (converted) {
            object = codec.canonical(converter.convert(object, to));
        }
        boolean added = codec.hasProtobuf(to) && NewerFields.addTo(object);
        if (added || converted || stored.upgraded() || mayLackDefaults(to.kind())) {
            defaults.apply(object);
            return codec.canonical(object);
        }
        return object;
    }
}
