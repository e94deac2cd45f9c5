package io.jarnetes.apiserver.server.authorization;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.text.GoQuote;
import java.util.List;

/** The error for requests that aren't allowed, exactly as upstream words it. */
public final class Forbidden {

    private Forbidden() {}

    /**
     * {@code pods is forbidden: User "x" cannot list resource "pods" in API group "" in the
     * namespace "y"}.
     *
     * @param reason given by an authorizer; may be empty
     */
    public static ApiException exception(Attributes attributes, String reason) {
        String why = escape(sentence(attributes));
        if (!reason.isEmpty()) {
            why += ": " + reason;
        }
        GroupResource resource = new GroupResource(attributes.apiGroup(), attributes.resource());
        String name = attributes.name();
        String what;
        if (attributes.apiGroup().isEmpty() && attributes.resource().isEmpty()) {
            what = "forbidden";
        } else if (name.isEmpty()) {
            what = resource + " is forbidden";
        } else {
            what = resource + " " + GoQuote.of(name) + " is forbidden";
        }
        StatusDetails details =
                new StatusDetails(
                        name, attributes.apiGroup(), attributes.resource(), "", List.of(), 0);
        return new ApiException(new ApiStatus(403, "Forbidden", what + ": " + why, details));
    }

    private static String sentence(Attributes attributes) {
        String who =
                "User " + GoQuote.of(attributes.user().name()) + " cannot " + attributes.verb();
        if (!attributes.resourceRequest()) {
            return who + " path " + GoQuote.of(attributes.path());
        }
        String what =
                " resource "
                        + GoQuote.of(attributes.combinedResource())
                        + " in API group "
                        + GoQuote.of(attributes.apiGroup());
        String where =
                attributes.namespace().isEmpty()
                        ? " at the cluster scope"
                        : " in the namespace " + GoQuote.of(attributes.namespace());
        return who + what + where;
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
