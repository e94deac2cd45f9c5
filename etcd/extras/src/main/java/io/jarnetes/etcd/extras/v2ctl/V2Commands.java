package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.ClientConfig.Login;
import io.jarnetes.etcd.access.client.Security;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.SrvEndpoints;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the command line and runs the named command. */
public final class V2Commands {
    private static final int UNKNOWN_COMMAND = 3;
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(30);
    private static final String DEFAULT_ENDPOINTS = "http://127.0.0.1:2379,http://127.0.0.1:4001";

    private final Host host;
    private final Flags flags = new Flags(FlagSyntax.PFLAG);
    private final Flag<String> output = word("output", "simple");
    private final Flag<String> endpoints = word("endpoints", "");
    private final Flag<String> endpoint = word("endpoint", "");
    private final Flag<String> peers = word("peers", "");
    private final Flag<String> certificate = word("cert-file", "");
    private final Flag<String> key = word("key-file", "");
    private final Flag<String> authorities = word("ca-file", "");
    private final Flag<String> user = word("username", "");
    private final Flag<String> domain = word("discovery-srv", "");
    private final Flag<Boolean> insecureDiscovery = flags.bool("insecure-discovery", false, "");
    private final Flag<Duration> timeout =
            flags.duration("total-timeout", Duration.ofSeconds(5), "");
    private final Flag<Boolean> showVersion = flags.bool("version", false, "");
    private final Flag<Boolean> help = flags.bool("help", false, "");
    private @Nullable ClientConfig config;

    public V2Commands(Host host) {
        this.host = host;
        flags.shorthand('o', output);
        flags.shorthand('C', peers);
        flags.shorthand('u', user);
        flags.shorthand('D', domain);
        flags.shorthand('v', showVersion);
        flags.shorthand('h', help);
        // These flags are accepted but have no effect. Calls always go to the given endpoints, as
        // upstream's do with --no-sync.
        flags.bool("no-sync", false, "");
        flags.bool("debug", false, "");
        flags.duration("timeout", Duration.ofSeconds(2), "");
    }

    private Flag<String> word(String name, String initial) {
        return flags.string(name, initial, "");
    }

    /** Runs to the end; returns the exit status. */
    public int run(List<String> args) {
        try {
            Command command = Catalog.find(args);
            List<String> rest = new ArrayList<>(args);
            if (command != null) {
                rest.remove(command.name());
                command.declare(flags);
            }
            List<String> words = flags.parse(doubled(rest));
            if (showVersion.get()) {
                out().println("etcdctl version: " + host.version());
                out().println("API version: 2");
                return 0;
            }
            if (command == null && !words.isEmpty() && !words.getFirst().equals("help")) {
                err().println("No help topic for '" + words.getFirst() + "'");
                return UNKNOWN_COMMAND;
            }
            if (command == null || help.get()) {
                out().print(Catalog.usage());
                return 0;
            }
            return command.run(this, words);
        } catch (FlagException e) {
            err().println(e.getMessage());
            return ExitException.ERROR;
        } catch (ExitException e) {
            boolean bare =
                    e.status() == ExitException.ERROR || e.status() == ExitException.BAD_ARGS;
            err().println((bare ? "" : "Error:  ") + e.getMessage());
            return e.status();
        }
    }

    /** Turns flags with one dash into flags with two, because both are allowed. */
    private List<String> doubled(List<String> words) {
        List<String> all = new ArrayList<>();
        boolean end = false;
        for (String word : words) {
            end |= word.equals("--");
            String name = word.split("=", 2)[0];
            boolean single = !end && name.length() > 2 && name.charAt(0) == '-';
            all.add(single && flags.find(name.substring(1)) != null ? "-" + word : word);
        }
        return all;
    }

    /** A client for keys, either with a time-out or without any. */
    KeysClient client(boolean patient) {
        return new KeysClient(
                new ApiClient(
                        config(),
                        patient ? Deadline.NEVER : Deadline.forServer(timeout.get()),
                        true));
    }

    /** A client for everything except keys. */
    ApiClient api() {
        return new ApiClient(config(), Deadline.forServer(timeout.get()), false);
    }

    /** The configuration for reaching the members, which is read only once. */
    private ClientConfig config() {
        ClientConfig known = config;
        if (known == null) {
            known = read();
            config = known;
        }
        return known;
    }

    private ClientConfig read() {
        String given =
                firstOf(
                        endpoints.get(),
                        peers.get(),
                        endpoint.get(),
                        host.env().get("ETCDCTL_ENDPOINTS"),
                        host.env().get("ETCDCTL_ENDPOINT"),
                        host.env().get("ETCDCTL_PEERS"),
                        DEFAULT_ENDPOINTS);
        SrvEndpoints discovery =
                new SrvEndpoints(
                        firstOf(domain.get(), host.env().get("ETCDCTL_DISCOVERY_SRV")),
                        firstOf(host.env().get("ETCDCTL_DISCOVERY_SRV_NAME")),
                        insecureDiscovery.get()
                                || !firstOf(host.env().get("ETCDCTL_INSECURE_DISCOVERY"))
                                        .isEmpty());
        List<String> found = discovery.find(new SrvRecords(SrvRecords.SYSTEM), err());
        boolean secure =
                !discovery.certified().isEmpty()
                        || !certificate.get().isEmpty()
                        || !key.get().isEmpty()
                        || !authorities.get().isEmpty();
        String who = firstOf(user.get(), host.env().get("ETCDCTL_USERNAME"));
        return new ClientConfig(
                found.isEmpty() ? List.of(given.split(",", -1)) : found,
                timeout.get(),
                KEEP_ALIVE,
                KEEP_ALIVE,
                0,
                0,
                secure
                        ? new Security(
                                Bytes.text(certificate.get()),
                                Bytes.text(key.get()),
                                Bytes.text(authorities.get()),
                                false,
                                discovery.certified())
                        : null,
                who.isEmpty() ? null : login(who, "Password: "));
    }

    /** Parses {@code NAME:PASSWORD}; prompts for the password if it is missing. */
    Login login(String word, String prompt) {
        int colon = word.indexOf(':');
        return colon < 0
                ? new Login(word, host.password().apply(prompt))
                : new Login(word.substring(0, colon), word.substring(colon + 1));
    }

    private static String firstOf(@Nullable String... words) {
        for (String word : words) {
            if (word != null && !word.isEmpty()) {
                return word;
            }
        }
        return "";
    }

    Host host() {
        return host;
    }

    PrintStream out() {
        return host.out();
    }

    PrintStream err() {
        return host.err();
    }

    String format() {
        return output.get();
    }

    String input() {
        return host.input().get();
    }
}
