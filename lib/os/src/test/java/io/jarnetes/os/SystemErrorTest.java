package io.jarnetes.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemErrorTest {
    @ParameterizedTest
    @CsvSource({
        "No space left on device, UNWRITABLE",
        "fdatasync: disk quota exceeded, UNWRITABLE",
        "bind(..) failed with error(-98): Address already in use, ADDRESS_IN_USE",
        "Address already in use: bind, ADDRESS_IN_USE",
        "Permission denied, DENIED",
        "open /lab/no space left on device, OTHER",
        "open /lab: no space left on device, OTHER"
    })
    void onlyTheSystemsWholeTextCounts(String text, SystemError expected) {
        assertThat(SystemError.of(new IOException("read-only file system", new IOException(text))))
                .isEqualTo(expected);
    }

    @Test
    void aFilesNameIsNeverRead() {
        String name = "no space left on device";
        assertThat(SystemError.of(new FileSystemException(name))).isEqualTo(SystemError.OTHER);
        assertThat(SystemError.of(new AccessDeniedException(name))).isEqualTo(SystemError.DENIED);
        assertThat(SystemError.of(new FileSystemException("permission denied", null, name)))
                .isEqualTo(SystemError.UNWRITABLE);
    }

    @Test
    void aForeignProgramsErrorIsAtTheEndOfALine() {
        assertThat(SystemError.printedIn("docker: mkdir /a: no space left on device.\nSee --help"))
                .isEqualTo(SystemError.UNWRITABLE);
        assertThat(SystemError.printedIn("no such path: /no space left on device"))
                .isEqualTo(SystemError.OTHER);
    }
}
