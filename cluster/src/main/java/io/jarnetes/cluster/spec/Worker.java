package io.jarnetes.cluster.spec;

import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.cluster.text.UserException;

/**
 * A real worker that the control plane expects.
 *
 * @param host its address, or its name if that is to be looked up
 */
public record Worker(String name, String host) {

    /** Reads NAME or NAME=ADDRESS. */
    public static Worker parse(String text) {
        String[] parts = text.split("=", 2);
        if (!Hosts.isNodeName(parts[0]) || (parts.length == 2 && !Hosts.isAddress(parts[1]))) {
            throw new UserException(
                    "the worker \"%s\" must be a node's name, or NAME=ADDRESS with an IP address"
                            .formatted(text));
        }
        return new Worker(parts[0], parts[parts.length - 1]);
    }

    /** The form that {@link #parse} reads. */
    public String text() {
        return name.equals(host) ? name : name + "=" + host;
    }
}
