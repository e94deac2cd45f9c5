package io.jarnetes.os;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.util.List;

/** An access control list of Windows that allows everything to this process's user, and no more. */
record OwnerAcl(List<AclEntry> value) implements FileAttribute<List<AclEntry>> {

    static OwnerAcl ofFile() throws IOException {
        return of();
    }

    static OwnerAcl ofDirectory() throws IOException {
        return of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT);
    }

    private static OwnerAcl of(AclEntryFlag... flags) throws IOException {
        // Not the file's owner: in an elevated shell, that is the group Administrators.
        String user = ProcessHandle.current().info().user().orElse(System.getProperty("user.name"));
        return new OwnerAcl(
                List.of(
                        AclEntry.newBuilder()
                                .setType(AclEntryType.ALLOW)
                                .setPrincipal(
                                        FileSystems.getDefault()
                                                .getUserPrincipalLookupService()
                                                .lookupPrincipalByName(user))
                                .setPermissions(AclEntryPermission.values())
                                .setFlags(flags)
                                .build()));
    }

    @Override
    public String name() {
        return "acl:acl";
    }

    /** Removes the entries that a new file has inherited from its directory. */
    void replace(Path file) throws IOException {
        try {
            Files.getFileAttributeView(file, AclFileAttributeView.class).setAcl(value);
        } catch (IOException e) {
            // FAT has no owners, on any system.
            if (Files.getFileStore(file).supportsFileAttributeView(AclFileAttributeView.class)) {
                throw e;
            }
        }
    }
}
