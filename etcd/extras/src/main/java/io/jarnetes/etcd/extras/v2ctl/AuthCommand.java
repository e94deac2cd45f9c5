package io.jarnetes.etcd.extras.v2ctl;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code auth enable} and {@code disable}. */
final class AuthCommand extends GroupCommand {
    static final String PATH = "/v2/auth";

    private static final Map<String, String> SUMMARIES = new LinkedHashMap<>();

    static {
        SUMMARIES.put("enable", "enable auth access controls");
        SUMMARIES.put("disable", "disable auth access controls");
    }

    AuthCommand() {
        super("auth", SUMMARIES);
    }

    @Override
    void run(V2Commands tool, String what, List<String> words) {
        requireNone(words);
        boolean enable = what.equals("enable");
        accepted(tool.api().send(enable ? "PUT" : "DELETE", PATH + "/enable", ""), OK, CREATED);
        tool.out().println("Authentication " + (enable ? "Enabled" : "Disabled"));
    }
}
