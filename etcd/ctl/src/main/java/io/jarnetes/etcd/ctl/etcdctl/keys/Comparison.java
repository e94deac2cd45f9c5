package io.jarnetes.etcd.ctl.etcdctl.keys;

import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Numbers;
import io.jarnetes.etcd.proto.etcdserverpb.Compare;
import io.jarnetes.etcd.proto.etcdserverpb.Compare.CompareResult;
import io.jarnetes.etcd.proto.etcdserverpb.Compare.CompareTarget;
import io.jarnetes.text.GoQuote;

/** A condition of a transaction: {@code mod("key") > "3"}. */
final class Comparison {
    private final String line;
    private final String target;
    private String key = "";
    private String operator = "";
    private String value = "";

    private Comparison(String line, String target) {
        this.line = line;
        this.target = target;
    }

    /**
     * @throws ExitException if the line isn't a valid condition
     */
    static Compare parse(String line) {
        int open = line.indexOf('(');
        if (open < 0) {
            throw wrong("malformed comparison: " + line);
        }
        Comparison comparison = new Comparison(line, line.substring(0, open));
        comparison.split(line.substring(open + 1));
        return comparison.compare();
    }

    private void split(String text) {
        String rest = text.stripLeading();
        int end = literal(rest);
        if (end > 0) {
            key = unquoted(rest.substring(0, end));
            rest = rest.substring(end);
            if (rest.startsWith(")")) {
                rest = rest.substring(1).stripLeading();
                int space = rest.indexOf(' ');
                operator = space < 0 ? rest : rest.substring(0, space);
                rest = space < 0 ? "" : rest.substring(space).stripLeading();
                end = literal(rest);
                if (end > 0) {
                    value = unquoted(rest.substring(0, end));
                    return;
                }
            }
        }
        throw wrong(
                "malformed comparison: %s; got %s(%s) %s %s"
                        .formatted(
                                line,
                                target,
                                GoQuote.ofBytes(key),
                                operator,
                                GoQuote.ofBytes(value)));
    }

    private static int literal(String text) {
        boolean quoted = text.startsWith("\"") || text.startsWith("`");
        return quoted ? GoQuote.end(text, 0) : -1;
    }

    private String unquoted(String literal) {
        String bytes = GoQuote.unquote(literal);
        if (bytes == null) {
            throw wrong("malformed comparison: " + line + " (invalid syntax)");
        }
        return bytes;
    }

    private Compare compare() {
        Compare.Builder compare = Compare.newBuilder().setKey(Bytes.raw(key));
        try {
            switch (target) {
                case "ver", "version" ->
                        compare.setTarget(CompareTarget.VERSION)
                                .setVersion(Numbers.signed(value, 10));
                case "c", "create" ->
                        compare.setTarget(CompareTarget.CREATE)
                                .setCreateRevision(Numbers.signed(value, 10));
                case "m", "mod" ->
                        compare.setTarget(CompareTarget.MOD)
                                .setModRevision(Numbers.signed(value, 10));
                case "val", "value" ->
                        compare.setTarget(CompareTarget.VALUE).setValue(Bytes.raw(value));
                case "lease" ->
                        compare.setTarget(CompareTarget.LEASE).setLease(Numbers.signed(value, 16));
                default ->
                        throw wrong(
                                "malformed comparison: "
                                        + line
                                        + " (unknown target "
                                        + target
                                        + ")");
            }
        } catch (NumberFormatException e) {
            throw wrong("invalid txn compare request: " + line);
        }
        return compare.setResult(result()).build();
    }

    private CompareResult result() {
        return switch (operator) {
            case "=" -> CompareResult.EQUAL;
            case "!=" -> CompareResult.NOT_EQUAL;
            case ">" -> CompareResult.GREATER;
            case "<" -> CompareResult.LESS;
            default ->
                    throw wrong(
                            "malformed comparison: "
                                    + line
                                    + " (unknown operator "
                                    + operator
                                    + "; there are =, !=, > and <)");
        };
    }

    private static ExitException wrong(String message) {
        return new ExitException(ExitException.INVALID_INPUT, message);
    }
}
