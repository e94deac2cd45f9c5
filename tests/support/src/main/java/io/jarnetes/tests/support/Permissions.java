package io.jarnetes.tests.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** Who may use a file, on any system. */
public final class Permissions {

    private Permissions() {}

    /** Whether it has mode 0600; on Windows, whether its ACL names just one user besides SYSTEM. */
    public static boolean isPrivate(Path file) throws IOException {
        AclFileAttributeView acl = Files.getFileAttributeView(file, AclFileAttributeView.class);
        if (acl == null) {
            return Files.getPosixFilePermissions(file)
                    .equals(PosixFilePermissions.fromString("rw-------"));
        }
        return acl.getAcl().stream()
                        .map(entry -> entry.principal().getName())
                        .filter(name -> !name.endsWith("\\SYSTEM"))
                        .distinct()
                        .count()
                == 1;
    }
}
