package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.etcd.proto.etcdserverpb.Request;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.exchange.Reply;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.storage.v2store.V2Error;
import io.jarnetes.etcd.storage.v2store.V2Event;
import io.jarnetes.etcd.storage.v2store.V2Exception;
import io.jarnetes.etcd.storage.v2store.V2Store;
import io.jarnetes.etcd.storage.v2store.V2Watcher;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** Requests below {@code /v2/keys}. */
final class KeysHandler {
    private final EtcdMember member;
    private final V2Store store;
    private final V2Users users;
    private final Access access;

    KeysHandler(EtcdMember member, V2Store store, V2Users users, Access access) {
        this.users = users;
        this.access = access;
        this.member = member;
        this.store = store;
    }

    /**
     * @param began is given the receiver of the client's events, if the response takes long; called
     *     on the event loop
     */
    void answer(HttpRequestHead head, Body body, Reply reply, Consumer<Client> began) {
        if (!V2Answer.allows(head, reply, "HEAD", "GET", "PUT", "POST", "DELETE")) {
            return;
        }
        try {
            KeyRequest asked = KeyRequest.of(head, body, InstantSource.system());
            if (!users.isEnabled()) {
                permitted(asked, reply, began);
                return;
            }
            String key = head.path().substring(KeyRequest.PATH.length());
            boolean recursive = asked.request().getRecursive();
            member.runtime()
                    .clientWork()
                    .submit(reply.share(), () -> access.mayUseKey(head, key, recursive))
                    .thenAcceptAsync(
                            may -> {
                                if (may) {
                                    permitted(asked, reply, began);
                                } else {
                                    fail(
                                            V2Error.UNAUTHORIZED.because(
                                                    "Insufficient credentials"),
                                            reply);
                                }
                            },
                            reply.loop());
        } catch (V2Exception e) {
            fail(e, reply);
        }
    }

    private void permitted(KeyRequest asked, Reply reply, Consumer<Client> began) {
        Request.Builder request = asked.request();
        try {
            if (request.getMethod().equals("GET") && request.getWait() && !request.getQuorum()) {
                began.accept(watch(request, reply));
                return;
            }
            result(request, reply)
                    .whenComplete((event, failure) -> {
                        if (failure == null) {
                            event(event, asked.quiet(), reply);
                        } else {
                            fail(failure, reply);
                        }
                    });
        } catch (V2Exception e) {
            fail(e, reply);
        }
    }

    private CompletableFuture<V2Event> result(Request.Builder request, Reply reply) {
        boolean read = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
        if (read && !(request.getQuorum() && request.getMethod().equals("GET"))) {
            return request.getRecursive()
                    ? member.runtime().clientWork().submit(reply.share(), () -> read(request))
                    : CompletableFuture.completedFuture(read(request));
        }
        return member.propose(read ? request.setMethod("QGET") : request);
    }

    private V2Event read(Request.Builder request) {
        return store.get(request.getPath(), request.getRecursive());
    }

    private Map<String, String> headers(long index) {
        Map<String, String> headers = new HashMap<>(V2Api.clusterHeader(member));
        headers.put("Content-Type", "application/json");
        headers.put("X-Etcd-Index", Long.toUnsignedString(index));
        return headers;
    }

    private Map<String, String> raftHeaders(long index) {
        Map<String, String> headers = headers(index);
        headers.put("X-Raft-Index", Long.toUnsignedString(member.raft().committed()));
        headers.put("X-Raft-Term", Long.toUnsignedString(member.raft().term()));
        return headers;
    }

    private void event(V2Event event, boolean quiet, Reply reply) {
        V2Event shown = event.without(KeyRequest.ROOT);
        String json = quiet ? shown.jsonWithoutNodes() : shown.json();
        new V2Answer(event.isCreated() ? 201 : 200, raftHeaders(event.etcdIndex()), json + "\n")
                .write(reply);
    }

    private void fail(Throwable failure, Reply reply) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        V2Exception refusal =
                cause instanceof V2Exception known
                        ? known.without(KeyRequest.ROOT)
                        : V2Error.RAFT_INTERNAL.because(String.valueOf(cause.getMessage()));
        new V2Answer(refusal.error().status(), headers(refusal.index()), refusal.json() + "\n")
                .write(reply);
    }

    private Client watch(Request.Builder request, Reply reply) {
        V2Watcher watcher =
                store.watch(
                        request.getPath(),
                        request.getRecursive(),
                        request.getStream(),
                        request.getSince());
        reply.begin(200, raftHeaders(watcher.startIndex()));
        Watching watching = new Watching(watcher, request.getStream(), reply);
        watcher.listen(() -> {
            try {
                reply.loop().execute(watching::write);
            } catch (RejectedExecutionException e) {
                // The member is stopping, which also closes the connection.
            }
        });
        return watching;
    }

    /** Sends events to one watcher, on its connection's event loop. */
    private static final class Watching implements Client {
        private final V2Watcher watcher;
        private final boolean stream;
        private final Reply reply;
        private boolean done;

        Watching(V2Watcher watcher, boolean stream, Reply reply) {
            this.watcher = watcher;
            this.stream = stream;
            this.reply = reply;
        }

        @Override
        public void ready() {
            write();
        }

        @Override
        public void gone() {
            watcher.cancel();
        }

        void write() {
            while (!done && reply.isReady()) {
                V2Event event = watcher.poll();
                if (event == null) {
                    break;
                }
                String json = event.without(KeyRequest.ROOT).json() + "\n";
                reply.line(json.getBytes(StandardCharsets.UTF_8));
                end(!stream);
            }
            end(watcher.isEnded());
        }

        private void end(boolean now) {
            if (now && !done) {
                done = true;
                reply.end();
            }
        }
    }
}
