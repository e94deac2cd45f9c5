package io.jarnetes.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class UrlsTest {

    @Test
    void thePathOfAUrlNamesASocketFileOnAnyDrive() {
        Path file = Path.of("etcd.sock").toAbsolutePath();
        assertThat(Urls.socketFile(file.toUri().getPath())).isEqualTo(file);
    }
}
