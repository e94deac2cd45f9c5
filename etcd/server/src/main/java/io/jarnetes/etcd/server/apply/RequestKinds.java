package io.jarnetes.etcd.server.apply;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Upstream's names for the kinds of requests, in its metrics of apply times. */
public final class RequestKinds {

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
        if (request.hasLeaseGrant()) {
            return "LeaseGrant";
        }
        if (request.hasClusterMemberAttrSet()) {
            return "ClusterMemberAttrSet";
        }
        if (request.hasClusterVersionSet()) {
            return "ClusterVersionSet";
        }
        // Reflection is slow to start, so it is only for the kinds that a start doesn't have.
        for (FieldDescriptor field : request.getAllFields().keySet()) {
            String name = field.getName();
            if (!name.equals("header") && !name.equals("ID")) {
                return name(name);
            }
        }
        return "Unknown";
    }
}
