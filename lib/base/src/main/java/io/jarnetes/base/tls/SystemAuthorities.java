package io.jarnetes.base.tls;

import io.jarnetes.os.Platform;
import io.jarnetes.text.pem.Pem;
import io.jarnetes.text.pem.TlsException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * The CAs that all our programs trust where no flag or field names one, found as Go finds them. A
 * source that can't be read is skipped, so it can only make us trust less.
 */
final class SystemAuthorities {

    /** The bundles of Linux distributions. Only the first readable one counts. */
    private static final List<String> FILES =
            List.of(
                    "/etc/ssl/certs/ca-certificates.crt",
                    "/etc/pki/tls/certs/ca-bundle.crt",
                    "/etc/ssl/ca-bundle.pem",
                    "/etc/pki/tls/cacert.pem",
                    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
                    "/etc/ssl/cert.pem");

    private static final List<String> FOLDERS = List.of("/etc/ssl/certs", "/etc/pki/tls/certs");

    private SystemAuthorities() {}

    /** Like Go, a process reads them once, when it first needs them. */
    static final class OfThisProcess {
        static final List<X509Certificate> ALL = read(Platform.current(), System.getenv());

        private OfThisProcess() {}
    }

    static List<X509Certificate> read(Platform platform, Map<String, String> environment) {
        String file = environment.getOrDefault("SSL_CERT_FILE", "");
        String folders = environment.getOrDefault("SSL_CERT_DIR", "");
        String store = platform.authorityStore().orElse(null);
        if (store != null && file.isEmpty() && folders.isEmpty()) {
            // Windows fetches most public CAs only when its own verifier needs them, and macOS
            // keeps them in another keychain. The JDK's list stands in for those.
            return Stream.concat(ofJdk().stream(), inStore(store).stream()).distinct().toList();
        }
        // Linux's paths count only there: on Windows, any user could create them.
        boolean defaults = store == null;
        return inFiles(
                file.isEmpty() && defaults ? FILES : List.of(file),
                folders.isEmpty() && defaults
                        ? FOLDERS
                        : List.of(folders.split(File.pathSeparator)));
    }

    private static List<X509Certificate> inFiles(List<String> bundles, List<String> folders) {
        Stream<File> bundle = named(bundles).filter(File::canRead).limit(1);
        Stream<File> others =
                named(folders)
                        .flatMap(folder -> Stream.ofNullable(folder.listFiles(File::isFile)))
                        .flatMap(Stream::of);
        // Debian's folder has the bundle again, and two links to each certificate.
        return Stream.concat(bundle, others)
                .map(SystemAuthorities::real)
                .distinct()
                .flatMap(file -> inFile(file).stream())
                .distinct()
                .toList();
    }

    /** To Java, an empty name means the current folder. */
    private static Stream<File> named(List<String> names) {
        return names.stream().filter(name -> !name.isEmpty()).map(File::new);
    }

    private static Path real(File file) {
        try {
            return file.toPath().toRealPath();
        } catch (IOException e) {
            // A pipe such as /dev/fd/63 has no real path, but can be read.
            return file.toPath();
        }
    }

    private static List<X509Certificate> inFile(Path file) {
        try {
            return Pem.usableCertificates(Pem.read(file));
        } catch (TlsException e) {
            return List.of();
        }
    }

    /** Leaves out the certificates of private keys, which say nothing about trust. */
    private static List<X509Certificate> inStore(String type) {
        try {
            KeyStore store = KeyStore.getInstance(type);
            store.load(null, null);
            List<X509Certificate> trusted = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.isCertificateEntry(alias)) {
                    trusted.add((X509Certificate) store.getCertificate(alias));
                }
            }
            return trusted;
        } catch (GeneralSecurityException | IOException e) {
            return List.of();
        }
    }

    private static List<X509Certificate> ofJdk() {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException e) {
            return List.of();
        }
    }
}
