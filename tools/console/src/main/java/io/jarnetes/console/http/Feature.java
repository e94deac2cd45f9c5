package io.jarnetes.console.http;

/** A part of the console, with routes and events of its own. */
public interface Feature extends AutoCloseable {
    /** Called once, before any of the routes is. */
    void addTo(Routes routes);

    @Override
    default void close() {}
}
