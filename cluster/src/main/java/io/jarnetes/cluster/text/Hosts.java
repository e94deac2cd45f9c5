package io.jarnetes.cluster.text;

import io.jarnetes.net.Urls;
import java.net.InetAddress;
import java.util.List;
import java.util.regex.Pattern;

/** The syntax of DNS names and IP addresses, as certificates and URLs take them. */
public final class Hosts {

    private static final int LONGEST_NAME = 253;
    private static final String LABEL = "[A-Za-z0-9_]([-A-Za-z0-9_]*[A-Za-z0-9_])?";

    /** The first label may be a star; the last one can't be a number. */
    private static final Pattern NAME =
            Pattern.compile("(\\*\\.)?(%s\\.)*(?![0-9]+$)%s".formatted(LABEL, LABEL));

    /** Java also takes {@code 10.1}, brackets and zones, which a certificate can't hold. */
    private static final Pattern ADDRESS =
            Pattern.compile("[0-9]+(\\.[0-9]+){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+");

    private static final Pattern NODE =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private Hosts() {}

    /**
     * Checks the values of {@code --san}.
     *
     * @throws UserException naming the first that is neither a name nor an address
     */
    public static void checkSans(List<String> words) {
        for (String word : words) {
            if (!isName(word) && !isAddress(word)) {
                throw new UserException(
                        "--san: \"%s\" is neither a DNS name nor an IP address".formatted(word));
            }
        }
    }

    public static boolean isNodeName(String word) {
        return word.length() <= LONGEST_NAME && NODE.matcher(word).matches();
    }

    public static boolean isName(String word) {
        return word.length() <= LONGEST_NAME && NAME.matcher(word).matches();
    }

    public static boolean isAddress(String word) {
        try {
            return ADDRESS.matcher(word).matches() && InetAddress.ofLiteral(word) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    public static String url(String scheme, String host, int port) {
        return scheme + "://" + Urls.hostPort(host, port);
    }
}
