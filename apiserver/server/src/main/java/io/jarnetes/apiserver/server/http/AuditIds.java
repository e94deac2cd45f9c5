package io.jarnetes.apiserver.server.http;

import io.netty.handler.codec.http.HttpHeaders;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** The ID of a request in logs: the one that its client has sent, or a new one. */
final class AuditIds {

    private AuditIds() {}

    static String of(HttpHeaders headers) {
        String given = headers.get("Audit-Id");
        if (given != null && !given.isEmpty()) {
            return given;
        }
        // The ID only has to be unique, not unpredictable, so the fast generator is enough.
        ThreadLocalRandom random = ThreadLocalRandom.current();
        long high = random.nextLong() & ~0xF000L | 0x4000L;
        long low = random.nextLong() & ~(3L << 62) | 1L << 63;
        return new UUID(high, low).toString();
    }
}
