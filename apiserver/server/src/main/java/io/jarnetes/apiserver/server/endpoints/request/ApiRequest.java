package io.jarnetes.apiserver.server.endpoints.request;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A request that has been authenticated and authorized, with its whole body.
 *
 * @param method in upper case
 * @param path decoded, without the query
 * @param query decoded, in the order given
 * @param rawQuery as it was sent, with its question mark; empty for none
 * @param body empty for none; at most 3 MiB
 * @param deadline when the request times out (watches excepted)
 */
public record ApiRequest(
        String method,
        String path,
        Map<String, List<String>> query,
        String rawQuery,
        Headers headers,
        byte[] body,
        UserInfo user,
        RequestInfo info,
        Instant deadline) {}
