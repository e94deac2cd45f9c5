package io.jarnetes.etcd.extras.v2ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.access.client.ClientConfig;
import io.jarnetes.etcd.access.client.MemberHttp;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.net.client.WholeResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Calls the first member that answers, with the user's credentials if there are any.
 *
 * @param detailed whether the error lists each member's failure if none answered
 */
record ApiClient(ClientConfig config, Deadline deadline, boolean detailed) {
    /** The exit status if a member refuses a request. */
    static final int SERVER_ERROR = 4;

    private static final int FAULT = 500;
    private static final int SILENT = 503;
    private static final String MISCONFIGURED =
            "client: etcd cluster is unavailable or misconfigured; ";

    WholeResponse get(String path) {
        return send("GET", path, "");
    }

    /**
     * @param json the body to send; empty for none
     */
    WholeResponse send(String method, String path, String json) {
        return send(method, path, "application/json", json);
    }

    /**
     * @param type the content type of the body
     * @throws ExitException if no member answered
     */
    WholeResponse send(String method, String path, String type, String body) {
        List<String> problems = new ArrayList<>();
        boolean answered = false;
        for (String endpoint : config.endpoints()) {
            try {
                WholeResponse response = at(endpoint, method, path, type, body);
                if (response.status() < FAULT) {
                    return response;
                }
                answered = true;
                problems.add(
                        "client: etcd member "
                                + endpoint
                                + (response.status() == FAULT || response.status() == SILENT
                                        ? " has no leader"
                                        : " returns server error [" + response.status() + "]"));
            } catch (IOException e) {
                problems.add(reason(e));
            }
        }
        StringBuilder each = new StringBuilder();
        for (int i = 0; i < problems.size(); i++) {
            each.append(i == 0 ? "" : "\n").append("error #").append(i).append(": ");
            each.append(problems.get(i));
        }
        String joined = each.toString();
        String message = MISCONFIGURED + joined.replace('\n', ';') + "\n";
        boolean brief = answered && !detailed;
        throw new ExitException(
                brief
                        ? ExitException.ERROR
                        : answered ? SERVER_ERROR : ExitException.BAD_CONNECTION,
                brief ? message : message + "\n" + joined + "\n");
    }

    /** Calls one member, which needn't be one of the configured endpoints. */
    WholeResponse at(String endpoint, String path) throws IOException {
        return at(endpoint, "GET", path, "", "");
    }

    private WholeResponse at(String endpoint, String method, String path, String type, String body)
            throws IOException {
        Map<String, String> headers = new LinkedHashMap<>();
        if (!body.isEmpty()) {
            headers.put("Content-Type", type);
        }
        ClientConfig.Login login = config.login();
        if (login != null) {
            byte[] words = (login.user() + ":" + login.password()).getBytes(ISO_8859_1);
            headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(words));
        }
        return new MemberHttp(config.withEndpoints(List.of(endpoint)), deadline)
                .send(method, path, headers, body);
    }

    /** Go's text for a failure. */
    static String reason(Exception e) {
        return ("" + e.getMessage())
                .replaceFirst("^transport: Error while dialing: ", "")
                .replaceFirst("^Error while dialing: ", "");
    }
}
