package io.jarnetes.cluster.up;

import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.ctl.etcdctl.session.UpVariables;
import io.jarnetes.os.UserShell;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.text.Shell;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
              [ ! -f "$JARNETES_DATA/jarnetes.json" ] || break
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
        if (cluster.spec().host() != Host.LAB) {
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
        values(
                        cluster.pki(),
                        !cluster.spec().insecureEtcd(),
                        cluster.lines().etcdEndpoints(),
                        Shell::quoted,
                        word)
                .forEach((name, value) -> line(text, name, value));
        if (cluster.policy().isManaged()) {
            line(text, DataDirectory.VARIABLE, word.apply(cluster.dataDir()));
        }
        return text.toString();
    }

    /** All variables except etcd's endpoints, for a managed data directory whose etcd uses TLS. */
    public static Map<String, String> withoutEndpoints(Path dir) {
        PkiDirectory pki = DataDirectory.pki(dir);
        Map<String, String> variables = values(pki, true, List.of(), text -> text, Path::toString);
        variables.remove(ENDPOINTS);
        variables.put(DataDirectory.VARIABLE, dir.toString());
        return variables;
    }

    /** The variables of every control plane, with each text and file written by the caller. */
    private static Map<String, String> values(
            PkiDirectory pki,
            boolean etcdUsesTls,
            List<String> endpoints,
            UnaryOperator<String> text,
            Function<Path, String> file) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("KUBECONFIG", file.apply(pki.kubeconfig("admin")));
        values.put("ETCDCTL_API", text.apply("3"));
        values.put(ENDPOINTS, text.apply(String.join(",", endpoints)));
        if (etcdUsesTls) {
            values.put("ETCDCTL_CACERT", file.apply(pki.certificate("etcd/ca")));
            values.put("ETCDCTL_CERT", file.apply(pki.certificate(EtcdAccess.CLIENT)));
            values.put("ETCDCTL_KEY", file.apply(pki.key(EtcdAccess.CLIENT)));
        }
        values.put(UpVariables.DEFAULTS, text.apply("true"));
        return values;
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

    /** kubectl splits KUBECONFIG into several files, and nothing escapes the separator. */
    public static void requireUsable(Path dir) {
        if (dir.toString().contains(File.pathSeparator)) {
            throw new UserException(
                    "%s has a \"%s\", which neither KUBECONFIG nor the PATH allows; rename it, or choose another --data-dir"
                            .formatted(dir, File.pathSeparator));
        }
    }
}
