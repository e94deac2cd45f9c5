package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.SrvRecords.Server;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code --discovery-srv}: finds members through the SRV records of a domain.
 *
 * @param domain empty for none
 * @param service a suffix of the service's name; empty for none
 * @param insecure whether to accept members without TLS; if not, their certificates must be for the
 *     domain
 */
public record SrvEndpoints(String domain, String service, boolean insecure) {

    /**
     * The name that certificates must have instead of the host's name; empty for the host's name.
     */
    public String certified() {
        return insecure ? "" : domain;
    }

    /**
     * @param err receives a message about ignored records
     * @throws ExitException if there are no such records
     */
    public List<String> find(SrvRecords dns, PrintStream err) {
        List<String> found = new ArrayList<>();
        if (domain.isEmpty()) {
            return found;
        }
        List<Server> servers;
        try {
            servers = dns.servers("etcd-client", service, domain);
        } catch (IOException e) {
            throw new ExitException(ExitException.ERROR, "" + e.getMessage(), e);
        }
        for (Server server : servers) {
            if (insecure || server.scheme().equals("https")) {
                found.add(server.url());
            } else {
                err.println(
                        "ignoring discovered insecure endpoint " + GoQuote.ofBytes(server.url()));
            }
        }
        return found;
    }
}
