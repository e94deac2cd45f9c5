package io.jarnetes.etcd.server.grpc;

import java.util.function.IntConsumer;

/** Is told the size of each message, on any thread. */
public record Traffic(IntConsumer received, IntConsumer sent) {
    public static final Traffic UNCOUNTED = new Traffic(bytes -> {}, bytes -> {});
}
