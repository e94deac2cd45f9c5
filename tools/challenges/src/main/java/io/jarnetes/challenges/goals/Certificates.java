package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.pki.PkiCheck;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import io.jarnetes.text.pem.Pem;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

/**
 * The check {@code certificate}. It judges the file that a manifest names, wherever that is. A
 * server reads valid files again when they change, so these are also the ones that it serves.
 */
final class Certificates {

    /** The flags by which the components with this prefix get a certificate and its key. */
    private record Use(String profile, String components, String certificate, String key) {}

    private static final List<Use> USES =
            List.of(
                    new Use(
                            "kube-api-server",
                            Inspection.API_SERVER,
                            "tls-cert-file",
                            "tls-private-key-file"),
                    new Use(
                            "apiserver-etcd-client",
                            Inspection.API_SERVER,
                            "etcd-certfile",
                            "etcd-keyfile"),
                    new Use("etcd/server", "etcd-", "cert-file", "key-file"),
                    new Use("etcd/peer", "etcd-", "peer-cert-file", "peer-key-file"));

    /**
     * The address that Pods get in their environment, and the name that many clients use instead.
     */
    private static final List<String> NAMES_FOR_PODS =
            List.of("kubernetes.default.svc", CommandLines.SERVICE_ADDRESS);

    private Certificates() {}

    static Rule parse(Entry entry) {
        List<String> nodes =
                Stream.of(nameOf(entry.text())).filter(name -> name.matches("node-\\d+")).toList();
        String name =
                nameOf(
                        entry.oneOf(
                                Profiles.all(nodes, List.of()).stream()
                                        .map(each -> "pki/" + each.name() + ".crt")
                                        .toList()));
        return cluster -> {
            Profile profile = profile(cluster, name);
            List<X509Certificate> original =
                    authorities(cluster, profile).stream()
                            .filter(each -> cluster.baseline.isOriginal(profile.authority(), each))
                            .toList();
            Shortfall.OTHER_CA.failUnless(!original.isEmpty());
            USES.stream()
                    .filter(use -> use.profile().equals(name))
                    .findFirst()
                    .ifPresentOrElse(
                            use -> ofServers(cluster, use, original),
                            () -> ofClient(cluster, profile, original));
        };
    }

    private static String nameOf(String file) {
        return file.replaceAll("^pki/|\\.crt$", "");
    }

    private static void ofServers(Inspection cluster, Use use, List<X509Certificate> trusted) {
        List<String> components = List.of(use.components());
        if (use.components().equals(Inspection.API_SERVER)) {
            requirePair(cluster, Inspection.API_SERVER, use, trusted);
            Path file = path(cluster, Inspection.API_SERVER, use.certificate());
            NAMES_FOR_PODS.forEach(name ->
                    Shortfall.NO_POD_ACCESS.failUnless(PkiCheck.isValidFor(file, name), name));
            var _ = cluster.getWithoutEtcd("/version");
        } else {
            components = EtcdMember.all(cluster).stream().map(EtcdMember::name).toList();
            components.forEach(member -> requirePair(cluster, member, use, trusted));
            EtcdMember.all(cluster).forEach(EtcdMember::requireAnswer);
        }
        components.forEach(component -> RunningCheck.requireManifest(cluster, component));
    }

    private static void ofClient(
            Inspection cluster, Profile profile, List<X509Certificate> trusted) {
        String name = profile.name();
        PkiDirectory pki = cluster.pki.directory();
        Path kubeconfig = cluster.manifests.path(name, "kubeconfig").orElse(pki.kubeconfig(name));
        Shortfall.CREDENTIALS.failUnless(
                rules(cluster).acceptsKubeconfig(profile, kubeconfig, trusted), name);
        if (LeaderLease.COMPONENTS.contains(name) || name.startsWith("node-")) {
            Shortfall.OTHER_USER.failUnless(!PkiCheck.logsInAsAdministrator(kubeconfig), name);
            new RunningCheck(name).require(cluster);
            Shortfall.OUTDATED.failUnless(
                    !Launch.last(cluster.dir, Switches.NODES).hasChanged(kubeconfig), name);
        } else {
            Shortfall.CREDENTIALS.failUnless(
                    rules(cluster)
                            .acceptsPair(profile, pki.certificate(name), pki.key(name), trusted),
                    name);
        }
    }

    /** A server goes on with its old certificate while the files are damaged, but can't restart. */
    static void requirePairs(Inspection cluster, String component) {
        for (Use use : USES) {
            if (component.startsWith(use.components())) {
                requirePair(
                        cluster,
                        component,
                        use,
                        authorities(cluster, profile(cluster, use.profile())));
            }
        }
    }

    private static void requirePair(
            Inspection cluster, String component, Use use, List<X509Certificate> trusted) {
        Path certificate = path(cluster, component, use.certificate());
        Path key = path(cluster, component, use.key());
        Shortfall.CREDENTIALS.failUnless(
                rules(cluster)
                        .acceptsPair(profile(cluster, use.profile()), certificate, key, trusted),
                component);
    }

    static void requireKubeconfig(Inspection cluster, String component, Path file) {
        Profile profile = profile(cluster, component);
        Shortfall.CREDENTIALS.failUnless(
                rules(cluster).acceptsKubeconfig(profile, file, authorities(cluster, profile)),
                component);
    }

    private static Path path(Inspection cluster, String component, String flag) {
        return cluster.manifests
                .path(component, flag)
                .orElseThrow(() -> Shortfall.CREDENTIALS.found(component));
    }

    private static Profile profile(Inspection cluster, String name) {
        return cluster.pki.profiles(List.of()).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Shortfall.MISSING.unknown(name));
    }

    private static List<X509Certificate> authorities(Inspection cluster, Profile profile) {
        return Pem.certificates(cluster.pki.directory().certificate(profile.authority().file()));
    }

    private static PkiCheck rules(Inspection cluster) {
        return new PkiCheck(cluster.pki.directory(), cluster.pki.lines().apiserverUrl(), false);
    }
}
