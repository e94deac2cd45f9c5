package io.jarnetes.launcher.observe;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.cluster.CommandLines;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One etcd member's answers about its health and its cluster.
 *
 * @param probe for further requests; null if the member doesn't answer
 * @param status the response of Maintenance.Status
 * @param list the response of Cluster.MemberList, which needs no quorum, but which learners refuse
 */
public record MemberAnswers(
        CommandLines.Member member,
        ComponentHealth row,
        @Nullable ApiProbe probe,
        Answer status,
        Answer list) {

    /**
     * @param probe null if our own certificates can't be used
     */
    public static MemberAnswers ask(CommandLines.Member member, @Nullable ApiProbe probe) {
        Answer version = probe == null ? Answer.none("") : probe.ask("/version");
        if (probe == null || !version.ok()) {
            String health = probe == null ? HealthCheck.UNKNOWN : probe.noAnswer();
            ComponentHealth row =
                    new ComponentHealth(member.name(), false, health, "-", "-", member.clientUrl());
            return new MemberAnswers(member, row, null, version, version);
        }
        Answer health = probe.ask("/health");
        Answer status = probe.send("POST", "/v3/maintenance/status", Trees.object());
        Answer list = probe.send("POST", "/v3/cluster/member/list", Trees.object());
        // With etcd's authentication on, only the metrics tell who leads.
        boolean leads =
                status.ok()
                        ? Trees.text(status.json(), "leader").equals(id(status))
                        : metric(probe.ask("/metrics"), "etcd_server_is_leader") == 1;
        ComponentHealth row =
                new ComponentHealth(
                        member.name(),
                        health.ok(),
                        healthText(health, status),
                        leads ? "yes" : "no",
                        version.json().path("etcdserver").asString("-"),
                        member.clientUrl());
        return new MemberAnswers(member, row, probe, status, list);
    }

    private static String healthText(Answer health, Answer status) {
        if (health.ok()) {
            return Trees.flag(status.json(), "isLearner") ? "learner" : HealthCheck.OK;
        }
        String reason = Trees.text(health.json(), "reason");
        if (reason.startsWith("ALARM ")) {
            return reason.replace("ALARM", "alarm");
        }
        boolean leaderless =
                reason.equals("RAFT NO LEADER") || (status.ok() && !status.json().has("leader"));
        return leaderless ? "no leader" : "reads fail";
    }

    /** The value of a metric without labels; 0 if there is none. */
    public static long metric(Answer metrics, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " ([-+.\\deE]+)$").matcher(metrics.text());
        return line.find() ? (long) Double.parseDouble(line.group(1)) : 0;
    }

    private static String id(Answer status) {
        return Trees.text(status.json(), "header", "member_id");
    }

    /** The member's ID in decimal; empty if it hasn't answered. */
    public String id() {
        return id(status);
    }

    public String name() {
        return member.name();
    }

    public boolean answers() {
        return probe != null;
    }

    public long revision() {
        return status.json().path("header").path("revision").asLong(0);
    }
}
