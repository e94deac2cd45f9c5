package io.jarnetes.etcd.ctl.etcdctl.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.access.client.MemberHttp;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import java.io.IOException;
import java.util.Map;

/** Reads a member's memory usage from its metrics. */
final class ServerMemory {
    private static final String METRIC = "process_resident_memory_bytes ";

    private ServerMemory() {}

    /**
     * @param when "before" or "after" the load, for the error text
     */
    static double bytes(Session session, String when) {
        Tool tool = session.tool();
        try {
            MemberHttp member = new MemberHttp(session.config(), session.deadline());
            String metrics = member.send("GET", "/metrics", Map.of(), "").text(ISO_8859_1);
            for (String line : metrics.lines().toList()) {
                if (line.startsWith(METRIC)) {
                    return Double.parseDouble(line.substring(METRIC.length()));
                }
            }
            tool.out().println("could not find: " + METRIC.strip());
        } catch (IOException e) {
            tool.out().println("fetch error: " + e.getMessage());
        }
        tool.out()
                .println(
                        "FAIL: Could not read process_resident_memory_bytes "
                                + when
                                + " the put operations.");
        throw new ExitException(ExitException.ERROR);
    }
}
