package io.jarnetes.etcd.ctl.etcdctl.session;

import com.google.protobuf.MessageLite;
import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Client;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientConfig.Login;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.etcd.access.client.ClientLog;
import io.jarnetes.etcd.access.client.Method;
import io.jarnetes.etcd.access.client.Security;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.text.pem.TlsException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The context of a running command: reads the global flags, sends requests, and prints responses.
 */
public final class Session {
    private final Tool tool;
    private final Globals globals;
    private final Command command;
    private @Nullable Display display;
    private @Nullable ClientConfig config;

    /** Declares the global flags. */
    public Session(Tool tool, Command command) {
        this.tool = tool;
        this.command = command;
        this.globals = new Globals(command, tool);
    }

    public Tool tool() {
        return tool;
    }

    public Globals globals() {
        return globals;
    }

    /** The deadline for a short command. */
    public Deadline deadline() {
        // Upstream reads the variables later, and so mostly ignores ETCDCTL_COMMAND_TIMEOUT.
        config();
        return Deadline.forServer(globals.commandTimeout.get());
    }

    /** The configuration from flags and variables. Read only once, when a command needs it. */
    public ClientConfig config() {
        ClientConfig known = config;
        if (known == null) {
            Variables.read(tool, command);
            Compatibility.check(globals.compatibility.get());
            if (globals.debug.get()) {
                Variables.print(tool, command);
            }
            known = read();
            config = known;
            display = new Display(tool, globals.writeOut.get(), globals.hex.get());
        }
        return known;
    }

    private ClientConfig read() {
        List<String> endpoints = endpoints();
        return new ClientConfig(
                endpoints,
                globals.dialTimeout.get(),
                globals.keepAliveTime.get(),
                globals.keepAliveTimeout.get(),
                globals.maxRequestBytes.get(),
                globals.maxReceiveBytes.get(),
                security(),
                login());
    }

    private List<String> endpoints() {
        List<String> found = discovery().find(new SrvRecords(SrvRecords.SYSTEM), tool.err());
        return found.isEmpty()
                ? globals.endpoints.get().stream().map(String::strip).toList()
                : found;
    }

    private SrvEndpoints discovery() {
        return new SrvEndpoints(
                globals.discoverySrv.get(),
                globals.discoverySrvName.get(),
                globals.insecureDiscovery.get());
    }

    private @Nullable Security security() {
        for (Flag<String> file : List.of(globals.certificate, globals.key, globals.authorities)) {
            if (file.changed() && file.get().isEmpty()) {
                throw new ExitException(
                        ExitException.BAD_ARGS,
                        "empty string is passed to --" + file.name() + " option");
            }
        }
        Security given =
                new Security(
                        Bytes.text(globals.certificate.get()),
                        Bytes.text(globals.key.get()),
                        Bytes.text(globals.authorities.get()),
                        globals.skipVerify.get(),
                        discovery().certified());
        boolean wanted =
                !given.certificate().isEmpty()
                        || !given.key().isEmpty()
                        || !given.authorities().isEmpty()
                        || given.skipVerify()
                        || !given.serverName().isEmpty()
                        || !globals.insecureTransport.get();
        return wanted ? given : null;
    }

    private @Nullable Login login() {
        Flag<String> token = globals.token;
        if (token != null && !token.get().isEmpty()) {
            return new Login("", "", Bytes.text(token.get()));
        }
        return login(globals.user.get(), globals.password.get(), "Password: ");
    }

    /** Name and password from the flags. Prompts for the password if it is missing. */
    public @Nullable Login login(String user, String password, String prompt) {
        if (user.isEmpty()) {
            return null;
        }
        if (!password.isEmpty()) {
            return new Login(Bytes.text(user), Bytes.text(password));
        }
        int colon = user.indexOf(':');
        return colon < 0
                ? new Login(Bytes.text(user), Bytes.text(Terminal.password(tool, prompt)))
                : new Login(
                        Bytes.text(user.substring(0, colon)),
                        Bytes.text(user.substring(colon + 1)));
    }

    /** A client of the cluster that the flags name. */
    public Client client() {
        return client(config());
    }

    /** A client of another cluster, or of a part of this one. */
    public Client client(ClientConfig which) {
        return client(which, "etcd-client");
    }

    public Client client(ClientConfig which, String logger) {
        if (which.endpoints().isEmpty()) {
            throw new ExitException(
                    ExitException.BAD_CONNECTION, "etcdclient: no available endpoints");
        }
        try {
            Client client = new Client(which, clientLog(logger));
            tool.stop().closeAtEnd(client);
            return client;
        } catch (TlsException e) {
            String hint = UpVariables.hint(tool, which.security(), e);
            throw new ExitException(ExitException.BAD_ARGS, Bytes.of(e.getMessage() + hint), e);
        } catch (ClientException e) {
            throw new ExitException(ExitException.BAD_CONNECTION, Bytes.of(e.text()), e);
        }
    }

    public ClientLog clientLog(String logger) {
        return new ClientLog(tool.err(), tool.at35(), logger);
    }

    /** Makes one call, with the time-out of a short command. */
    public <R> R ask(Method<R> method, MessageLite request) {
        return ask(method, request, deadline());
    }

    /** Makes one call. */
    public <R> R ask(Method<R> method, MessageLite request, Deadline deadline) {
        try (Client client = client()) {
            return client.call(method, request, deadline);
        } catch (ClientException e) {
            throw failed(e);
        }
    }

    /** Ends the program with the client's message. */
    public static ExitException failed(ClientException e) {
        return new ExitException(ExitException.ERROR, Bytes.of(e.text()), e);
    }

    public static ExitException badArguments(String message) {
        return new ExitException(ExitException.BAD_ARGS, message);
    }

    /** The output format for responses. */
    public Display display() {
        config();
        if (display == null) {
            throw new IllegalStateException("the configuration sets the display");
        }
        return display;
    }

    public void show(Reply reply) {
        display().show(reply);
    }
}
