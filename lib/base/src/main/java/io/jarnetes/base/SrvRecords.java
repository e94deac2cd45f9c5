package io.jarnetes.base;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.function.Supplier;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.InitialDirContext;

/**
 * SRV records of DNS, which say where the servers of a service are. As in etcd, {@code SERVICE-ssl}
 * names those that speak TLS, and a suffix may tell several clusters of a domain apart.
 */
public final class SrvRecords {
    private static final String TIMEOUT_MILLIS = "2000";
    private static final String TRIES = "2";

    /** Asks the machine's own DNS servers. */
    public static final String SYSTEM = "dns:";

    private final String provider;
    private final Supplier<SearchList> search;

    /** A server. Those with the lowest priority are used first, in proportion to their weights. */
    public record Server(String scheme, String host, int port, int priority, int weight) {
        public String url() {
            return scheme + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /**
     * @param provider {@link #SYSTEM}, or {@code dns://ADDRESS:PORT}
     */
    public SrvRecords(String provider) {
        this(provider, provider.equals(SYSTEM) ? SearchList::ofSystem : () -> SearchList.NONE);
    }

    SrvRecords(String provider, Supplier<SearchList> search) {
        this.provider = provider;
        this.search = search;
    }

    /** The service's name in a domain's records, without the underscore. */
    public static String service(String name, String suffix, String scheme) {
        return name
                + (scheme.equals("https") ? "-ssl" : "")
                + (suffix.isEmpty() ? "" : "-" + suffix);
    }

    /**
     * The servers that speak TLS, and then the others.
     *
     * @param suffix of the service's name; empty for none
     * @throws IOException if there are no records of either kind
     */
    public List<Server> servers(String service, String suffix, String domain) throws IOException {
        List<Server> all = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        for (String scheme : List.of("https", "http")) {
            try {
                all.addAll(servers(service, suffix, domain, scheme));
            } catch (IOException e) {
                failures.add(e.getMessage());
            }
        }
        if (failures.size() == 2) {
            throw new IOException("dns lookup errors: " + String.join(" and ", failures));
        }
        return all;
    }

    /**
     * The servers with one scheme, by priority.
     *
     * @throws IOException if there are no such records
     */
    public List<Server> servers(String service, String suffix, String domain, String scheme)
            throws IOException {
        String name = "_" + service(service, suffix, scheme) + "._tcp." + domain;
        String reason = "no such host";
        for (String candidate : search.get().candidates(name)) {
            try {
                List<Server> found = records(candidate, scheme);
                if (!found.isEmpty()) {
                    return found.stream()
                            .sorted(Comparator.comparingInt(Server::priority))
                            .toList();
                }
            } catch (NamingException e) {
                reason =
                        e instanceof NameNotFoundException
                                ? reason
                                : String.valueOf(e.getMessage());
            }
        }
        throw new IOException("lookup " + name + ": " + reason);
    }

    /** Only JNDI gives access to other records than addresses in the JDK. */
    @SuppressWarnings("BanJNDI")
    private List<Server> records(String name, String scheme) throws NamingException {
        Properties settings = new Properties();
        settings.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        settings.put(Context.PROVIDER_URL, provider);
        settings.put("com.sun.jndi.dns.timeout.initial", TIMEOUT_MILLIS);
        settings.put("com.sun.jndi.dns.timeout.retries", TRIES);
        InitialDirContext dns = new InitialDirContext(settings);
        try {
            Attribute found = dns.getAttributes(name, new String[] {"SRV"}).get("SRV");
            List<Server> servers = new ArrayList<>();
            if (found != null) {
                NamingEnumeration<?> all = found.getAll();
                while (all.hasMore()) {
                    // Priority, weight, port and target.
                    String[] words = String.valueOf(all.next()).split(" ");
                    servers.add(
                            new Server(
                                    scheme,
                                    words[3].replaceFirst("\\.$", ""),
                                    Integer.parseInt(words[2]),
                                    Integer.parseInt(words[0]),
                                    Integer.parseInt(words[1])));
                }
            }
            return servers;
        } finally {
            dns.close();
        }
    }
}
