package io.jarnetes.console;

import io.jarnetes.console.http.Feature;
import io.jarnetes.console.http.Site;
import io.jarnetes.net.server.WebServer;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

/** A running console. */
public final class Console implements AutoCloseable {
    private static final int TOKEN_BYTES = 16;

    private final ConsoleConfig config;
    private final Site site;
    private final WebServer server;

    private Console(ConsoleConfig config, Supplier<List<Feature>> features) throws IOException {
        this.config = config;
        site = new Site(config.token(), config.readOnly(), features, config.log());
        server =
                new WebServer(
                        config.address(),
                        () -> null,
                        Thread::startVirtualThread,
                        site,
                        config.log());
    }

    /**
     * Starts to listen.
     *
     * @param features called at the first authorized request; they are closed with the console
     * @throws IOException if the address can't be bound
     */
    public static Console start(ConsoleConfig config, Supplier<List<Feature>> features)
            throws IOException {
        return new Console(config, features);
    }

    public static String newToken() {
        byte[] random = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    public int port() {
        return server.port();
    }

    /** The address to open in a browser. It contains the token, so it must not be logged. */
    public String address() {
        return "http://127.0.0.1:" + port() + "/?token=" + config.token();
    }

    @Override
    public void close() {
        server.close();
        site.close();
    }
}
