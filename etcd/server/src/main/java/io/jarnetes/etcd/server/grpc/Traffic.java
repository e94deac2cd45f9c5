package io.jarnetes.etcd.server.grpc;

import java.util.function.IntConsumer;

/** Counts the bytes of each message; called on any thread. */
public record Traffic(IntConsumer received, IntConsumer sent) {
    public static final Traffic UNCOUNTED = new Traffic(bytes -> {}, bytes -> {});
}
