package io.jarnetes.etcd.ctl.transcript;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Replaces values that differ between runs: ids, times, sizes and addresses.
 *
 * @param names the replacements for addresses and folders
 */
public record Plain(Map<String, String> names) {

    /** The length of a header and the two ids in it. */
    private static final Pattern PROTOBUF_HEADER =
            Pattern.compile(
                    "[\\x12-\\x1c]?\\x08[\\x80-\\xff]{6,9}[\\x00-\\x7f]"
                            + "\\x10[\\x80-\\xff]{6,9}[\\x00-\\x7f]");

    String of(String text) {
        String plain = text;
        for (Map.Entry<String, String> name : names.entrySet()) {
            plain = plain.replace(name.getKey(), name.getValue());
        }
        List<String> lines = new ArrayList<>();
        for (String line : PROTOBUF_HEADER.matcher(plain).replaceAll("HEADER").lines().toList()) {
            // Without a terminal, stty prints errors of its own.
            if (!line.contains("ETCDCTL_API") && !line.startsWith("stty: ")) {
                lines.add(line(line));
            }
        }
        sortMembers(lines);
        return String.join("\n", lines);
    }

    /**
     * Sorts the lines of members, because their order depends on their ids, and these on the ports.
     */
    private static void sortMembers(List<String> lines) {
        int from = 0;
        while (from < lines.size()) {
            int to = from;
            while (to < lines.size() && lines.get(to).startsWith("ID, ")) {
                to++;
            }
            lines.subList(from, to).sort(null);
            from = to + 1;
        }
    }

    private static String line(String text) {
        String line =
                text.replaceAll("\"ts\":\"[^\"]*\"", "\"ts\":\"TIME\"")
                        .replaceAll("etcd-endpoints://0x[0-9a-f]+/", "etcd-endpoints://0x0/")
                        .replaceAll("\"caller\":\"[^\"]*\"", "\"caller\":\"...\"")
                        .replaceAll(",\"stacktrace\":\".*\"", "")
                        .replaceAll("LocalAddr: '[^']*'", "LocalAddr: '...'")
                        .replaceAll("(\\d+[hm])*\\d+(\\.\\d+)?(ms|Âµs|µs|ns)\\b", "TIME")
                        .replaceAll("took([ =:\"]+)(TIME|\\d+(\\.\\d+)?s)", "took$1TIME")
                        .replaceAll("\\b[0-9a-f]{12,16}\\b", "ID")
                        .replaceAll("\\b\\d{12,20}\\b", "ID")
                        .replaceAll("\\d+(\\.\\d+)? [kMG]B\\b", "SIZE")
                        .replaceAll("\\b\\d+%", "PERCENT")
                        .replaceAll("(Member|cluster) +ID", "$1 ID")
                        .replaceAll("message larger than max \\(\\d+", "message larger than max (N")
                        .replaceAll("(\"dbSize(InUse)?\":)\\d+", "$1SIZE")
                        .replaceAll("(\"DBSize(InUse)?\" : )\\d+", "$1SIZE")
                        .replaceAll("\\b3\\.[4-7]\\.\\d+\\b", "VERSION")
                        .replaceAll("remaining\\(\\d+s\\)", "remaining(...)")
                        .replaceAll("(?i)(\"ttl\" ?: ?)(59\\d|600)\\b", "$1REMAINING");
        if (line.startsWith("ETCD_INITIAL_CLUSTER=")) {
            String[] members = line.substring(22, line.length() - 1).split(",", -1);
            Arrays.sort(members);
            return "ETCD_INITIAL_CLUSTER=" + String.join(",", members);
        }
        // Debian's 3.5 draws other lines, and the widths of columns differ.
        return line.matches("[+|].*[+|]|Ã¢.*|â.*")
                ? line.replaceAll(
                                "â\u0094[\u008c\u0090\u0094\u0098\u009c\u00a4\u00ac\u00b4\u00bc]",
                                "+")
                        .replace("â\u0094\u0080", "-")
                        .replace("â\u0094\u0082", "|")
                        .replaceAll("-+", "-")
                        .replaceAll(" +", " ")
                : line;
    }
}
