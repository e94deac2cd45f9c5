package io.jarnetes.console.http;

import io.jarnetes.console.http.ConsoleException.Code;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The paths and events of the features. */
public final class Routes {
    private final Map<String, Handler> handlers = new HashMap<>();
    private final Map<String, Supplier<Feed>> feeds = new LinkedHashMap<>();

    Routes() {}

    /** Answers an authorized request; may block. */
    @FunctionalInterface
    public interface Handler {
        /**
         * @return a record, map or tree, which is sent as JSON
         * @throws ConsoleException to answer with an error
         */
        Object handle(Call call);
    }

    /** Adds a route that changes nothing. */
    public void get(String path, Handler handler) {
        add(handlers, "GET " + path, handler);
    }

    /** Adds a route that changes the cluster. A read-only console refuses it. */
    public void post(String path, Handler handler) {
        add(handlers, "POST " + path, handler);
    }

    /** Adds events of this name to the stream; each tab gets a feed of its own. */
    public void events(String name, Supplier<Feed> feed) {
        add(feeds, name, feed);
    }

    private static <T> void add(Map<String, T> table, String name, T value) {
        if (table.putIfAbsent(name, value) != null) {
            throw new IllegalStateException("two features have added " + name);
        }
    }

    Handler handler(String method, String path) {
        Handler handler = handlers.get(method + " " + path);
        if (handler == null) {
            throw new ConsoleException(
                    Code.NOT_FOUND, "the console has no route %s %s".formatted(method, path));
        }
        return handler;
    }

    Map<String, Supplier<Feed>> feeds() {
        return feeds;
    }
}
