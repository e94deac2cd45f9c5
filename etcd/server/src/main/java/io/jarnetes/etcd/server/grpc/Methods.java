package io.jarnetes.etcd.server.grpc;

import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Refusal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The methods of a server, by the paths that clients send. */
final class Methods {
    private final Map<String, ServerMethodDefinition<?, ?>> byPath = new HashMap<>();
    private final Set<String> services = new HashSet<>();

    Methods(List<ServerServiceDefinition> definitions) {
        for (ServerServiceDefinition service : definitions) {
            services.add(service.getServiceDescriptor().getName());
            for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
                byPath.put("/" + method.getMethodDescriptor().getFullMethodName(), method);
            }
        }
    }

    /**
     * @throws Refusal with Go's text, if there is no such method
     */
    ServerMethodDefinition<?, ?> find(String path) throws Refusal {
        ServerMethodDefinition<?, ?> method = byPath.get(path);
        if (method == null) {
            throw new Refusal(Code.UNIMPLEMENTED, whyUnknown(path));
        }
        return method;
    }

    boolean isEmpty() {
        return byPath.isEmpty();
    }

    private String whyUnknown(String path) {
        int slash = path.lastIndexOf('/');
        if (slash < 1 || !path.startsWith("/")) {
            return "malformed method name: \"" + path + "\"";
        }
        String service = path.substring(1, slash);
        return services.contains(service)
                ? "unknown method " + path.substring(slash + 1) + " for service " + service
                : "unknown service " + service;
    }
}
