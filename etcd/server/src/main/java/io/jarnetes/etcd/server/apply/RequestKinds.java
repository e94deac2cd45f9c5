package io.jarnetes.etcd.server.apply;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Upstream's names for the kinds of requests, in its metrics of apply times. */
public final class RequestKinds {
    private static final Map<String, String> NAMES =
            InternalRaftRequest.getDescriptor().getFields().stream()
                    .map(FieldDescriptor::getName)
                    .collect(Collectors.toUnmodifiableMap(Function.identity(), RequestKinds::name));

    private RequestKinds() {}

    /** Converts a field's name, such as "delete_range" to "DeleteRange". */
    private static String name(String field) {
        return Arrays.stream(field.split("_"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    public static String of(InternalRaftRequest request) {
        if (request.hasPut()) {
            return "Put";
        }
        if (request.hasTxn()) {
            return "Txn";
        }
        if (request.hasDeleteRange()) {
            return "DeleteRange";
        }
        if (request.hasCompaction()) {
            return "Compaction";
        }
        // This uses reflection, so it is only for the rarer kinds.
        for (FieldDescriptor field : request.getAllFields().keySet()) {
            String name = field.getName();
            if (!name.equals("header") && !name.equals("ID")) {
                return NAMES.getOrDefault(name, name);
            }
        }
        return "Unknown";
    }
}
