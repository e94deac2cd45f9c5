package io.jarnetes.apiserver.server.authentication.tokens;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenFileTest {
    @TempDir Path dir;

    private TokenFile read(String text, String charset) throws IOException {
        return TokenFile.read(Files.write(dir.resolve("tokens"), text.getBytes(charset)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsWhatSpreadsheetsSave(String charset) throws Exception {
        TokenFile file = read("\uFEFFt,\"Zoë \"\"Z\"\"\",1,\"a,b\"\r\n\r\n,nobody,2\r\n", charset);
        assertThat(file.authenticate("t", List.of()).orElseThrow().user())
                .isEqualTo(new UserInfo("Zoë \"Z\"", "1", List.of("a", "b"), Map.of()));
        assertThat(file.authenticate("", List.of())).isEmpty();
        TokenAuthenticator limited = new AudienceAgnostic(file, List.of("api"));
        assertThat(limited.authenticate("t", List.of("api"))).isPresent();
        assertThat(limited.authenticate("t", List.of("vault"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    secret,zoë,1 | ISO-8859-1 | line 2: unknown encoding: save the file as UTF-8
                    secret,zoe,1 | UTF-16BE | line 1: unknown encoding
                    secret;zoe;1 | UTF-8 | found 1 in line 2: separate them with commas
                    secret,zoe,1,"a,b | UTF-8 | line 2: extraneous or missing "
                    """)
    void refusalsNameTheCause(String line, String charset, String message) {
        assertThatThrownBy(() -> read("\n" + line, charset))
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }
}
