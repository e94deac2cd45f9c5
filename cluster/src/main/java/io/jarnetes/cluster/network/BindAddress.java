package io.jarnetes.cluster.network;

import io.jarnetes.base.output.Sentence;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.os.Platform;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where the API server and etcd's client ports listen: at one address, or at all of them. */
public record BindAddress(InetAddress address) {

    /**
     * @throws UserException if the text isn't an IP address
     */
    public static BindAddress of(String text) {
        if (!Hosts.isAddress(text)) {
            throw new UserException(
                    "--bind-address %s: must be an IP address of this machine, or 0.0.0.0 for all of them"
                            .formatted(text));
        }
        return new BindAddress(InetAddress.ofLiteral(text));
    }

    public String text() {
        return NetUtil.toAddressString(address);
    }

    /** The address at which programs on this machine reach the servers. */
    public String local() {
        return address.isAnyLocalAddress() ? ClusterSpec.LOOPBACK : text();
    }

    /** The host that clients on other machines should use; empty if they can't connect. */
    public Optional<String> remote() {
        return address.isLoopbackAddress() ? Optional.empty() : names().stream().findFirst();
    }

    /** The addresses and names that the servers' certificates need, besides the usual ones. */
    public List<String> names() {
        if (address.isLoopbackAddress()) {
            return text().equals(ClusterSpec.LOOPBACK) ? List.of() : List.of(text());
        }
        List<String> names =
                new ArrayList<>(
                        address.isAnyLocalAddress() ? Machine.addresses() : List.of(text()));
        String name = Platform.current().hostName();
        if (Hosts.isName(name)) {
            names.add(name);
        }
        return names;
    }

    /** Whether a server on this machine can listen at this address. */
    public boolean isUsable() {
        return fault().isEmpty();
    }

    /** Why no server on this machine can listen at this address, and where one can. */
    public Optional<String> fault() {
        if (text().equals(ClusterSpec.LOOPBACK)) {
            return Optional.empty();
        }
        try {
            new ServerSocket(0, 1, address).close();
            return Optional.empty();
        } catch (IOException e) {
            List<String> usable = new ArrayList<>(List.of(ClusterSpec.LOOPBACK));
            usable.addAll(Machine.addresses());
            return Optional.of(
                    "--bind-address %s: this machine can't listen there (%s); choose one of %s, or 0.0.0.0 for all of them"
                            .formatted(text(), Sentence.of(e), String.join(", ", usable)));
        }
    }
}
