package io.jarnetes.etcd.access.client;

import com.google.protobuf.Parser;

/**
 * A unary method of etcd's API.
 *
 * @param path {@code /etcdserverpb.KV/Range}
 * @param repeatable whether the call may be repeated without harm
 */
public record Method<R>(String path, Parser<R> parser, boolean repeatable) {
    /** A method that only reads, or whose repetition does no harm, such as a lease's grant. */
    public static <R> Method<R> read(String name, Parser<R> parser) {
        return new Method<>("/etcdserverpb." + name, parser, true);
    }

    /** A method that changes something. */
    public static <R> Method<R> write(String name, Parser<R> parser) {
        return new Method<>("/etcdserverpb." + name, parser, false);
    }
}
