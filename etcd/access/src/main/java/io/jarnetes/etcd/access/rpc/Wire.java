package io.jarnetes.etcd.access.rpc;

import java.io.Closeable;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The socket behind a connection.
 *
 * @param authority the host and port that requests name
 * @param peer the addresses of both ends, as grpc-go prints them
 */
public record Wire(
        InputStream in,
        OutputStream out,
        Closeable socket,
        boolean secure,
        String authority,
        String peer) {}
