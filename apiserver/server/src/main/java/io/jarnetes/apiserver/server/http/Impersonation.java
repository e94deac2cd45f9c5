package io.jarnetes.apiserver.server.http;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.authorization.Authorizer;
import io.jarnetes.apiserver.server.authorization.ImpersonationCheck;
import io.jarnetes.apiserver.server.authorization.ImpersonationMode;
import io.jarnetes.net.UserHeaders;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.Utf8;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Impersonation by {@code Impersonate-*} headers. It tries the constrained modes of KEP-5284
 * ({@code impersonate-on:user-info:list} for the requested resource, and {@code
 * impersonate:user-info} for the user), then the legacy mode ({@code impersonate}). The mode that
 * last allowed the requestor to impersonate comes first. If no mode allows it, the client gets the
 * first refusal.
 */
final class Impersonation {

    private static final String USER = "Impersonate-User";
    private static final String UID = "Impersonate-Uid";
    private static final String GROUP = "Impersonate-Group";
    private static final String EXTRA_PREFIX = "impersonate-extra-";

    private static final int KEPT_REQUESTORS = 1024;

    private final Authorizer authorizer;
    private final Map<UserInfo, ImpersonationMode> passed =
            Collections.synchronizedMap(
                    new LinkedHashMap<>(16, 0.75f, true) {
                        private static final long serialVersionUID = 1;

                        @Override
                        protected boolean removeEldestEntry(
                                Map.Entry<UserInfo, ImpersonationMode> eldest) {
                            return size() > KEPT_REQUESTORS;
                        }
                    });

    Impersonation(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    /**
     * The user for whom the request is served.
     *
     * @param attributes the request of the real user
     * @throws ApiException when the headers are invalid or the real user may not impersonate
     */
    UserInfo apply(HttpHeaders headers, Attributes attributes) {
        UserInfo wanted = wanted(headers);
        if (wanted == null) {
            return attributes.user();
        }
        ApiException first = null;
        for (ImpersonationMode mode : modes(wanted, attributes.user())) {
            try {
                UserInfo user = new ImpersonationCheck(authorizer, mode, attributes).become(wanted);
                passed.put(attributes.user(), mode);
                return user;
            } catch (ApiException refused) {
                first = first == null ? refused : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** The verb that last allowed a user to impersonate another; empty for the legacy mode. */
    String constraint(UserInfo requestor) {
        ImpersonationMode mode = passed.get(requestor);
        return mode == null || mode == ImpersonationMode.LEGACY ? "" : mode.verb();
    }

    private List<ImpersonationMode> modes(UserInfo wanted, UserInfo requestor) {
        return Stream.concat(
                        Stream.ofNullable(passed.get(requestor)),
                        Stream.of(ImpersonationMode.values()))
                .distinct()
                .filter(mode -> mode.fits(wanted, requestor))
                .toList();
    }

    private static @Nullable UserInfo wanted(HttpHeaders headers) {
        String name = text(headers.get(USER));
        String uid = text(headers.get(UID));
        List<String> groups = headers.getAll(GROUP).stream().map(Utf8::text).toList();
        Map<String, List<String>> extra =
                UserHeaders.extra(List.of(EXTRA_PREFIX), headers.names(), headers::getAll);
        if (!name.isEmpty()) {
            return new UserInfo(name, uid, groups, extra);
        }
        if (uid.isEmpty() && groups.isEmpty() && extra.isEmpty()) {
            return null;
        }
        throw ApiException.badRequest(
                "requested &user.DefaultInfo{Name:\"\", UID:"
                        + GoQuote.of(uid)
                        + ", Groups:"
                        + goStrings(groups)
                        + ", Extra:"
                        + goMap(extra)
                        + "} without impersonating a user name");
    }

    private static String goStrings(List<String> texts) {
        if (texts.isEmpty()) {
            return "[]string(nil)";
        }
        return "[]string{"
                + String.join(", ", texts.stream().map(text -> GoQuote.of(text)).toList())
                + "}";
    }

    private static String goMap(Map<String, List<String>> map) {
        if (map.isEmpty()) {
            return "map[string][]string(nil)";
        }
        List<String> pairs = new ArrayList<>();
        map.forEach((key, values) -> pairs.add(GoQuote.of(key) + ":" + goStrings(values)));
        return "map[string][]string{" + String.join(", ", pairs) + "}";
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : Utf8.text(value);
    }
}
