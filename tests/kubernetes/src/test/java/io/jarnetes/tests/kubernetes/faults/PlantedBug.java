package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.PatchedClasses;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Bugs in the API server that show whether the checks can fail. */
enum PlantedBug {
    /** A consistent list doesn't wait until the cache has reached etcd's revision. */
    STALE_LIST("io.jarnetes.apiserver.server.storage.etcd.EtcdFeed", "awaitRevision"),
    /** After a lost connection, the watch on etcd resumes one revision late. */
    LATE_RESUME("io.jarnetes.etcd.rpc.wire.WatchPosition", "delivered");

    private final String type;
    private final String method;

    PlantedBug(String type, String method) {
        this.type = type;
        this.method = method;
    }

    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A part of the message of the check that must fail. */
    String symptom() {
        return switch (this) {
            case STALE_LIST -> "not linearizable";
            case LATE_RESUME -> "the changes that the watcher";
        };
    }

    private void patch(CodeBuilder code, CodeModel old) {
        switch (this) {
            case STALE_LIST -> code.return_();
            case LATE_RESUME -> {
                code.lload(1).lconst_1().ladd().lstore(1);
                old.forEach(code);
            }
        }
    }

    /** Writes the changed class into a folder, and returns the command of a server that uses it. */
    List<String> apiServer(List<String> flags, Path folder)
            throws IOException, ClassNotFoundException {
        Path file = folder.resolve(type.replace('.', '/') + ".class");
        Files.createDirectories(file.getParent());
        Files.write(file, PatchedClasses.bytes(type, method, this::patch));
        List<String> command = JavaCommand.fromClassPath(flags, "io.jarnetes.Main");
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, folder + File.pathSeparator + command.get(classPath));
        command.add("kube-apiserver");
        return command;
    }
}
