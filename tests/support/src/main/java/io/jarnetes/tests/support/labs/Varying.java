package io.jarnetes.tests.support.labs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Replaces the parts of a lesson's output that differ between runs. */
public final class Varying {

    /** The order matters: later rules see the result of earlier ones. */
    private static final Map<String, String> RULES =
            ordered(
                    // Random suffixes of names, some of which look like durations.
                    "(-[0-9a-f]{8,10})-[a-z0-9]{5}\\b", "$1-xxxxx",
                    // Times and durations.
                    "\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z", "TIME",
                    "\\b(\\d+(\\.\\d+)?(ms|µs|[hms]))+\\b", "TIME",
                    "^ready in [0-9.]+ s", "ready in TIME",
                    // The month and day in the log lines of Kubernetes' programs.
                    "\\b([IWEF])\\d{4}( \\d\\d:)", "$1DATE$2",
                    // The leader in `jarnetes status`.
                    "^(etcd-\\d +ok +)(yes|no)", "$1ANY",
                    // The sources of salvaged values, which depend on when etcd reused its pages.
                    "(Values by source:).*", "$1 SOURCES",
                    "^(database|free pages|unreachable pages|WAL)( +- +/)", "SOURCE$2",
                    // The version in the name of a package.
                    "jarnetes-\\d[^/ ]*/", "jarnetes-VERSION/",
                    // IDs of members, clusters, leases and objects; hashes.
                    "\\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\b", "ID",
                    "\\b[0-9a-f]{8,16}\\b", "ID",
                    // Events are recorded in the background, so an export counts any number of
                    // them.
                    "events \\(\\d+\\), ", "",
                    // Addresses, revisions and sizes.
                    "127\\.0\\.0\\.1:\\d+", "127.0.0.1:PORT",
                    "\\b\\d+(\\.\\d+)? ([kM]i?)?B\\b", "SIZE",
                    "\\b\\d+%", "SHARE",
                    "\\b\\d{2,}\\b", "N",
                    // The Raft term, which counts the elections.
                    "((?:true|false) \\| *)\\d$", "$1N",
                    // The width of columns, which depends on their content.
                    "-{2,}", "-",
                    " {2,}", " ");

    /** A step of a backup command reports its progress only if it takes long. */
    private static final Pattern PROGRESS =
            Pattern.compile("[A-Z][a-z]+ing\\b.*(: \\d+%| \\.\\.\\.)");

    private Varying() {}

    private static Map<String, String> ordered(String... pairs) {
        Map<String, String> rules = new java.util.LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            rules.put(pairs[i], pairs[i + 1]);
        }
        return rules;
    }

    /** The output of one command. */
    public static List<String> plain(List<String> output) {
        List<String> lines = new ArrayList<>();
        int members = 0;
        for (String text : output) {
            String line = text.stripTrailing();
            if (PROGRESS.matcher(line).matches()) {
                continue;
            }
            for (Map.Entry<String, String> rule : RULES.entrySet()) {
                line = line.replaceAll(rule.getKey(), rule.getValue());
            }
            lines.add(line);
            // Sort the lines of members: they answer in any order, and any of them may lead.
            members = line.contains(":PORT") ? members + 1 : 0;
            lines.subList(lines.size() - members, lines.size()).sort(null);
        }
        return lines;
    }
}
