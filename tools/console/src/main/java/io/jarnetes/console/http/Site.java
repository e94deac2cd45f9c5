package io.jarnetes.console.http;

import io.jarnetes.base.log.Log;
import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.net.server.ResponseClosedException;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers all requests of a console, and starts its features when they are first needed. */
public final class Site implements WebServer.Handler, AutoCloseable {
    /** Requests to features at a time, which bounds the memory of their answers. */
    private static final int MAX_CALLS = 64;

    private final Gate gate;
    private final boolean readOnly;
    private final Supplier<List<Feature>> starter;
    private final Log log;
    private final EventStreams streams;
    private final Semaphore calls = new Semaphore(MAX_CALLS);
    private List<Feature> features = List.of();
    private @Nullable Routes routes;
    private boolean closed;

    public Site(String token, boolean readOnly, Supplier<List<Feature>> starter, Log log) {
        this.gate = new Gate(token);
        this.readOnly = readOnly;
        this.starter = starter;
        this.log = log;
        this.streams = new EventStreams(log);
    }

    @Override
    public void handle(WebRequest request, ResponseWriter response) {
        try {
            Gate.checkHost(request);
            Call call = new Call(request);
            if (call.path().startsWith("/api/")) {
                api(request, call, response);
            } else {
                StaticFiles.serve(request.method(), call.path(), response);
            }
        } catch (ConsoleException e) {
            Responses.error(response, e.code(), String.valueOf(e.getMessage()));
        } catch (ResponseClosedException e) {
            // The tab has gone.
        } catch (IOException | RuntimeException e) {
            log.error("A request to the console failed", "err", e);
            Responses.error(response, Code.INTERNAL, "the console failed; its log says why");
        }
    }

    private void api(WebRequest request, Call call, ResponseWriter response) {
        Gate.checkOrigin(request);
        String method = request.method();
        if (method.equals("POST") && call.path().equals("/api/session")) {
            gate.logIn(request, call, response);
            return;
        }
        gate.checkLogin(request, call);
        if (readOnly && !method.equals("GET")) {
            throw new ConsoleException(
                    Code.READ_ONLY, "this console is read-only, so it changes nothing");
        }
        if (method.equals("GET") && call.path().equals(EventStreams.PATH)) {
            streams.serve(routes(), call, response);
        } else {
            answer(routes().handler(method, call.path()), call, response);
        }
    }

    private void answer(Routes.Handler handler, Call call, ResponseWriter response) {
        if (!calls.tryAcquire()) {
            throw new ConsoleException(Code.TOO_MANY, "the console is busy: try again");
        }
        try {
            Responses.json(response, 200, handler.handle(call), Map.of());
        } finally {
            calls.release();
        }
    }

    private synchronized Routes routes() {
        if (closed) {
            throw new ConsoleException(Code.UNAVAILABLE, "the console is stopping");
        }
        if (routes == null) {
            // An earlier attempt may have failed half-way.
            closeFeatures();
            features = starter.get();
            Routes added = new Routes();
            features.forEach(feature -> feature.addTo(added));
            routes = added;
        }
        return routes;
    }

    private void closeFeatures() {
        features.reversed().forEach(Feature::close);
        features = List.of();
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeFeatures();
    }
}
