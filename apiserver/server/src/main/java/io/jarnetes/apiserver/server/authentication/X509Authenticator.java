package io.jarnetes.apiserver.server.authentication;

import io.jarnetes.base.BargingLock;
import io.jarnetes.base.tls.CertificateUser;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Client certificates ({@code --client-ca-file}): CN is the user's name, each O a group. */
public final class X509Authenticator implements Authenticator {

    private static final int KNOWN = 1_024;

    private final ClientCertificates authorities;
    private final BargingLock lock = new BargingLock();

    /**
     * The users of the most recently seen certificates: a client sends many requests with the same
     * one.
     */
    private final Map<X509Certificate, UserInfo> users =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<X509Certificate, UserInfo> eldest) {
                    return size() > KNOWN;
                }
            };

    public X509Authenticator(ClientCertificates authorities) {
        this.authorities = authorities;
    }

    @Override
    public Optional<Authentication> authenticate(AuthenticationRequest request)
            throws AuthenticationException {
        List<X509Certificate> chain = request.clientCertificates();
        if (chain.isEmpty()) {
            return Optional.empty();
        }
        X509Certificate leaf = chain.getFirst();
        try {
            authorities.verify(chain);
        } catch (CertificateException e) {
            throw new AuthenticationException(
                    "verifying certificate SN="
                            + leaf.getSerialNumber()
                            + " failed: "
                            + e.getMessage(),
                    e);
        }
        UserInfo known = lock.<@Nullable UserInfo>get(() -> users.get(leaf));
        UserInfo user = known == null ? user(leaf) : known;
        if (known == null) {
            lock.run(() -> users.put(leaf, user));
        }
        return user.name().isEmpty() ? Optional.empty() : Optional.of(new Authentication(user));
    }

    private static UserInfo user(X509Certificate leaf) throws AuthenticationException {
        try {
            CertificateUser user = CertificateUser.of(leaf);
            return new UserInfo(user.name(), user.uid(), user.groups(), user.extra());
        } catch (CertificateException e) {
            throw new AuthenticationException(String.valueOf(e.getMessage()), e);
        }
    }
}
