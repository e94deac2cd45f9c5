package io.jarnetes.etcd.server.apply;

import com.google.protobuf.Message;
import io.jarnetes.etcd.storage.v2store.V2Event;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request.
 *
 * @param response the response, if {@code failure} is null
 * @param failure the reason for a refusal, or null
 * @param event the result of a request of API version 2
 */
public record ApplyResult(
        @Nullable Message response, @Nullable RuntimeException failure, @Nullable V2Event event) {

    /** A success without a response. */
    static final ApplyResult DONE = new ApplyResult(null, null, null);

    static ApplyResult of(Message response) {
        return new ApplyResult(response, null, null);
    }

    public static ApplyResult refused(RuntimeException failure) {
        return new ApplyResult(null, failure, null);
    }
}
