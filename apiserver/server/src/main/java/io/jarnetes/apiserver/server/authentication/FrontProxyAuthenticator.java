package io.jarnetes.apiserver.server.authentication;

import io.jarnetes.base.tls.Subjects;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.UserHeaders;
import io.jarnetes.text.Utf8;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Requests that come through a front proxy, which has authenticated the sender and names it in
 * headers ({@code --requestheader-*}). The proxy shows a client certificate from an authority of
 * its own.
 */
public final class FrontProxyAuthenticator implements Authenticator {

    private final ClientCertificates authorities;
    private final Settings settings;

    /**
     * Names of headers, and of proxies.
     *
     * @param allowedNames common names of proxies; empty for any
     */
    public record Settings(
            List<String> allowedNames,
            List<String> usernameHeaders,
            List<String> uidHeaders,
            List<String> groupHeaders,
            List<String> extraHeaderPrefixes) {
        /** Whether a header with this name says something about the user. */
        public boolean namesUser(String header) {
            return Stream.of(usernameHeaders, uidHeaders, groupHeaders)
                            .flatMap(List::stream)
                            .anyMatch(header::equalsIgnoreCase)
                    || extraHeaderPrefixes.stream()
                            .anyMatch(prefix -> HeaderRules.hasPrefix(header, prefix));
        }
    }

    public FrontProxyAuthenticator(ClientCertificates authorities, Settings settings) {
        this.authorities = authorities;
        this.settings = settings;
    }

    @Override
    public Optional<Authentication> authenticate(AuthenticationRequest request)
            throws AuthenticationException {
        List<X509Certificate> chain = request.clientCertificates();
        String name = first(request, settings.usernameHeaders);
        if (chain.isEmpty() || name.isEmpty()) {
            return Optional.empty();
        }
        verify(chain);
        List<String> groups =
                settings.groupHeaders.stream()
                        .flatMap(header -> request.headers().apply(header).stream())
                        .filter(group -> !group.isEmpty())
                        .map(Utf8::text)
                        .toList();
        Map<String, List<String>> extra =
                UserHeaders.extra(
                        settings.extraHeaderPrefixes, request.headerNames(), request.headers());
        return Optional.of(
                new Authentication(
                        new UserInfo(name, first(request, settings.uidHeaders), groups, extra)));
    }

    /**
     * Keeps a client with an unknown certificate from passing as anonymous. This step comes after
     * all other authenticators, so that their clients don't pay for a failing verification.
     */
    public Optional<Authentication> refuseStrangers(AuthenticationRequest request)
            throws AuthenticationException {
        if (!request.clientCertificates().isEmpty()) {
            verify(request.clientCertificates());
        }
        return Optional.empty();
    }

    private void verify(List<X509Certificate> chain) throws AuthenticationException {
        try {
            authorities.verify(chain);
        } catch (CertificateException e) {
            throw new AuthenticationException("front proxy: " + e.getMessage(), e);
        }
        String proxy = Subjects.commonName(chain.getFirst());
        if (!settings.allowedNames.isEmpty() && !settings.allowedNames.contains(proxy)) {
            throw new AuthenticationException(
                    "x509: subject with cn=" + proxy + " is not in the allowed list");
        }
    }

    private static String first(AuthenticationRequest request, List<String> headers) {
        for (String header : headers) {
            String value = request.header(header);
            if (!value.isEmpty()) {
                return Utf8.text(value);
            }
        }
        return "";
    }
}
