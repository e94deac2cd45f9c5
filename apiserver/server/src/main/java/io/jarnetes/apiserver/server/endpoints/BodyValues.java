package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.codec.ValueCount;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;

/** Limits the values in the body of a request. */
final class BodyValues {

    private BodyValues() {}

    /**
     * Waits for the memory that the body's trees will take.
     *
     * @throws ApiException 413 if that is more than a quarter of the heap, 429
     */
    static void reserve(byte[] body, ApiResponse response) {
        ValueCount values = ValueCount.of(body);
        if (values.written() > ValueCount.MAX_VALUES) {
            throw ApiException.requestEntityTooLarge(
                    "the body has about %d values, and the server's heap allows %d"
                            .formatted(values.written(), ValueCount.MAX_VALUES));
        }
        response.reserve(values.expanded() * ValueCount.VALUE_BYTES);
    }
}
