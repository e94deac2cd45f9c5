package io.jarnetes.base.tls;

import io.netty.util.NetUtil;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1IA5String;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.jspecify.annotations.Nullable;

/**
 * The names that an authority may certify (RFC 5280, section 4.2.1.10), as Go reads them: a
 * constraint that begins with a dot matches only subdomains.
 */
final class NameConstraints {

    static final String EXTENSION = "2.5.29.30";

    private static final int EMAIL = GeneralName.rfc822Name;
    private static final int DNS = GeneralName.dNSName;
    private static final int URL = GeneralName.uniformResourceIdentifier;
    private static final int IP = GeneralName.iPAddress;
    private static final List<Integer> KNOWN = List.of(EMAIL, DNS, URL, IP);

    private final List<Subtree> permitted;
    private final List<Subtree> excluded;

    private record Subtree(int kind, byte[] value) {
        private String text() {
            return new String(value, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
        }
    }

    private NameConstraints(byte[] extension) {
        try {
            var both =
                    org.bouncycastle.asn1.x509.NameConstraints.getInstance(
                            ASN1OctetString.getInstance(extension).getOctets());
            permitted = subtrees(both.getPermittedSubtrees());
            excluded = subtrees(both.getExcludedSubtrees());
        } catch (RuntimeException e) {
            // Bouncy Castle reports malformed input with many kinds of unchecked exceptions.
            throw new IllegalArgumentException("invalid NameConstraints extension", e);
        }
    }

    private static List<Subtree> subtrees(GeneralSubtree @Nullable [] trees) {
        return Stream.ofNullable(trees)
                .flatMap(Stream::of)
                .map(tree -> subtree(tree.getBase()))
                .toList();
    }

    private static Subtree subtree(GeneralName base) {
        return new Subtree(
                base.getTagNo(),
                switch (base.getName()) {
                    case ASN1IA5String text -> text.getOctets();
                    case ASN1OctetString network -> network.getOctets();
                    default -> new byte[0];
                });
    }

    /** Whether a certificate has constraints of the known kinds only. */
    static boolean areUnderstood(X509Certificate certificate) {
        try {
            NameConstraints constraints = of(certificate);
            return constraints == null
                    || constraints.permitted.stream().allMatch(t -> KNOWN.contains(t.kind))
                            && constraints.excluded.stream().allMatch(t -> KNOWN.contains(t.kind));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static @Nullable NameConstraints of(X509Certificate certificate) {
        byte[] extension = certificate.getExtensionValue(EXTENSION);
        return extension == null ? null : new NameConstraints(extension);
    }

    /**
     * The first name in a chain that a certificate above it doesn't allow, with the reason; null if
     * there is none.
     *
     * @param chain leaf first
     */
    static @Nullable String violation(List<X509Certificate> chain) {
        for (int above = chain.size() - 1; above > 0; above--) {
            NameConstraints constraints;
            try {
                constraints = of(chain.get(above));
            } catch (IllegalArgumentException e) {
                return String.valueOf(e.getMessage());
            }
            for (int i = 0; constraints != null && i < above; i++) {
                String refusal = constraints.refusal(AltNames.of(chain.get(i)));
                if (refusal != null) {
                    return refusal;
                }
            }
        }
        return null;
    }

    private @Nullable String refusal(AltNames names) {
        for (String address : names.addresses()) {
            byte[] bytes = NetUtil.createByteArrayFromIpAddressString(address);
            String refusal =
                    check("IP address", IP, address, (tree, always) -> contains(tree.value, bytes));
            if (refusal != null) {
                return refusal;
            }
        }
        for (String name : names.dns()) {
            String lower = name.toLowerCase(Locale.ROOT);
            String refusal =
                    check(
                            "DNS name",
                            DNS,
                            name,
                            (tree, excludes) -> isBelow(lower, tree.text(), excludes));
            if (refusal != null) {
                return refusal;
            }
        }
        for (String url : names.uris()) {
            String host = host(url);
            if (host.isEmpty()) {
                return "URI with empty host (\""
                        + url
                        + "\") cannot be matched against constraints";
            }
            String refusal =
                    check("URI", URL, url, (tree, excludes) -> isBelow(host, tree.text(), false));
            if (refusal != null) {
                return refusal;
            }
        }
        for (String email : names.emails()) {
            String refusal =
                    check("email address", EMAIL, email, (tree, excludes) -> isOf(email, tree));
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    /**
     * @param matches whether a name is in a subtree; its second argument says whether the subtree
     *     is excluded
     */
    private @Nullable String check(
            String what, int kind, String name, BiPredicate<Subtree, Boolean> matches) {
        List<Subtree> allowed = permitted.stream().filter(tree -> tree.kind == kind).toList();
        if (!allowed.isEmpty() && allowed.stream().noneMatch(tree -> matches.test(tree, false))) {
            return what + " \"" + name + "\" is not permitted by any constraint";
        }
        for (Subtree tree : excluded) {
            if (tree.kind == kind && matches.test(tree, true)) {
                String constraint = kind == IP ? network(tree.value) : tree.text();
                return "%s \"%s\" is excluded by constraint \"%s\""
                        .formatted(what, name, constraint);
            }
        }
        return null;
    }

    /** Whether a name is a domain or below it. */
    private static boolean isBelow(String name, String domain, boolean excludes) {
        if (domain.isEmpty() || name.equals(domain)) {
            return true;
        }
        if (name.endsWith(domain)) {
            return domain.startsWith(".")
                    || name.charAt(name.length() - domain.length() - 1) == '.';
        }
        // A wildcard also covers an excluded name at its own level.
        int dot = domain.indexOf('.');
        return excludes
                && dot >= 0
                && name.startsWith("*.")
                && name.substring(1).equals(domain.substring(dot));
    }

    private static boolean isOf(String email, Subtree tree) {
        int at = email.lastIndexOf('@');
        String domain = email.substring(at + 1).toLowerCase(Locale.ROOT);
        String constraint = new String(tree.value, StandardCharsets.ISO_8859_1);
        int wanted = constraint.lastIndexOf('@');
        return wanted < 0
                ? isBelow(domain, tree.text(), false)
                : at == wanted
                        && email.startsWith(constraint.substring(0, wanted))
                        && domain.equals(tree.text().substring(wanted + 1));
    }

    private static String host(String url) {
        try {
            String host = URI.create(url).getHost();
            return host == null ? "" : host.toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** The first half of the bytes is the network's address, the second its mask. */
    private static boolean contains(byte[] network, byte @Nullable [] address) {
        if (address == null || network.length != 2 * address.length) {
            return false;
        }
        for (int i = 0; i < address.length; i++) {
            if (((address[i] ^ network[i]) & network[address.length + i]) != 0) {
                return false;
            }
        }
        return true;
    }

    private static String network(byte[] network) {
        int half = network.length / 2;
        int bits = 0;
        for (int i = half; i < network.length; i++) {
            bits += Integer.bitCount(network[i] & 0xff);
        }
        return NetUtil.bytesToIpAddress(Arrays.copyOf(network, half)) + "/" + bits;
    }
}
