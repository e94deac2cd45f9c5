/** Tests of the gRPC server with small services of their own. */
@NullMarked
package io.jarnetes.etcd.server.grpc;

import org.jspecify.annotations.NullMarked;
