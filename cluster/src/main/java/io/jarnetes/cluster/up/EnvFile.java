package io.jarnetes.cluster.up;

import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.etcd.ctl.etcdctl.session.UpVariables;
import io.jarnetes.os.UserShell;
import io.jarnetes.text.Shell;
import java.nio.file.Path;
import java.util.function.Function;

/** The export lines that kubectl and etcdctl need. */
public final class EnvFile {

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

    private EnvFile() {}

    public static String text(RunningCluster cluster) {
        if (!cluster.inLab()) {
            return exports(cluster, file -> Shell.quoted(file.toString()))
                    + cluster.policy().shellLines(UserShell.SH);
        }
        Path dir = cluster.dataDir();
        return FIND_FOLDER.formatted(Shell.quoted(dir.toString()))
                + exports(cluster, file -> "\"$JARNETES_DATA/" + dir.relativize(file) + "\"");
    }

    /**
     * @param word turns a file of the data directory into a word of the shell
     */
    private static String exports(RunningCluster cluster, Function<Path, String> word) {
        StringBuilder text = new StringBuilder();
        line(text, "KUBECONFIG", word.apply(cluster.pki().kubeconfig("admin")));
        line(text, "ETCDCTL_API", Shell.quoted("3"));
        line(text, "ETCDCTL_ENDPOINTS", Shell.quoted(String.join(",", cluster.etcdEndpoints())));
        if (!cluster.insecureEtcd()) {
            String client = EtcdAccess.CLIENT;
            line(text, "ETCDCTL_CACERT", word.apply(cluster.pki().certificate("etcd/ca")));
            line(text, "ETCDCTL_CERT", word.apply(cluster.pki().certificate(client)));
            line(text, "ETCDCTL_KEY", word.apply(cluster.pki().key(client)));
        }
        line(text, UpVariables.DEFAULTS, Shell.quoted("true"));
        if (cluster.policy().isManaged()) {
            line(text, DataDirectory.VARIABLE, word.apply(cluster.dataDir()));
        }
        return text.toString();
    }

    private static void line(StringBuilder text, String name, String word) {
        text.append("export ").append(name).append('=').append(word).append('\n');
    }
}
