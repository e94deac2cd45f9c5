package io.jarnetes.base.tls;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The cipher suites that flags of upstream's programs can name: those of Go. */
public final class GoCipherSuites {

    /** Always enabled: Go doesn't let users choose the suites of TLS 1.3. */
    private static final List<String> OF_1_3 =
            List.of(
                    "TLS_AES_128_GCM_SHA256",
                    "TLS_AES_256_GCM_SHA384",
                    "TLS_CHACHA20_POLY1305_SHA256");

    private static final Set<String> BELOW_1_3 =
            Set.of(
                    "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA",
                    "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256",
                    "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
                    "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA",
                    "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
                    "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305",
                    "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
                    "TLS_ECDHE_ECDSA_WITH_RC4_128_SHA",
                    "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
                    "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA",
                    "TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256",
                    "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                    "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA",
                    "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
                    "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305",
                    "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
                    "TLS_ECDHE_RSA_WITH_RC4_128_SHA",
                    "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
                    "TLS_RSA_WITH_AES_128_CBC_SHA",
                    "TLS_RSA_WITH_AES_128_CBC_SHA256",
                    "TLS_RSA_WITH_AES_128_GCM_SHA256",
                    "TLS_RSA_WITH_AES_256_CBC_SHA",
                    "TLS_RSA_WITH_AES_256_GCM_SHA384",
                    "TLS_RSA_WITH_RC4_128_SHA");

    private GoCipherSuites() {}

    /** Whether Go has one of this name. */
    public static boolean exists(String name) {
        return BELOW_1_3.contains(name) || OF_1_3.contains(name);
    }

    /**
     * The suites to serve when the user has chosen these. Go shortens the names of two of them; the
     * result has the standard's names.
     *
     * @param newest whether TLS 1.3 is served
     */
    public static List<String> served(Collection<String> chosen, boolean newest) {
        List<String> suites = new ArrayList<>(newest ? OF_1_3 : List.of());
        for (String name : chosen) {
            String full = name.endsWith("_POLY1305") ? name + "_SHA256" : name;
            if (!suites.contains(full)) {
                suites.add(full);
            }
        }
        return suites;
    }
}
