package io.jarnetes.etcd.extras.v2http;

import io.jarnetes.text.JsonQuote;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A user.
 *
 * @param password in clear in requests, as bcrypt's hash in the store, empty in responses
 */
record V2User(String name, String password, @Nullable List<String> roles) {

    static V2User of(JsonNode tree) {
        return new V2User(
                tree.path("user").asString(""),
                tree.path("password").asString(""),
                V2Role.strings(tree.path("roles")));
    }

    V2User withPassword(String other) {
        return new V2User(name, other, roles);
    }

    /** The user named root always has the role root. */
    V2User withRootRole() {
        List<String> all = new ArrayList<>(V2Role.orNone(roles));
        if (!name.equals(V2Role.ROOT) || all.contains(V2Role.ROOT)) {
            return this;
        }
        all.add(V2Role.ROOT);
        return new V2User(name, password, all);
    }

    String json() {
        StringBuilder out = new StringBuilder();
        JsonQuote.append(out.append("{\"user\":"), name);
        if (!password.isEmpty()) {
            JsonQuote.append(out.append(",\"password\":"), password);
        }
        V2Role.list(out.append(",\"roles\":"), roles);
        return out.append('}').toString();
    }
}
