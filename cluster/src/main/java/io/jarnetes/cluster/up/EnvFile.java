package io.jarnetes.cluster.up;

import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.etcd.ctl.etcdctl.session.UpVariables;
import io.jarnetes.os.UserShell;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.Shell;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The export lines that kubectl and etcdctl need. */
public final class EnvFile {

    public static final String ENDPOINTS = "ETCDCTL_ENDPOINTS";

    /**
     * Sets JARNETES_DATA to the folder of the file that is being sourced. Bash and zsh know its
     * path; other shells, and {@code eval}, must be in the lab's folder or in the container.
     */
    private static final String FIND_FOLDER =
            """
            for JARNETES_DATA in "$(dirname -- "${BASH_SOURCE:-$0}")" jarnetes-data %s; do
              [ ! -f "$JARNETES_DATA/jarnetes.properties" ] || break
            done
            JARNETES_DATA=$(CDPATH='' cd -- "$JARNETES_DATA" > /dev/null && pwd)
            """;

    /** One export; a quoted path may have line breaks. */
    private static final Pattern EXPORT =
            Pattern.compile("(?m)^export (\\w+)=((?:'[^']*+'|\\\\'|[^'\n]++)*+)");

    private static final Pattern QUOTING = Pattern.compile("'([^']*+)'|\\\\(')");

    /** How paths begin in a lab's file. */
    private static final String IN_LAB = "\"$JARNETES_DATA/";

    private EnvFile() {}

    public static String text(RunningCluster cluster) {
        if (!cluster.inLab()) {
            return exports(cluster, file -> Shell.quoted(file.toString()))
                    + cluster.policy().shellLines(UserShell.SH);
        }
        Path dir = cluster.dataDir();
        return FIND_FOLDER.formatted(Shell.quoted(dir.toString()))
                + exports(cluster, file -> IN_LAB + dir.relativize(file) + "\"");
    }

    /**
     * @param word turns a file of the data directory into a word of the shell
     */
    private static String exports(RunningCluster cluster, Function<Path, String> word) {
        StringBuilder text = new StringBuilder();
        line(text, "KUBECONFIG", word.apply(cluster.pki().kubeconfig("admin")));
        line(text, "ETCDCTL_API", Shell.quoted("3"));
        line(text, ENDPOINTS, Shell.quoted(String.join(",", cluster.etcdEndpoints())));
        if (!cluster.insecureEtcd()) {
            etcdFiles(cluster.pki()).forEach((name, file) -> line(text, name, word.apply(file)));
        }
        line(text, UpVariables.DEFAULTS, Shell.quoted("true"));
        if (cluster.policy().isManaged()) {
            line(text, DataDirectory.VARIABLE, word.apply(cluster.dataDir()));
        }
        return text.toString();
    }

    /** All variables except etcd's endpoints, for a data directory whose etcd uses TLS. */
    public static Map<String, String> withoutEndpoints(Path dir) {
        PkiDirectory pki =
                new PkiDirectory(dir.resolve("pki"), Clock.systemUTC(), new SecureRandom());
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("KUBECONFIG", pki.kubeconfig("admin").toString());
        variables.put("ETCDCTL_API", "3");
        etcdFiles(pki).forEach((name, file) -> variables.put(name, file.toString()));
        variables.put(UpVariables.DEFAULTS, "true");
        variables.put(DataDirectory.VARIABLE, dir.toString());
        return variables;
    }

    private static Map<String, Path> etcdFiles(PkiDirectory pki) {
        Map<String, Path> files = new LinkedHashMap<>();
        files.put("ETCDCTL_CACERT", pki.certificate("etcd/ca"));
        files.put("ETCDCTL_CERT", pki.certificate(EtcdAccess.CLIENT));
        files.put("ETCDCTL_KEY", pki.key(EtcdAccess.CLIENT));
        return files;
    }

    /** Reads the variables from the text of a {@code jarnetes.env}. */
    public static Map<String, String> variables(String text, Path dir) {
        Map<String, String> variables = new LinkedHashMap<>();
        EXPORT.matcher(text)
                .results()
                .forEach(line -> variables.put(line.group(1), value(line.group(2), dir)));
        return variables;
    }

    private static String value(String word, Path dir) {
        return word.startsWith(IN_LAB)
                ? dir.resolve(word.substring(IN_LAB.length(), word.length() - 1)).toString()
                : QUOTING.matcher(word).replaceAll("$1$2");
    }

    private static void line(StringBuilder text, String name, String word) {
        text.append("export ").append(name).append('=').append(word).append('\n');
    }
}
