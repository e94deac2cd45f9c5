package io.jarnetes.cluster.control;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.state.ClusterState;
import io.jarnetes.cluster.text.RecordJson;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.UUID;

/**
 * Takes the requests of other processes, as JSON over HTTP. They find its port and secret in the
 * cluster's state, which only the owner of the data directory can read. A socket file would be
 * simpler, but shared folders may not carry one.
 */
public final class ControlPort implements AutoCloseable {

    private final String secret = UUID.randomUUID().toString();
    private final Control control;
    private final WebServer server;

    /**
     * @param address loopback, unless a lab's tools shell must reach it from another container
     */
    public ControlPort(Control control, String address) {
        this.control = control;
        try {
            server =
                    new WebServer(
                            new InetSocketAddress(address, 0),
                            () -> null,
                            Thread::startVirtualThread,
                            this::handle,
                            Log.none());
        } catch (IOException e) {
            throw UserException.because("no port can be opened for commands", e);
        }
    }

    public ClusterState.Access access(String variables) {
        return new ClusterState.Access(variables, server.port(), secret);
    }

    private void handle(WebRequest request, ResponseWriter response) {
        if (!MessageDigest.isEqual(
                bytes("Bearer " + secret), bytes(request.header("Authorization")))) {
            response.sendText(
                    401,
                    ResponseWriter.PLAIN_TEXT,
                    "the secret in " + StateFile.FILE + " is needed");
            return;
        }
        try {
            String answer =
                    control.execute(RecordJson.MAPPER.readValue(request.body(), Request.class));
            response.sendText(200, ResponseWriter.PLAIN_TEXT, answer);
        } catch (UserException e) {
            response.sendText(400, ResponseWriter.PLAIN_TEXT, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            response.sendText(500, ResponseWriter.PLAIN_TEXT, Sentence.of(e));
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.close();
    }
}
