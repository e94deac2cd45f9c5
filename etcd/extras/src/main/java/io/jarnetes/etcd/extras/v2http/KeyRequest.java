package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.storage.v2store.V2Error;
import java.time.Instant;
import java.time.InstantSource;

/**
 * A request for keys, in the form in which changes go through Raft.
 *
 * @param quiet whether to leave the nodes out of the response
 */
record KeyRequest(Request.Builder request, boolean quiet) {
    static final String PATH = "/v2/keys";

    /** The store's directory for clients' keys. */
    static final String ROOT = "/1";

    /**
     * The deepest nesting of directories. Deeper ones would overflow the stacks of members that
     * read them.
     */
    private static final int MAX_DEPTH = 1000;

    private static final long NANOS = 1_000_000_000L;

    /**
     * Parses a request, and reports the same errors in the same order as upstream.
     *
     * @throws io.jarnetes.etcd.storage.v2store.V2Exception for a mistake
     */
    static KeyRequest of(HttpRequestHead head, Body body, InstantSource clock) {
        Form form = Form.of(head, body);
        String path = head.path().substring(PATH.length());
        path = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        if (path.chars().filter(c -> c == '/').count() > MAX_DEPTH) {
            throw V2Error.INVALID_FORM.because(
                    "a key can be in " + MAX_DEPTH + " directories at most");
        }
        Request.Builder request = Request.newBuilder().setMethod(head.method());
        request.setPath(ROOT + path);
        request.setPrevIndex(form.number("prevIndex", V2Error.INDEX_NOT_A_NUMBER));
        request.setSince(form.number("waitIndex", V2Error.INDEX_NOT_A_NUMBER));
        request.setRecursive(form.flag("recursive"));
        request.setSorted(form.flag("sorted"));
        request.setWait(form.flag("wait"));
        request.setDir(form.flag("dir"));
        request.setQuorum(form.flag("quorum"));
        request.setStream(form.flag("stream"));
        if (request.getWait() && !head.method().equals("GET")) {
            throw V2Error.INVALID_FIELD.because("\"wait\" can only be used with GET requests");
        }
        if (form.has("prevValue") && form.text("prevValue").isEmpty()) {
            throw V2Error.PREV_VALUE_REQUIRED.because("\"prevValue\" cannot be empty");
        }
        request.setPrevValue(form.text("prevValue"));
        boolean quiet = form.flag("noValueOnSuccess");
        boolean ends = !form.text("ttl").isEmpty();
        if (ends) {
            long seconds = form.number("ttl", V2Error.TTL_NOT_A_NUMBER);
            Instant now = clock.instant();
            // Like in upstream, a number that is too large overflows.
            request.setExpiration(now.getEpochSecond() * NANOS + now.getNano() + seconds * NANOS);
        }
        if (form.has("prevExist")) {
            request.setPrevExist(form.flag("prevExist", "prevExist"));
        }
        if (form.has("refresh")) {
            refresh(request, form, ends);
        }
        return new KeyRequest(request.setVal(form.text("value")), quiet);
    }

    private static void refresh(Request.Builder request, Form form, boolean ends) {
        request.setRefresh(form.flag("refresh", "refresh"));
        if (request.getRefresh() && !form.text("value").isEmpty()) {
            throw V2Error.REFRESH_WITH_VALUE.because("A value was provided on a refresh");
        }
        if (request.getRefresh() && !ends) {
            throw V2Error.REFRESH_WITHOUT_TTL.because("No TTL value set");
        }
    }
}
