package io.jarnetes.etcd.ctl.etcdctl.session;

import io.jarnetes.base.Failure;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.client.Security;
import io.jarnetes.text.Shell;
import io.jarnetes.text.pem.TlsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The variables that {@code jarnetes.env} sets. Courses are written for a shell without them, and
 * upstream's rules would make their commands fail: a flag beside its variable is an error, and so
 * is a snapshot of several endpoints.
 */
public final class UpVariables {

    /** If this is true, flags win over variables, and {@code snapshot save} chooses a member. */
    public static final String DEFAULTS = "JARNETES_ETCDCTL_DEFAULTS";

    private static final String KUBEADM = "/etc/kubernetes/pki/etcd";
    private static final String CONNECTION_FLAG = "--(endpoints|cacert|cert|key)";

    private UpVariables() {}

    public static boolean areSet(Tool tool) {
        return Boolean.parseBoolean(tool.env().get(DEFAULTS));
    }

    /** For an error about kubeadm's files on a machine that has none: the command that works. */
    static String hint(Tool tool, @Nullable Security files, TlsException error) {
        // A certificate without a key, or the reverse, is refused before any file is opened.
        String file =
                files != null && files.certificate().isEmpty() != files.key().isEmpty()
                        ? files.certificate() + files.key()
                        : Failure.of(error).subject();
        if (!file.replace('\\', '/').contains(KUBEADM) || Files.exists(Path.of(KUBEADM))) {
            return "";
        }
        List<String> words = new ArrayList<>(List.of("etcdctl"));
        for (int i = 0; i < tool.args().size(); i++) {
            String word = tool.args().get(i);
            if (word.matches(CONNECTION_FLAG)) {
                i++;
            } else if (!word.matches(CONNECTION_FLAG + "=.*")) {
                words.add(Bytes.text(word));
            }
        }
        return "\nThat is kubeadm's path. Jarnetes has these files in pki/etcd of its data directory, and jarnetes.env names them. Use:\n"
                + (areSet(tool) ? "" : "  . jarnetes-data/jarnetes.env\n")
                + "  "
                + Shell.line(words);
    }
}
