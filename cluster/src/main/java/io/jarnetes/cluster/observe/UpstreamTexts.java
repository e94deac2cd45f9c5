package io.jarnetes.cluster.observe;

import io.jarnetes.cluster.network.Answer;
import io.jarnetes.etcd.access.client.ClientException;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the causes that upstream's protocols carry only as text. Every pattern is anchored at the
 * beginning, so the words in a name or in a webhook's own message can't be taken for a cause.
 */
public final class UpstreamTexts {
    /** What the API server puts before the error of an admission plugin. */
    private static final String WRAPPING =
            "(?:Internal error occurred: |[\\w.-]+(?: \"[^\"]*\")? is (?:forbidden|invalid): (?:: )?)*+";

    /** The error of a policy's expression, or of a webhook's match condition. */
    private static final String FAILED_EXPRESSION = "[^']*expression '.*' resulted in error: .*";

    public enum EtcdError {
        NONE,
        DENIED,
        AUTH_OFF,
        LEARNER,
        NO_SPACE,
        COMPACTED,
        OTHER
    }

    /**
     * @param member the ID of the member that has raised it; 0 for none
     */
    public record Alarm(Health kind, long member) {}

    /** Who has refused a write. The first group of a pattern is its name, the second a binding. */
    public enum Refuser {
        BROKEN_WEBHOOK("failed calling webhook \"([^\"]*)\""),
        WEBHOOK("admission webhook \"([^\"]*)\" denied "),
        /** Its answer or its configuration doesn't fit the request. */
        ODD_WEBHOOK("admission webhook \"([^\"]*)\""),
        VALIDATING_POLICY(
                "ValidatingAdmissionPolicy '([^']*)'(?: with binding '([^']*)')? denied request"),
        MUTATING_POLICY("policy ['\"]([^'\"]*)['\"](?: with binding '([^']*)')? denied request"),
        QUOTA("(?:exceeded|failed) quota: ([^,:]+)"),
        AUTHORIZATION("User \"([^\"]*)\" cannot \\w+ resource"),
        MISSING_ACCOUNT("error looking up service account ([^:]*)"),
        MISSING_NAMESPACE("namespaces \"(default)\" not found"),
        OTHER("()");

        private final String pattern;

        Refuser(String pattern) {
            this.pattern = pattern;
        }
    }

    /**
     * @param binding that of a policy; null if the message names none
     * @param text the first line of the refuser's own words
     */
    public record Refusal(Refuser by, String name, @Nullable String binding, String text) {
        /** Whether a webhook has failed because its Service doesn't exist. */
        public boolean lacksService() {
            return by == Refuser.BROKEN_WEBHOOK
                    && text.matches(".*: services? \"[^\"]*\" not found");
        }
    }

    private UpstreamTexts() {}

    public static Refusal refusal(String message) {
        String own = message.replaceFirst("^" + WRAPPING, "");
        for (Refuser by : Refuser.values()) {
            Matcher parts = Pattern.compile(by.pattern + ".*").matcher(own);
            if (parts.lookingAt()) {
                String binding = parts.groupCount() > 1 ? parts.group(2) : null;
                return new Refusal(by, parts.group(1), binding, parts.group());
            }
        }
        throw new AssertionError("OTHER matches every text");
    }

    /** Whether a refused write will pass once a controller or an election has finished. */
    public static boolean isTemporary(String message) {
        return message.matches(
                "(?s)"
                        + WRAPPING
                        + "(error looking up service account [^:]*/default:|status unknown for quota|not yet ready"
                        + "|(rpc error: code = \\w+ desc = )?etcdserver: (leader changed|no leader|request timed out)).*");
    }

    /** Whether admission has judged an object and refused it, rather than failed to judge it. */
    public static boolean isDecision(Answer refused) {
        Refusal refusal = refusal(refused.text());
        return switch (refusal.by()) {
            case WEBHOOK -> true;
            case VALIDATING_POLICY, MUTATING_POLICY ->
                    !refused.text()
                            .split(" denied request", 2)[1]
                            .matches(
                                    "(?s): (failed to configure (policy|binding): .*|"
                                            + FAILED_EXPRESSION
                                            + ")");
            case MISSING_ACCOUNT, ODD_WEBHOOK -> false;
            default ->
                    refused.code() == 403
                            && !isTemporary(refused.text())
                            && !refused.text().matches("(?s)" + WRAPPING + FAILED_EXPRESSION)
                            && !refused.json()
                                    .findValuesAsString("reason")
                                    .contains("NamespaceTerminating");
        };
    }

    /** Whether the scheduler's message says that so many nodes have no room for another Pod. */
    public static boolean hasFullNodes(String message, int nodes) {
        return message.matches(
                "(?s)0/\\d+ nodes are available:(.*,)? " + nodes + " Too many pods[,.].*");
    }

    public static EtcdError etcdError(ClientException error) {
        return switch (error.text()) {
            case "etcdserver: permission denied",
                    "etcdserver: user name is empty",
                    "etcdserver: user name not found" ->
                    EtcdError.DENIED;
            case "etcdserver: authentication is not enabled" -> EtcdError.AUTH_OFF;
            case "etcdserver: rpc not supported for learner" -> EtcdError.LEARNER;
            case "etcdserver: mvcc: database space exceeded" -> EtcdError.NO_SPACE;
            case "etcdserver: mvcc: required revision has been compacted" -> EtcdError.COMPACTED;
            default -> EtcdError.OTHER;
        };
    }

    /** Whether etcd's authentication has found no user name in a request. */
    static boolean isAnonymous(ClientException error) {
        return error.text().equals("etcdserver: user name is empty");
    }

    /** The alarms among the errors in a member's status. */
    static List<Alarm> alarms(List<String> errors) {
        List<Alarm> alarms = new ArrayList<>();
        for (String error : errors) {
            Matcher parts =
                    Pattern.compile("(?:memberID:(\\d+) +)?alarm:(NOSPACE|CORRUPT) ?")
                            .matcher(error);
            if (parts.matches()) {
                long member = parts.group(1) == null ? 0 : Long.parseUnsignedLong(parts.group(1));
                alarms.add(new Alarm(Health.valueOf(parts.group(2)), member));
            }
        }
        return alarms;
    }

    /** Reads a member's answer to {@code /health}. */
    static Health health(Answer page) {
        return switch (Trees.text(page.json(), "reason")) {
            case "ALARM NOSPACE" -> Health.NOSPACE;
            case "ALARM CORRUPT" -> Health.CORRUPT;
            case "RAFT NO LEADER" -> Health.NO_LEADER;
            default -> page.ok() ? Health.OK : Health.READS_FAIL;
        };
    }

    /** The value of a metric without labels; 0 if there is none. */
    static long metric(String metrics, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + " ([-+.\\deE]+)$").matcher(metrics);
        return line.find() ? (long) Double.parseDouble(line.group(1)) : 0;
    }
}
