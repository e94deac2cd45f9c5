package io.jarnetes.etcd.extras.discovery;

import io.jarnetes.base.SrvRecords;
import io.jarnetes.base.SrvRecords.Server;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.net.Urls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * {@code --discovery-srv}: finds the first members of a cluster through SRV records in DNS. Members
 * in {@code _etcd-server-ssl._tcp.DOMAIN} use https, those in {@code _etcd-server._tcp.DOMAIN} use
 * http.
 */
public final class SrvDiscovery {
    private static final String SERVICE = "etcd-server";

    private final SrvRecords dns;
    private final Log log;

    public SrvDiscovery(SrvRecords dns, Log log) {
        this.dns = dns;
        this.log = log;
    }

    /**
     * Names and peer URLs of the members. The records have no member names, so all members except
     * this one get numbers.
     *
     * @param suffix of the services' names; empty for none
     * @param own the URLs that this member advertises, one of which must be among the records
     * @throws BootException if there are no records, or none is for this member
     */
    public Map<String, List<String>> members(
            String domain, String suffix, String name, List<URI> own) {
        Map<String, List<String>> members = new LinkedHashMap<>();
        List<String> failures = new ArrayList<>();
        for (String scheme : List.of("https", "http")) {
            try {
                for (Server server : dns.servers(SERVICE, suffix, domain, scheme)) {
                    List<String> schemes = ownSchemes(server, own);
                    if (!schemes.isEmpty() && !schemes.contains(scheme)) {
                        failures.add(
                                "bootstrap at "
                                        + server.url()
                                        + " from DNS has scheme mismatch with expected peer");
                        continue;
                    }
                    String member = schemes.isEmpty() ? freeNumber(members.keySet(), name) : name;
                    members.computeIfAbsent(member, m -> new ArrayList<>()).add(server.url());
                    log.info(
                            "got bootstrap from DNS for etcd-server",
                            "node",
                            member + "=" + server.url());
                }
            } catch (IOException e) {
                failures.add(
                        "error querying DNS SRV records for _"
                                + SrvRecords.service(SERVICE, suffix, scheme)
                                + " "
                                + e.getMessage());
            }
        }
        if (members.isEmpty()) {
            throw new BootException(
                    "error setting up initial cluster: " + String.join("\n", failures));
        }
        if (!members.containsKey(name)) {
            throw new BootException(
                    "error setting up initial cluster: cannot find local etcd member \""
                            + name
                            + "\" in SRV records");
        }
        return members;
    }

    /** A name for another member. This member's own name may be a number too. */
    private static String freeNumber(Set<String> taken, String own) {
        int number = taken.size();
        while (taken.contains("" + number) || own.equals("" + number)) {
            number++;
        }
        return "" + number;
    }

    /** The schemes with which this member advertises a record's address. */
    private static List<String> ownSchemes(Server target, List<URI> own) {
        return own.stream()
                .filter(url ->
                        Urls.port(url) == target.port()
                                && isSameHost(Urls.host(url), target.host()))
                .map(URI::getScheme)
                .toList();
    }

    private static boolean isSameHost(String one, String other) {
        try {
            return one.equals(other)
                    || List.of(InetAddress.getAllByName(one))
                            .contains(new InetSocketAddress(other, 0).getAddress());
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
