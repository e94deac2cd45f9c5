package io.jarnetes.pki;

import java.nio.file.Path;
import java.security.KeyPair;
import java.util.Map;
import java.util.Optional;

/** Reads and updates the kubeconfigs of a PKI directory. */
public record Kubeconfigs(PkiDirectory pki) {

    Kubeconfig.Content content(Profile profile, String server) {
        Path file = pki.certificate(profile.name());
        KeyPair keys = PemFiles.keys(pki.key(profile.name()), PemFiles.certificate(file));
        return new Kubeconfig.Content(
                server,
                PemFiles.chain(pki.certificate("ca")),
                profile.commonName(),
                Map.of(
                        Kubeconfig.CERTIFICATE,
                        PemFiles.chain(file),
                        Kubeconfig.KEY,
                        PemFiles.portablePem(keys)));
    }

    /** The cluster's CA in PEM; empty if it can't be read. */
    String authorityText() {
        return PkiException.attempt(() -> PemFiles.text(pki.certificate("ca"))).orElse("");
    }

    /** The server of our cluster in a kubeconfig; empty if the file or the entry is unusable. */
    public Optional<String> server(String name) {
        return PkiException.attempt(
                        () -> new Kubeconfig(pki.kubeconfig(name)).server(authorityText()))
                .filter(server -> !server.isEmpty());
    }

    /**
     * Changes only the server of our cluster in a user's kubeconfig.
     *
     * @return the previous server; if there was none, nothing changes
     */
    public Optional<String> pointAt(Profile user, String server) {
        Optional<String> old =
                PkiDirectory.hasKubeconfig(user) ? server(user.name()) : Optional.empty();
        if (old.isPresent()) {
            Kubeconfig.addNamespace(pki.kubeconfig(user.name()), user.commonName());
            if (!old.get().equals(server)) {
                new Kubeconfig(pki.kubeconfig(user.name())).setServer(authorityText(), server);
            }
        }
        return old;
    }

    /** Whether a kubeconfig exists, and has nothing but what we have written. */
    public boolean isUnedited(String name) {
        return PkiException.attempt(() -> !new Kubeconfig(pki.kubeconfig(name)).isEdited())
                .orElse(false);
    }

    /** Puts the administrator's current credentials into the kubeconfig for other machines. */
    void refreshRemote() {
        server(PkiDirectory.REMOTE)
                .ifPresent(server ->
                        pki.writeKubeconfig(
                                Profiles.admin(), server, pki.kubeconfig(PkiDirectory.REMOTE)));
    }
}
