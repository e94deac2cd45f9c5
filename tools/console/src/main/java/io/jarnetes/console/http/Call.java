package io.jarnetes.console.http;

import io.jarnetes.console.http.ConsoleException.Code;
import io.jarnetes.net.server.WebRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The parameters and body of a request. Bad ones are refused with a {@link ConsoleException}. */
public final class Call {
    private final String path;
    private final Map<String, List<String>> query;
    private final byte[] body;

    Call(WebRequest request) {
        try {
            QueryStringDecoder target = new QueryStringDecoder(request.target());
            path = target.path();
            query = target.parameters();
        } catch (IllegalArgumentException e) {
            // Netty's message repeats the address, which may contain the token.
            throw bad("the address has a % that two hexadecimal digits don't follow");
        }
        body = request.body();
    }

    String path() {
        return path;
    }

    /** A parameter of the query; empty if it is missing. */
    public String text(String name) {
        return query.getOrDefault(name, List.of("")).getFirst();
    }

    public String required(String name) {
        if (text(name).isEmpty()) {
            throw bad("the parameter " + name + " is missing");
        }
        return text(name);
    }

    /** A whole number from {@code least} to {@code most}, or {@code otherwise} if it is missing. */
    public long number(String name, long otherwise, long least, long most) {
        String text = text(name);
        if (text.isEmpty()) {
            return otherwise;
        }
        if (!text.matches("-?[0-9]{1,18}")
                || Long.parseLong(text) < least
                || Long.parseLong(text) > most) {
            throw bad(
                    most == Long.MAX_VALUE
                            ? name + " must be a whole number, " + least + " or more"
                            : name + " must be a whole number from " + least + " to " + most);
        }
        return Long.parseLong(text);
    }

    public boolean flag(String name) {
        return switch (text(name)) {
            case "true" -> true;
            case "false", "" -> false;
            default -> throw bad(name + " must be true or false");
        };
    }

    /** The body's JSON object; an empty one if there is no body. */
    public JsonNode body() {
        if (body.length == 0) {
            return JsonNodeFactory.instance.objectNode();
        }
        try {
            if (JsonMapper.shared().readTree(body) instanceof ObjectNode object) {
                return object;
            }
        } catch (JacksonException e) {
            // Jackson's message repeats the body, which may contain the token.
        }
        throw bad("the body must be a JSON object");
    }

    private static ConsoleException bad(String message) {
        return new ConsoleException(Code.BAD_REQUEST, message);
    }
}
